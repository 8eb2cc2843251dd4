# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The package modules with real dnf and rpm, and small signed packages. Each test continues from the previous one."""

from __future__ import annotations

import pytest

from lab import rpms
from lab.redhat import CONTAINERD_KEY
from lab.repository import KUBERNETES_KEY
from lab.rpms import Rpm

URL = "http://127.0.0.1"
HELD = ["kubelet", "containerd.io"]
LONG_NAME = "a-dependency-whose-name-is-so-long-that-dnf-wraps-its-row"
REPOSITORY_FILES = "/etc/yum.repos.d/quorum-*.repo"
PURGE = {
    "absent": [{"name": "kubelet", "repository": "kubernetes"}, {"name": "containerd.io", "repository": "containerd"}],
    "absent_repositories": ["kubernetes", "containerd"],
}
STATE = "rpm -qa | sort; find /etc/yum.repos.d /etc/pki /etc/sysconfig -type f -exec md5sum {} + | sort"


def kubelet(version):
    return Rpm("kubelet", f"{version}-150500.1.1", ("Requires: iptables",), {"etc/sysconfig/kubelet": version})


@pytest.fixture(scope="module", autouse=True)
def bare(host):
    """Publish the repositories, and return the state of the untouched host."""
    runtime = [Rpm("containerd.io", f"{version}-1.el9") for version in ("2.4.9", "2.4.10", "2.5.0")]
    runtime += [
        Rpm("docker-ce", "28-1", ("Epoch: 3", "Requires: containerd.io")),
        Rpm("docker-ce", "29-1", ("Epoch: 3", "Requires: containerd.io >= 2.5")),
        Rpm("linux-firmware", "1-1"),
        Rpm("linux-firmware", "2-1", (f"Requires: {LONG_NAME}",)),
        Rpm(LONG_NAME, "1-1"),
    ]
    rpms.publish(host.served / "docker", runtime, CONTAINERD_KEY)
    rpms.publish(host.served / "1.36/rpm", [kubelet("1.36.3"), kubelet("1.36.10")], KUBERNETES_KEY)
    rpms.publish(host.served / "1.37/rpm", [kubelet("1.37.3"), kubelet("1.37.4")], KUBERNETES_KEY)
    return host.sh(STATE)


def docker(**changes):
    key = {"key_url": f"{URL}/docker/{rpms.KEY_FILE}", "key_fingerprint": CONTAINERD_KEY.fingerprint()}
    return {"name": "containerd", "uris": [f"{URL}/docker"], **key, **changes}


def node(version, action="packages", **more):
    url = f"{URL}/{version[:4]}/deb/"
    key = {"key_url": f"{url}Release.key", "key_fingerprint": KUBERNETES_KEY.fingerprint()}
    return {
        "repositories": [{"name": "kubernetes", "uris": [url], **key}, docker()],
        action: [
            {"name": "kubelet", "version": f"{version}-*", **more},
            {"name": "containerd.io", "version": "2.4.9*"},
        ],
        "hold": HELD,
    }


def succeed(host, module="host_packages", **options):
    result = host.module(module, **options)
    assert not result.get("failed"), result["msg"]
    return result


def versions(host):
    return host.sh("rpm -q --qf '%{VERSION} ' kubelet containerd.io").split()


def test_the_repositories_of_a_route_are_tried_but_not_added(host, bare):
    repository = {**node("1.36.3")["repositories"][0], "uris": [f"{URL}/{{minor}}/deb/"]}
    steps = [
        {"version": one, "packages": ["kubelet"], "containerd": [], "images": []}
        for one in ("1.35.1", "1.36.3", "1.37.9")
    ]
    obstacles = succeed(host, "kube_upgrade_sources", steps=steps, repositories=[repository])["obstacles"]
    assert [one.partition(":")[0] for one in obstacles] == ["E2416 step 1.35.1", "E2416 step 1.37.9"]
    assert host.sh(STATE) == bare


def test_a_wrong_fingerprint_changes_nothing(host, bare):
    result = host.module("host_packages", repositories=[docker(key_fingerprint="AB" * 20)])
    assert (result["code"], host.sh(STATE)) == ("E2412", bare)


def test_a_package_that_another_key_signed_is_not_installed(host, bare):
    result = host.module(
        "host_packages", repositories=[docker(uris=[f"{URL}/1.36/rpm"])], packages=[{"name": "kubelet"}]
    )
    assert result["code"] == "E2416"
    assert "GPG check FAILED" in result["msg"]
    succeed(host, absent_repositories=["containerd"])
    assert host.sh(STATE) == bare


def test_check_mode_predicts_the_installation_and_a_second_run_changes_nothing(host, bare):
    predicted = succeed(host, check=True, **node("1.36.3"))["changes"]
    assert host.sh(STATE) == bare
    result = succeed(host, **node("1.36.3"))
    assert (result["changes"], result.get("warnings"), versions(host)) == (predicted, None, ["1.36.3", "2.4.9"])
    assert not succeed(host, **node("1.36.3"))["changed"]


