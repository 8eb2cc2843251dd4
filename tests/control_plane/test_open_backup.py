# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Namespaces come back from a snapshot through a private API server. The controllers that matter are real."""

import base64
import contextlib
import json
import os
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import rest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import snapshot_content
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._open_backup import (
    comparison,
    creation,
    private_server,
    resources,
)

from tests.control_plane.processes import ControlPlane
from tests.support.waiting import wait_until
from tools.collection_link import COLLECTIONS

pytestmark = pytest.mark.usefixtures("binaries")

OBJECTS = Path(__file__).with_name("shop.yml")
CONTROLLERS = (
    "clusterrole-aggregation,deployment,endpoint,garbagecollector,job,namespace,persistentvolume-binder,pv-protection,"
    "pvc-protection,replicaset,resourcequota,root-ca-cert-publisher,serviceaccount,serviceaccount-token,statefulset"
)
CREATED = "20270109T120000Z"


def encryption_config(path, key):
    provider = {"secretbox": {"keys": [{"name": "key", "secret": base64.b64encode(key * 32).decode()}]}}
    config = {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration"}
    path.write_text(json.dumps(config | {"resources": [{"resources": ["secrets"], "providers": [provider]}]}))
    return path


class Site:
    """A control plane with the namespace shop, and a snapshot of it."""

    def __init__(self, root):
        self.root, self.plane = root, ControlPlane(root / "host")
        self.keys = encryption_config(root / "keys.json", b"a")
        self.plane.flags["kube-apiserver"].append(f"--encryption-provider-config={self.keys}")
        pki, flags = self.plane.directory / "pki", self.plane.flags["kube-controller-manager"]
        flags[:] = [flag for flag in flags if not flag.startswith("--controllers=")]
        flags += [f"--controllers={CONTROLLERS}", f"--service-account-private-key-file={pki}/sa.key"]
        flags += [f"--root-ca-file={pki}/ca.crt", "--pvclaimbinder-sync-period=1s", "--kube-api-qps=500"]
        del self.plane.flags["kube-scheduler"]

    def kubectl(self, command, stdin=None):
        return Kubectl(self.plane).checked(command.split(), stdin).stdout

    def get(self, what):
        return json.loads(self.kubectl(f"get -n shop {what} -o json --show-managed-fields"))

    def uid(self, what):
        return self.get(what)["metadata"]["uid"]

    def patch(self, what, patch, options=""):
        self.kubectl(f"patch -n shop {what} --type=merge --patch-file=/dev/stdin {options}", json.dumps(patch))

    def fill(self):
        definition, others = OBJECTS.read_text().split("\n---\n", 1)
        self.kubectl("apply -f -", definition)
        self.kubectl("wait --for=condition=Established crd/databases.example.com")
        self.kubectl("apply --server-side --force-conflicts --field-manager=helm -f -", others)
        owner = {"apiVersion": "example.com/v1", "kind": "Database", "name": "orders", "controller": True}
        for what in ("secret/password", "pvc/data", "configmap/generated"):
            self.patch(what, {"metadata": {"ownerReferences": [owner | {"uid": self.uid("database/orders")}]}})
        self.patch(
            "service/web", {"status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.7"}]}}}, "--subresource=status"
        )
        self.kubectl("wait -n shop --for=condition=Complete job/migrated")
        self.kubectl("wait -n shop --for=jsonpath={.status.phase}=Bound pvc/data")
        self.kubectl("wait -n shop --for=jsonpath={.data.token} secret/robot")

    def snapshot(self, name):
        pki, path = self.plane.directory / "pki/etcd", self.root / name
        login = [f"--cacert={pki}/ca.crt", f"--cert={pki}/peer.crt", f"--key={pki}/peer.key"]
        argv = ["etcdctl", f"--endpoints={self.plane.etcd_url}", *login, "snapshot", "save", path]
        subprocess.run(argv, check=True, capture_output=True)
        return path

    @contextlib.contextmanager
    def serve(self, snapshot, keys):
        work, like = self.root / "work", private_server.of_process(self.plane.running()["kube-apiserver"])
        with private_server.scratch(str(self.root / "lock"), [str(work)], []):
            argv = ["etcdutl", "snapshot", "restore", snapshot, f"--data-dir={work}/data"]
            subprocess.run(argv, check=True, capture_output=True)
            etcd = os.readlink(f"/proc/{self.plane.running()['etcd']}/exe")
            with private_server.serve(SubprocessRunner(), like, etcd, str(work), str(keys)) as servers:
                yield servers

    def restore(self, empty_claims=(), run=True):
        work = comparison.Comparison(rest.client(Kubectl(self.plane)), self.saved, empty_claims)
        work.changed = run and creation.Creation(work, self.known, CREATED).run()
        return work

    def delete_namespace(self):
        self.kubectl("delete namespace shop --ignore-not-found --wait=false")
        wait_until(lambda: self.kubectl("get ns shop --ignore-not-found"), timeout=120, what="the deletion")


