# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which Corefiles count as edited."""

import re

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._dns import coredns, corefile

DEFAULT = corefile.render("k8s.test")
OLD_DEFAULT = re.sub(r"cache 30 \{[^}]*\}", "cache 30", DEFAULT)
EDITED = OLD_DEFAULT.replace("/etc/resolv.conf", "10.0.0.1")


@pytest.mark.parametrize(
    ("text", "default", "reset"),
    [
        (DEFAULT.replace("    ", "\t"), True, False),
        (OLD_DEFAULT, True, False),
        (EDITED, False, True),
        (OLD_DEFAULT.replace("/etc/resolv.conf", "10.0.0.1 10.0.0.2"), False, False),
        (corefile.render("k8s.test", ["10.0.0.1"]), False, False),
        (EDITED.replace("cache 30", "cache 30  # seconds").replace("loop", "# ours\nloop"), False, True),
        (EDITED.replace("    loop\n", "").replace("errors", "loop\nerrors"), False, True),
        (re.sub(r" \{\s*max_concurrent[^}]*\}", "", EDITED), False, True),
        (OLD_DEFAULT.replace("k8s.test", "k8s.test other.test"), False, True),
        (EDITED.replace("errors", "errors\nlog"), False, False),
    ],
)
def test_kubeadms_defaults_are_recognized(text, default, reset):
    protected = corefile.protected(text)
    assert (corefile.is_default(text), protected != text) == (default, reset)
    assert protected == (text.replace("cache 30", "cache 30 .") if reset else text)
    assert corefile.protected(protected) == protected


def test_a_protected_corefile_is_no_manual_change():
    assert len({coredns.fingerprint("Corefile", text) for text in (EDITED, corefile.protected(EDITED))}) == 1


@pytest.mark.parametrize(
    ("zone", "networks"),
    [
        ("8.10.in-addr.arpa", ["10.8.0.0/16"]),
        ("0.d.f.ip6.arpa", ["fd00::/12"]),
        ("arpa", ["0.0.0.0/0", "::/0"]),
        ("256.in-addr.arpa", []),
        ("0-25.2.0.192.in-addr.arpa", []),
        ("1.1.1.1.1.in-addr.arpa", []),
        ("10.example", []),
    ],
)
def test_the_networks_of_a_reverse_zone(zone, networks):
    assert list(map(str, corefile.reverse_networks(zone))) == networks
