# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Error codes at run time: their severity, the variables that override checks, and their titles.

All codes are declared in meta/errors.yml. That file exists only on the controller, so it is loaded lazily.
"""

from functools import cache
from pathlib import Path

from ansible.module_utils.common.yaml import yaml_load

ERROR = "E"
WARNING = "W"

OVERWRITE = "kube_overwrite_manual_changes"
OVERRIDABLE: dict[str, tuple[tuple[str, ...], str]] = {
    OVERWRITE: (
        ("E1061", "E1070", "E1090", "E1091"),
        "Discard manual changes to static pods, their files, containerd, the CNI plugin, CoreDNS or the objects of "
        "`kube_manifests`. Pass it with `-e`.",
    ),
    "kube_allow_many_control_planes": (("E0103", "E0601"), "Allow more than 7 control plane nodes or etcd members."),
    "kube_allow_single_endpoint": (("W0125", "E0407"), "Allow one control plane node's address as the API endpoint."),
    "kube_allow_resolver_in_ranges": (("E0306",), "Allow a host's DNS server inside the pod or service CIDR."),
    "kube_allow_interfaces_in_ranges": (("E0316",), "Allow a host interface inside the pod or service CIDR."),
    "kube_allow_vip_outside_subnet": (("E0409",), "Allow a virtual IP outside the subnets of its interface."),
    "kube_allow_vip_in_use": (("E0476",), "Continue although the network responds to ARP for the new virtual IP."),
    "kube_allow_untested_version": (("E0503",), "Allow a Kubernetes version that this collection was not tested with."),
    "kube_allow_untested_containerd": (("E0512",), "Allow a containerd version that is too old for Kubernetes."),
    "kube_allow_untested_os": (("E0809",), "Allow an untested operating system or architecture."),
    "kube_allow_time_difference": (("E0818",), "Allow clock skew that can break certificates and leases."),
    "kube_allow_ports_in_use": (("E0820",), "Continue although a port that Kubernetes needs is in use."),
    "kube_allow_small_disk": (("E0821",), "Continue although a file system has too little free space."),
    "kube_allow_local_resolver": (("E0848",), "Continue although pods would get no usable DNS server from their host."),
    "kube_allow_closed_ports": (("E0850",), "Continue although the firewall of a new host blocks cluster traffic."),
    "kube_allow_not_ready": (("E1010",), "Continue although a node is NotReady."),
}
"""For each override variable: the codes of the checks that it disables, and its description."""

OVERRIDES = {name: description for name, (_codes, description) in OVERRIDABLE.items()}
_OVERRIDE_OF = {code: name for name, (codes, _description) in OVERRIDABLE.items() for code in codes}


def severity(code: str) -> str:
    """ERROR or WARNING, from the first letter of the code."""
    return code[0]


def number(code: str) -> str:
    """The code without its letter. An error that does not stop a playbook is printed with W instead of E."""
    return code[1:]


def override(code: str) -> str:
    """The variable that overrides this check, or ""."""
    return _OVERRIDE_OF.get(code, "")


def title(code: str) -> str:
    return _titles()[code]


def check_titles() -> dict[str, str]:
    return {code: text for code, text in _titles().items() if number(code) < "2000"}


@cache
def _titles() -> dict[str, str]:
    sections = yaml_load((Path(__file__).parents[3] / "meta" / "errors.yml").read_text(encoding="utf-8"))
    entries = (entry for section in sections.values() for entry in section.items())
    return {code: entry["title"] for code, entry in entries}