@pytest.fixture(scope="module")
def site(tmp_path_factory, binaries):
    made = Site(tmp_path_factory.mktemp("site"))
    try:
        made.plane.create()
        made.fill()
        made.before = {what: made.get(what) for what in ("service/web", "secret/robot", "secret/password")}
        made.file = made.snapshot("first.db")
        with made.serve(made.file, made.keys) as servers:
            made.known = resources.discover(servers.api)
            made.saved = comparison.read(servers, made.known, ["shop"])
        yield made
    finally:
        made.plane.stop()


def test_a_deleted_namespace_comes_back_whole(site):
    site.delete_namespace()
    assert str(site.restore(run=False).missing[0]) == "Namespace shop"
    assert not site.kubectl("get ns shop --ignore-not-found")
    work = site.restore()
    assert (work.changed, work.problems) == (True, {})
    assert site.get("secret/password")["data"] == site.before["secret/password"]["data"]
    assert site.get("secret/robot")["data"]["token"] != site.before["secret/robot"]["data"]["token"]
    site.kubectl("wait -n shop --for=jsonpath={.status.replicas}=1 deployment/web")
    assert {pod["spec"]["imagePullSecrets"][0]["name"] for pod in site.get("pods")["items"]} == {"registry"}
    assert {key: site.get("service/web")[key] for key in ("spec", "status")} == {
        key: site.before["service/web"][key] for key in ("spec", "status")
    }
    assert (site.get("pvc/data")["spec"]["volumeName"], site.get("pvc/data")["status"]["phase"]) == ("disk", "Bound")
    for what in ("secret/password", "pvc/data"):
        assert [one["uid"] for one in site.get(what)["metadata"]["ownerReferences"]] == [site.uid("database/orders")]
    assert site.kubectl("get -n shop jobs,configmaps -o name").split() == [
        "job.batch/running",
        "configmap/kube-root-ca.crt",
        "configmap/settings",
    ]
    assert "quorum-restore" not in json.dumps([site.get("all,pvc,secrets,sa,databases"), site.get("ns/shop")])
    upgrade = OBJECTS.read_text().split("\n---\n", 1)[1].replace("web:1", "web:2")
    site.kubectl("apply --server-side --field-manager=helm --dry-run=server -l tier=web -f -", upgrade)
    again = site.restore()
    assert (again.changed, again.missing, again.problems) == (False, [], {})


def test_one_secret_comes_back_and_what_exists_is_left_alone(site):
    site.patch("configmap/settings", {"data": {"color": "red"}})
    site.kubectl("delete -n shop secret/password")
    assert list(map(str, site.restore().missing)) == ["Secret shop/password"]
    assert site.get("configmap/settings")["data"] == {"color": "red"}


