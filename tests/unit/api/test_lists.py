# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Lists are read in pages of a bounded size, and a polled list is read only once."""

import json
from urllib.parse import parse_qsl, urlsplit

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import kubectl, lists
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner


def pod(uid, size=0, version="1"):
    return {"metadata": {"uid": uid, "resourceVersion": version, "managedFields": [{}]}, "spec": "x" * size}


class Server:
    """Replaces the connection. A continue token in `expired` fails once."""

    def __init__(self):
        self.pods, self.events, self.queries, self.expired = [], [], [], set()
        self.clock, self.watch_seconds = FakeClock(), 1

    def page(self, url, _metadata_only, max_bytes):
        query = dict(parse_qsl(urlsplit(url).query))
        self.queries.append(query)
        if "watch" in query:
            self.clock.sleep(self.watch_seconds)
            return "\n".join(json.dumps({"type": kind, "object": one}) for kind, one in self.events).encode()
        start = int(query.get("continue", 0))
        if start in self.expired:
            self.expired.remove(start)
            return json.dumps({"kind": "Status", "metadata": {"continue": str(start)}}).encode()
        end = start + int(query["limit"])
        metadata = {"resourceVersion": "1", "continue": str(end) if end < len(self.pods) else ""}
        body = json.dumps({"kind": "PodList", "metadata": metadata, "items": self.pods[start:end]}).encode()
        return body if len(body) <= max_bytes else None


@pytest.fixture
def server():
    return Server()


@pytest.fixture
def client(server, monkeypatch):
    monkeypatch.setattr(kubectl, "Connection", lambda *_unused: server)
    return kubectl.Kubectl(FakeRunner(), clock=server.clock)


def uids(items):
    return [one["metadata"]["uid"] for one in items]


def test_a_list_is_complete_despite_large_objects_and_an_expired_token(server, client):
    server.pods, server.expired = [pod(uid, 1 << 20 if 600 <= uid < 612 else 0) for uid in range(700)], {500}
    assert uids(client.each("/api/v1/pods")) == list(range(700))


def test_pages_are_read_on_demand(server, client):
    server.pods = list(map(pod, range(1000)))
    assert next(client.each("/api/v1/pods", metadata_only=True)) == {"metadata": {"uid": 0, "resourceVersion": "1"}}
    assert len(server.queries) == 1


def test_a_followed_list_receives_only_changes(server, client):
    server.pods = list(map(pod, range(200)))
    client.list("pods", follow=True)
    server.events = [("DELETED", pod(0)), ("MODIFIED", pod(1, 3)), ("ADDED", pod(200, version="7"))]
    current = client.list("pods", follow=True)
    assert (uids(current), current[0]["spec"]) == (list(range(1, 201)), "xxx")
    client.list("pods", follow=True)
    assert [one.get("resourceVersion") for one in server.queries] == [None, "1", "7"]


@pytest.mark.parametrize(("events", "seconds", "pause"), [([("ERROR", {})], 1, 0), ([], 0, 0), ([], 1, 60)])
def test_a_list_is_read_again_if_changes_may_be_missing(server, client, events, seconds, pause):
    server.pods = list(map(pod, range(200)))
    client.list("pods", follow=True)
    server.pods, server.events, server.watch_seconds = [], events, seconds
    server.clock.sleep(pause)
    assert client.list("pods", follow=True) == []


def test_a_resource_of_another_group_is_not_mistaken_for_a_built_in_one():
    assert lists.path_of("deployments.apps", "a") == "/apis/apps/v1/namespaces/a/deployments"
    with pytest.raises(KeyError):
        lists.path_of("nodes.longhorn.io")
