# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which keys of a rotation in progress a joining host gets from the other hosts. Nothing is stored."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ...module_utils._core.advice import HostAction, Route, advise, restore_backup
from ...module_utils._core.errors import QuorumError
from ...module_utils._rotation.layout import Pair
from ...module_utils._rotation.stages import CA, ETCD_CA
from ...module_utils._rotation.store import Generations


@dataclass(frozen=True)
class SharedKeys:
    """`exports` are the stored keys of one control plane, and of the etcd hosts that have any."""

    exports: Mapping[str, Generations]
    control_planes: Sequence[str]
    etcd_hosts: Sequence[str]

    def distribute(self, hosts: Sequence[str]) -> dict[str, Generations]:
        """The keys of each of these joining hosts."""
        complete = self.complete(hosts)
        return {
            host: self._of_control_planes
            if host in self.control_planes
            else Generations(*(self._share(host, keys) for keys in complete))
            for host in hosts
        }

    def complete(self, hosts: Sequence[str]) -> Generations:
        """The keys, with the private key of every CA that signs for these hosts."""
        keys = self._of_control_planes
        if not (self.etcd_hosts and ETCD_CA in keys.new and {*self.etcd_hosts, *self.control_planes} & set(hosts)):
            return keys
        for old, new in self.exports.values():
            if new[ETCD_CA].private:
                return Generations({**keys.old, ETCD_CA: old[ETCD_CA]}, {**keys.new, ETCD_CA: new[ETCD_CA]})
        absent = [host for host in self.etcd_hosts if host not in self.exports and host not in hosts]
        restore = Route(restore_backup(), when="if the keys are lost")
        fix = advise(HostAction.START.of(*absent), restore) if absent else advise(restore)
        raise QuorumError("E2910", f"no etcd host in this run has the old and the new key of {ETCD_CA}", fix)

    @property
    def _of_control_planes(self) -> Generations:
        return next(keys for host, keys in self.exports.items() if host in self.control_planes)

    def _share(self, host: str, keys: Mapping[str, Pair]) -> dict[str, Pair]:
        if host in self.etcd_hosts:
            return {ETCD_CA: keys[ETCD_CA]}
        return {CA: Pair(keys[CA].public)} if CA in keys else {}
