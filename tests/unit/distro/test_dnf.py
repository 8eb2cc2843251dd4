# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The default repositories on a host with dnf, and errors. tests/dnf covers the output of real dnf."""

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import dnf
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Repository
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import default_of


def test_the_default_kubernetes_repository_becomes_its_rpm_counterpart():
    url, key, fingerprint = (
        default_of(f"kube_package_{name}") for name in ("repository", "key_url", "key_fingerprint")
    )
    found = dnf.adapt(Repository("kubernetes", [url], ["/"], [], key, fingerprint))
    base = "https://pkgs.k8s.io/core:/stable:/v{minor}/rpm/"
    assert (found.uris, found.key_url, found.key_fingerprint) == ([base], f"{base}repodata/repomd.xml.key", fingerprint)


def test_docker_has_another_layout_and_key_for_rpms():
    found = dnf.adapt(
        Repository("c", ["http://m/rhel"], ["9"], ["stable"], "", default_of("kube_containerd_key_fingerprint"))
    )
    assert found.uris == ["http://m/rhel/9/$basearch/stable"]
    assert dnf.key_package(found.key_fingerprint) == "gpg-pubkey-621e9f35"


def test_other_repositories_are_used_as_given():
    given = Repository("own", ["http://m/deb/el9"], (), (), "http://m/Release.key", "AB" * 20)
    assert dnf.adapt(given) == given


def test_errors_hide_the_password_of_a_mirror():
    error = str(dnf.dnf_error("dnf install", Result(1, "", "Status code: 404 for http://me:hunter2@mirror/rpm")))
    assert ("hunter2" in error, "mirror/rpm" in error) == (False, True)
