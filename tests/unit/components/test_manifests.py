"""A static pod's manifest is replaced after the old pod has stopped, and is valid at every moment."""

import json
import stat

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._components import manifests, static_pods
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import container
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner

API, ETCD, SCHEDULER = NAMES = ("kube-apiserver", "etcd", "kube-scheduler")


def manifest(name, *arguments):
    return "# by hand\n" + yaml.safe_dump({"metadata": {"name": name}, "spec": {"command": list(arguments)}})


class Kubelet:
    """Stops a pod whose manifest changed. The new pod starts at once if the old one is gone, else after a delay."""

    def __init__(self, root, texts=None, ends_in=1.0):
        self.host, self.clock, self.events = Host(root), FakeClock(), []
        self._read = dict(texts or {name: manifest(name) for name in NAMES})
        for name, text in self._read.items():
            self.host.write(paths.manifest(name), text)
        self._ends_in = {API: 30.0, ETCD: ends_in, SCHEDULER: ends_in}
        self._running, self._ends, self._starts, self._clean = set(NAMES), {}, {}, {}
        self.runner = FakeRunner().on("crictl ps", self._list).on("crictl stop", self._stop)
        containers = static_pods.Containers(self.runner, self.sleep)
        self.manifests = manifests.Manifests(self.host.disk, containers, self.sleep, self.clock)

    def text(self, name):
        return self.host.disk.read(paths.manifest(name))

    def change(self, name):
        self.manifests.replace(name, lambda: self.host.write(paths.manifest(name), manifest(name, "--v=4")))
        self.sleep(0)

    def sleep(self, seconds):
        self._look()
        self.clock.sleep(seconds)
        self._look()

    def _look(self):
        now = self.clock()
        for name in NAMES:
            assert yaml.safe_load(self.text(name))["metadata"]["name"] == name
            if self.text(name) != self._read[name]:
                self._read[name] = self.text(name)
                if name in self._running:
                    self._ends.setdefault(name, now + self._ends_in[name])
                self._starts[name] = now + (10 if name in self._running or now < self._clean[name] else 0)
            if self._ends.get(name, now + 1) <= now:
                self._clean[name] = self._ends.pop(name) + 1.5
                self._running.remove(name)
                self.events.append(f"{name} ends")
            held = name == ETCD and API in self._running  # the kubelet asks it first, and without etcd gets no answer
            if self._starts.get(name, now + 1) <= now and name not in self._running and not held:
                del self._starts[name]
                self._running.add(name)
                self.events.append(f"{'stand-in of ' * ('generateName' in self.text(name))}{name} starts")

    def _list(self, _argv, _stdin):
        self._look()
        return Result(0, json.dumps({"containers": [container(name, identifier=name) for name in self._running]}))

    def _stop(self, argv, _stdin):
        self._ends[argv[-1]] = self.clock() + int(argv[-2])
        self.sleep(int(argv[-2]))
        return Result(0)


@pytest.mark.parametrize(
    ("name", "events", "seconds"),
    [
        (SCHEDULER, ["kube-scheduler ends", "kube-scheduler starts"], 4),
        (API, ["kube-apiserver ends", "kube-apiserver starts"], 8),
        (ETCD, ["kube-apiserver ends", "etcd ends", "etcd starts", "kube-apiserver starts"], 9),
    ],
)
def test_the_new_pod_starts_without_the_kubelets_delay_and_other_manifests_stay(tmp_path, name, events, seconds):
    kubelet = Kubelet(tmp_path)
    begun = kubelet.clock()
    kubelet.change(name)
    assert kubelet.events == events
    assert kubelet.clock() - begun < seconds
    assert [kubelet.text(one) for one in NAMES] == [manifest(one, *["--v=4"] * (one == name)) for one in NAMES]


def test_a_manifest_that_cannot_be_written_leaves_all_as_they_were(tmp_path):
    kubelet = Kubelet(tmp_path)
    path = tmp_path / paths.manifest(ETCD).lstrip("/")
    path.chmod(0o640)

    def fail():
        raise QuorumError("E2571", "no space left")

    with pytest.raises(QuorumError, match="no space left"):
        kubelet.manifests.replace(ETCD, fail)
    assert [kubelet.text(name) for name in NAMES] == [manifest(name) for name in NAMES]
    assert stat.S_IMODE(path.stat().st_mode) == 0o640
    assert len(list(path.parent.iterdir())) == len(NAMES)


def test_after_an_interruption_the_old_settings_run_and_the_next_change_leaves_no_trace(tmp_path):
    kubelet, left = Kubelet(tmp_path / "first"), {}
    kubelet.manifests.replace(ETCD, lambda: left.update({name: kubelet.text(name) for name in NAMES}))
    pods = [yaml.safe_load(text) for text in left.values()]
    assert [bool(one["metadata"].pop("generateName", "")) for one in pods] == [True, True, False]
    assert pods == [yaml.safe_load(manifest(name)) for name in NAMES]

    again = Kubelet(tmp_path / "again", left)
    again.change(ETCD)
    assert again.events == ["kube-apiserver ends", "etcd ends", "etcd starts", "kube-apiserver starts"]
    assert again.text(API) == manifest(API)


@pytest.mark.parametrize(
    ("text", "has_one"),
    [
        ("kind: Pod\nmetadata:\n    name: a\nspec:\n  metadata:\n    name: b\n", True),
        ('{"kind": "Pod", "metadata": {"name": "a"}}', False),
        ("metadata: {name: a}\nspec: {}\n", False),
        ("metadata:\n     # mine\n  name: a\n", False),
    ],
)
def test_a_stand_in_differs_in_one_field_or_not_at_all(text, has_one):
    expected = yaml.safe_load(text)
    expected["metadata"].update({"generateName": "quorum-7-"} if has_one else {})
    assert yaml.safe_load(manifests.stand_in_manifest(text, 7)) == expected


def test_without_a_stand_in_the_manifest_is_written_at_once_and_the_old_api_server_is_stopped(tmp_path):
    texts = {name: json.dumps({"metadata": {"name": name}}) for name in NAMES}
    kubelet, written = Kubelet(tmp_path, texts), []
    begun = kubelet.clock()
    kubelet.manifests.replace(API, lambda: written.append((kubelet.clock() - begun, list(kubelet.events))))
    assert written == [(0, [])]
    assert kubelet.events == ["kube-apiserver ends"]


def test_a_manifest_that_is_a_link_stays_one(tmp_path):
    kubelet = Kubelet(tmp_path)
    path = tmp_path / paths.manifest(API).lstrip("/")
    path.symlink_to(path.rename(tmp_path / "mine.yaml"))
    kubelet.change(ETCD)
    assert path.is_symlink()
    assert (kubelet.text(ETCD), kubelet.text(API)) == (manifest(ETCD, "--v=4"), manifest(API))


def test_an_api_server_that_starts_while_etcd_is_down_is_stopped_again(tmp_path):
    kubelet = Kubelet(tmp_path, ends_in=6.0)
    kubelet.change(ETCD)
    assert kubelet.events[1:5] == [
        "stand-in of kube-apiserver starts",
        "etcd ends",
        "kube-apiserver ends",
        "etcd starts",
    ]


def test_the_manifest_is_written_even_without_the_container_runtime(tmp_path):
    kubelet = Kubelet(tmp_path)
    kubelet.runner.on("crictl ps --output", Result(1, "", "connection refused"))
    kubelet.change(ETCD)
    assert (kubelet.text(ETCD), kubelet.text(API)) == (manifest(ETCD, "--v=4"), manifest(API))
