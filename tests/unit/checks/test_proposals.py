# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A value with stray characters is read as intended, or the message says how to write it."""

from __future__ import annotations

from collections.abc import Callable

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import proposals
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd, with_endpoint
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_advice import ways
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, world

QUOTED = ("'{}'", '"{}"', " {}", "{} ")
FORMS = {
    "kube_api_endpoint": ("api.example.com:6443", ("https://{}", "{}/", "{}/healthz")),
    "kube_api_vip": ("10.0.0.100", ("{}/24", "{}.", "{}:6443", "http://{}/")),
    "kube_node_ip": ("10.0.0.11", ("{}/24", "{}.", "[{}]")),
    "ansible_host": ("10.0.0.11", ("{}/24", "{}.", "{}:22", "ssh://{}")),
    "kube_cert_extra_sans": ("a.example.com", ("https://{}", "{}.", "{}:6443")),
    "kube_dns_domain": ("cluster.local", ("{}.", "http://{}/")),
    "kube_pod_subnet": ("10.244.0.0/16", ("{}/",)),
    "kube_service_subnet": ("10.96.0.0/12", ("{}/",)),
    "kube_version": ("1.37.1", ("v{}", "{}.")),
    "kube_etcd_version": ("3.7.5", ("v{}", "{}.")),
    "kube_flannel_version": ("0.28.9", ("v{}", "{}.")),
    "kube_containerd_version": ("2.3.*", ("v{}", "{}.")),
    "kube_api_port": ("6443", (":{}", "{}/tcp")),
    "kube_upgrade_batch": ("25%", ()),
    "kube_etcd_data_directory": ("/data/etcd", ("file://{}",)),
    "kube_kubeconfig_path": ("/srv/kubeconfig", ("file://{}",)),
    "kube_image_repository": ("registry.example.com/k8s", ("https://{}", "{}/", "{}.")),
    "kube_package_repository": ("https://mirror.example.com/deb/", ("{},",)),
    "kube_package_key_url": ("https://mirror.example.com/key", ("{},",)),
    "kube_http_proxy": ("http://proxy.example.com:3128", ("{},", "proxy {}")),
    "kube_package_key_fingerprint": ("AB" * 20, ("{}.", "0x{}")),
    "kube_api_vip_interface": ("eth0", ("{}/24",)),
}
SITES: dict[str, Callable[[], World]] = {
    "kube_api_endpoint": with_endpoint,
    "kube_etcd_data_directory": external_etcd,
    "kube_cert_extra_sans": world,
}
HOSTS = {"kube_node_ip": "cp1", "ansible_host": "cp1", "kube_api_vip_interface": "lb1"}


@pytest.mark.parametrize(
    ("name", "written"),
    [(name, form.format(right)) for name, (right, forms) in FORMS.items() for form in (*QUOTED, *forms)],
)
def test_a_value_is_parsed_as_intended_or_corrected_by_the_advice(name: str, written: str) -> None:
    host, right = HOSTS.get(name, "cp1"), FORMS[name][0]
    made = SITES.get(name, behind_a_vip)().set(name, written, *([host] if name in HOSTS else []))
    errors = made.check().errors
    for finding in errors[:1]:
        [change] = ways(finding, made)
        change(made)
    assert made.check().errors == ()
    value = made.raw.plain[host][name] if name == "ansible_host" else made.inventory.host_value(host, name)
    assert str(value).strip(" []'") == right


@pytest.mark.parametrize(
    ("text", "meant"),
    [("https://[fd00::1]:6443/x", "fd00::1"), ("Node.", "node"), ("a b", ""), ("10.0.0.011/24", "10.0.0.11")],
)
def test_stray_characters_are_removed_from_a_string(text: str, meant: str) -> None:
    assert proposals.corrected(text, lambda plain: plain in ("fd00::1", "node", "10.0.0.11")) == meant
    assert proposals.correction_fix(text, lambda plain: False, "write another") == "write another"


@pytest.mark.parametrize("name", [name for name, variable in VARIABLES.items() if variable.kind == "dict"])
def test_a_string_in_place_of_a_dict_gets_an_example(name: str) -> None:
    [line] = [line for line in world().set(name, "text").check().lines if line.startswith("E0903")]
    shown = yaml.safe_load(line.partition("use a value such as ")[2].partition(", in a YAML file")[0])
    assert isinstance(shown, dict)
    assert shown