def test_holds_are_restored_and_stop_dnf_upgrade(host):
    host.sh(f"sed -i /^excludepkgs/d {REPOSITORY_FILES}")
    assert host.run("dnf check-update kubelet").returncode == 100
    assert succeed(host, hold=HELD)["changed"]
    host.sh("dnf -y upgrade --exclude=tzdata")
    assert versions(host) == ["1.36.3", "2.4.9"]


def test_an_upgrade_uses_the_earlier_download_and_keeps_edited_files(host):
    succeed(host, **node("1.37.3", "fetch"))
    assert versions(host)[0] == "1.36.3"
    host.sh("echo edited > /etc/sysconfig/kubelet; dnf -y reinstall iptables-nft")
    (package,) = host.served.glob("1.37/rpm/kubelet-1.37.3-*")
    hidden = package.rename(package.with_suffix(".hidden"))
    succeed(host, **node("1.37.3"))
    hidden.rename(package)
    assert (versions(host)[0], host.sh("cat /etc/sysconfig/kubelet")) == ("1.37.3", "edited")


def test_an_interrupted_upgrade_is_finished(host):
    host.sh("rpm --install --justdb --force /srv/1.37/rpm/kubelet-1.37.4-*")
    succeed(host, **node("1.37.4"))
    assert versions(host) == ["1.37.4", "2.4.9"]


def test_a_downgrade_needs_permission(host):
    assert (host.module("host_packages", **node("1.37.3"))["code"], versions(host)[0]) == ("E2416", "1.37.4")
    succeed(host, **node("1.37.3", allow_downgrade=True))
    assert versions(host)[0] == "1.37.3"


def test_downloads_use_the_proxy(host):
    closed = {"http_proxy": "http://127.0.0.1:9", "https_proxy": "http://127.0.0.1:9"}
    assert host.module("host_patch", step="plan", proxy={**closed, "no_proxy": ""})["code"] == "E2416"
    succeed(host, "host_patch", step="plan", proxy={**closed, "no_proxy": "127.0.0.0/8"})


def test_a_lock_is_waited_for_until_the_timeout(host):
    host.sh("printf 1 > /var/cache/dnf/metadata_lock.pid")
    result = host.module("host_packages", packages=[{"name": "nftables"}], lock_timeout=1)
    host.sh("rm /var/cache/dnf/metadata_lock.pid")
    assert result["code"] == "E2415"


def test_another_repository_with_held_packages_is_reported(host):
    host.sh(f"printf '[manual]\\nname=manual\\nbaseurl={URL}/1.37/rpm\\n' > /etc/yum.repos.d/kubernetes.repo")
    packages = [{"name": "docker-ce", "version": "3:28*"}, {"name": "linux-firmware", "version": "1-1"}]
    assert "W2940" in str(succeed(host, packages=packages, hold=HELD)["warnings"])


def test_patching_updates_everything_but_kubernetes(host):
    def patch(step, **options):
        return succeed(host, "host_patch", step=step, containerd_version="2.4.*", **options)

    cache = "find /var/cache/dnf /var/log/dnf* -type f -printf '%p %T@\\n'"
    before = host.sh(cache)
    pending = patch("plan", check=True)["pending"]
    assert host.sh(cache) == before
    assert [line.split()[0] for line in pending["updates"]] == ["containerd.io", LONG_NAME, "linux-firmware", "tzdata"]
    assert patch("plan")["pending"] == pending
    assert patch("update")["reboot"]
    assert (versions(host), patch("plan")["pending"]["updates"]) == (["1.37.3", "2.4.10"], [])
    host.sh("rm /etc/yum.repos.d/kubernetes.repo; dnf -y remove linux-firmware; dnf -y downgrade tzdata")


def test_a_dependent_package_prevents_the_removal(host):
    before = host.sh(STATE)
    assert (host.module("host_packages", **PURGE)["code"], host.sh(STATE)) == ("E2417", before)
    host.sh("rpm --erase docker-ce")


def test_the_removal_leaves_no_dependency_key_or_file(host, bare):
    assert succeed(host, check=True, **PURGE)["changes"] == succeed(host, **PURGE)["changes"]
    assert host.sh(STATE) == bare
    assert not succeed(host, **PURGE)["changed"]


def test_packages_and_keys_that_were_there_before_stay(host):
    host.sh(f"rpm --import /srv/docker/{rpms.KEY_FILE}; rpm --install /srv/docker/containerd.io-2.4.9-*")
    before = host.sh("rpm -qa | sort")
    succeed(host, **node("1.36.3"))
    succeed(host, **PURGE)
    assert host.sh("rpm -qa | sort") == before