def test_a_run_that_is_killed_after_any_request_is_finished_by_the_next(site, monkeypatch):
    site.delete_namespace()
    request, writes = rest.Client.request, []

    def dying(self, method, *arguments, **options):
        response = request(self, method, *arguments, **options)
        if method != "GET" and (key := (method, arguments[0], str(arguments[1]))) not in writes:
            writes.append(key)
            raise KeyboardInterrupt
        return response

    monkeypatch.setattr(rest.Client, "request", dying)
    for attempt in range(100):
        with contextlib.suppress(KeyboardInterrupt):
            assert not site.restore().problems
            break
        if attempt == 3:
            assert snapshot_content.summary(str(site.snapshot("midway.db")))[1]["shop"] == CREATED
    assert 20 < attempt < 99
    assert site.get("sa/default")["imagePullSecrets"] == [{"name": "registry"}]
    assert site.get("pvc/data")["metadata"]["ownerReferences"][0]["uid"] == site.uid("database/orders")
    assert site.get("service/web")["status"] == site.before["service/web"]["status"]
    assert snapshot_content.summary(str(site.snapshot("finished.db")))[1]["shop"] == ""


def test_a_terminating_namespace_is_refused_and_no_snapshot_offers_it(site):
    site.patch("configmap/settings", {"metadata": {"finalizers": ["example.com/hold"]}})
    site.kubectl("delete namespace shop --wait=false")
    with pytest.raises(QuorumError, match="E2384 Namespace shop"):
        site.restore()
    found = snapshot_content.summary(str(site.snapshot("terminating.db")))[1]
    assert ("shop" in found, "default" in found) == (False, True)
    site.patch("configmap/settings", {"metadata": {"finalizers": None}})


def test_a_rejected_claim_holds_the_applications_back_and_a_taken_port_is_named(site):
    site.delete_namespace()
    site.kubectl("create service nodeport thief --tcp=80 --node-port=30080 -n default")
    site.kubectl("apply -f -", OBJECTS.with_name("no_claims.yml").read_text())
    probe = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "probe", "namespace": "default"}}
    probe["spec"] = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    argv = ["create", "--dry-run=server", "-f", "-"]
    wait_until(lambda: Kubectl(site.plane).run(argv, json.dumps(probe)).stdout, timeout=30, what="the policy")
    problems = site.restore().problems
    assert "claims are forbidden" in problems["PersistentVolumeClaim shop/data"]
    assert "port is already allocated" in problems["Service shop/web"]
    assert site.get("service/web")["spec"]["clusterIP"] == site.before["service/web"]["spec"]["clusterIP"]
    assert not site.get("deployments,databases,pods")["items"]
    site.kubectl("delete validatingadmissionpolicybinding/no-claims service/thief -n default")
    wait_until(lambda: Kubectl(site.plane).run(argv, json.dumps(probe)).stderr, timeout=30, what="its removal")
    assert not site.restore().problems
    assert site.get("secret/password")["metadata"]["ownerReferences"][0]["uid"] == site.uid("database/orders")


def test_lost_data_stops_the_run_before_any_change_and_a_missing_definition_is_named(site):
    site.delete_namespace()
    site.kubectl("delete pv/disk crd/databases.example.com")
    with pytest.raises(QuorumError, match=r"E2385 .*shop/data \(its PersistentVolume disk was deleted"):
        site.restore()
    assert not site.kubectl("get ns shop --ignore-not-found")
    work = site.restore(["shop/data"])
    with pytest.raises(QuorumError, match="a new claim has replaced it"):
        site.restore()
    assert list(work.problems) == ["Database.example.com shop/orders"]
    assert "no CustomResourceDefinition" in work.problems["Database.example.com shop/orders"]
    assert "volumeName" not in site.get("pvc/data")["spec"]


def test_what_would_run_again_or_not_at_all_is_reported(site, monkeypatch):
    site.kubectl("apply -f -", OBJECTS.read_text().split("\n---\n", 1)[0])
    site.kubectl("wait --for=condition=Established crd/databases.example.com")
    site.restore(["shop/data"])
    site.patch("deployment/web", {"spec": {"paused": True}})
    site.patch("database/orders", {"status": {"phase": "Completed"}})
    with site.serve(site.snapshot("paused.db"), site.keys) as servers:
        monkeypatch.setattr(site, "saved", comparison.read(servers, site.known, ["shop"]))
    site.kubectl("delete -n shop --cascade=orphan deployment/web database/orders service/web resourcequota/limits")
    site.kubectl("create service loadbalancer thief --tcp=80 -n default")
    address = json.dumps({"status": site.before["service/web"]["status"]})
    site.kubectl("patch -n default service/thief --type=merge --subresource=status --patch-file=/dev/stdin", address)
    work = site.restore()
    assert "rollout resume" in work.problems.pop("Deployment shop/web")
    assert work.problems == {"Service shop/web": "another Service has taken 192.0.2.7"}
    assert (site.get("service/web")["status"], site.get("databases")["items"]) == ({"loadBalancer": {}}, [])
    site.kubectl("delete -n default service/thief")


