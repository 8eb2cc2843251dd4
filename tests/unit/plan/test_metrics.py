# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import metrics
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_ports import used


def test_four_components_change_and_their_ports_must_be_open():
    site = deployed().set("kube_metrics", True)
    plan = site.plan()
    assert plan["changes"]["cp2"] == ["etcd", "kube-controller-manager", "kube-scheduler"]
    assert plan["configuration"][2]["metricsBindAddress"] == "0.0.0.0:10249"
    assert used(site) - used(deployed()) == {(port, "tcp") for port in (2381, 10249, 10257, 10259)}


def test_explicit_settings_take_precedence():
    site = world().set("kube_metrics", True).set("kube_proxy_config", {"metricsBindAddress": "[::1]:1"})
    site.set("kube_scheduler_extra_args", [{"name": "bind-address", "value": "::1"}])
    cluster, _kubelet, proxy = site.set("kube_etcd_config", {"listen-metrics-urls": "http://[::1]:2"}).plan()[
        "configuration"
    ]
    assert proxy["metricsBindAddress"] == "[::1]:1"
    assert drift.flag_value(drift.component_settings(cluster, "kube-scheduler"), "bind-address") == "::1"
    assert drift.flag_value(drift.component_settings(cluster, "etcd"), "listen-metrics-urls") == "http://[::1]:2"


def test_kube_proxy_listens_in_the_primary_ip_family():
    site = world().set("kube_metrics", True).set("kube_pod_subnet", "fd00::/56,10.244.0.0/16")
    assert metrics.proxy_config(site.inventory) == {"metricsBindAddress": "[::]:10249"}