def test_the_private_server_is_cut_off_and_names_what_it_cannot_decrypt(site):
    with site.serve(site.file, encryption_config(site.root / "other.json", b"b")) as servers:
        for port in (2379, 6443):
            with pytest.raises(ConnectionRefusedError):
                socket.create_connection(("127.0.0.1", port))
        with pytest.raises(QuorumError, match=r"E2381 the backup's secrets .*kube_restore_backup"):
            comparison.read(servers, resources.discover(servers.api), ["shop"])
        with pytest.raises(QuorumError, match="E2383"):
            comparison.read(servers, [], ["typo"])
        with pytest.raises(QuorumError, match="another backup is open"), site.serve(site.file, site.keys):
            pass
    assert not (site.root / "work").exists()


def test_objects_in_versions_that_only_a_webhook_converts_are_read_as_stored(site):
    site.kubectl("apply -f -", OBJECTS.read_text().split("\n---\n", 1)[0])
    site.kubectl("wait --for=condition=Established crd/databases.example.com")
    assert not site.restore(["shop/data"]).problems
    definition = site.get("crd/databases.example.com")["spec"]["versions"][0]
    webhook = {"conversionReviewVersions": ["v1"], "clientConfig": {"url": f"https://127.0.0.1:{site.plane.port}/none"}}
    versions = [definition | {"storage": False}, definition | {"name": "v2"}]
    spec = {"versions": versions, "conversion": {"strategy": "Webhook", "webhook": webhook}}
    site.patch("crd/databases.example.com", {"spec": spec})
    with site.serve(site.snapshot("converted.db"), site.keys) as servers:
        found = [one for resource in resources.discover(servers.api) for one in resources.read(servers, resource)]
    (database,) = (one for one in found if one.resource.is_custom)
    assert (database.path, database.body["spec"]) == (
        "/apis/example.com/v1/namespaces/shop/databases/orders",
        {"size": 3},
    )
    assert {"Secret", "Service", "ClusterRole", "Namespace", "Pod"} <= {one.kind for one in found}


def test_nothing_remains_of_a_killed_process(site):
    work, running = site.root / "killed", site.plane.running()
    program = f"""if True:
        import subprocess, time
        from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
        from ansible_collections.quorum.kubernetes.plugins.module_utils._open_backup import private_server as p
        with p.scratch("{site.root}/lock", ["{work}"], []):
            subprocess.run(["etcdutl", "snapshot", "restore", "{site.file}", "--data-dir={work}/data"], check=True)
            like = p.of_process({running["kube-apiserver"]})
            with p.serve(SubprocessRunner(), like, "/proc/{running["etcd"]}/exe", "{work}", "{site.keys}"):
                print("open", flush=True)
                time.sleep(300)
    """
    environment = os.environ | {"PYTHONPATH": str(COLLECTIONS)}
    with subprocess.Popen(
        [sys.executable, "-c", program], env=environment, stdout=subprocess.PIPE, process_group=0
    ) as run:
        assert run.stdout.readline() == b"open\n"
        servers = subprocess.run(
            ["pgrep", "-f", f"dir={work}"], capture_output=True, text=True, check=True
        ).stdout.split()
        assert len(servers) == 3  # with the program itself
        run.send_signal(signal.SIGKILL)
    time.sleep(1)
    assert not work.exists()
    assert subprocess.run(["pgrep", "-f", f"dir={work}"], check=False).returncode == 1
