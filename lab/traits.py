# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Traits, as data: small, independent ways in which other people's hosts and inventories differ from a plain node."""

from collections.abc import Iterable
from dataclasses import dataclass
from itertools import combinations

from lab.errors import LabError

DOMAIN = "lab.test"


@dataclass(frozen=True)
class Trait:
    """A fresh node runs `prepare`, installs `packages`, and runs `setup`. `boot` runs early in each boot.

    All are shell scripts with the variables of `trait_setup.environment`. Traits with the same `slot` exclude each
    other. A trait without scripts changes the inventory or the networks.
    """

    name: str
    about: str
    packages: tuple[str, ...] = ()
    prepare: str = ""
    setup: str = ""
    boot: str = ""
    slot: str = ""


NAMES = Trait("names", "the inventory has host names instead of addresses")
SECOND_INTERFACE = Trait("second-interface", "a second interface, in a network of its own")
MANAGEMENT_NETWORK = Trait("management-network", "SSH through a second interface, with kube_node_ip", slot="ssh")
BASTION = Trait("bastion", "SSH through the first node", slot="ssh")
NO_PIPELINING = Trait("no-pipelining", "Ansible's default: each module is copied, and runs with a terminal")

_FORGET_OWN_NAME = 'hosts=$(grep -vw "$NODE" /etc/hosts); echo "$hosts" >/etc/hosts'
# podman mounts its own file, from which the lab learns the name servers.
_RESOLV_CONF = "! mountpoint -q /etc/resolv.conf || umount /etc/resolv.conf; printf '{}' >/etc/resolv.conf"
_BRIDGE = "ip link add {0} type bridge; ip address add {1} dev {0}; ip link set {0} up"

_DATA_DISKS = """
mkdir /var/lib/lab-disks
for name in containerd kubelet etcd; do
    truncate -s 20G /var/lib/lab-disks/$name
    mkfs.ext4 -q -E lazy_journal_init /var/lib/lab-disks/$name
    echo "/var/lib/lab-disks/$name /var/lib/$name ext4 loop,nofail,noinit_itable 0 0" >>/etc/fstab
done
"""
# A container has no device files for new loop devices, and starts with podman's volumes on the mount points.
_MOUNT_DATA_DISKS = """
for number in $(seq 0 63); do [ -e /dev/loop$number ] || mknod /dev/loop$number b 7 $number; done
for name in containerd kubelet etcd; do umount /var/lib/$name; mount /var/lib/$name; done
"""
# What the CIS benchmarks and STIGs change about files, sudo, SSH and the network.
_HARDEN = """
sed -i 's/^UMASK.*/UMASK 077/' /etc/login.defs
for file in /etc/pam.d/common-session*; do echo 'session optional pam_umask.so umask=077' >>$file; done
printf 'Defaults umask=0077, use_pty, logfile=/var/log/sudo.log\\n' >/etc/sudoers.d/hardened
echo 'Authorized use only.' >/etc/issue.net
printf 'Banner /etc/issue.net\\nMaxAuthTries 4\\nClientAliveInterval 15\\n' >/etc/ssh/sshd_config.d/hardened.conf
cat >/etc/sysctl.d/60-hardened.conf <<END
net.ipv4.ip_forward = 0
net.ipv4.conf.all.rp_filter = 1
net.ipv4.conf.default.rp_filter = 1
net.ipv4.conf.all.send_redirects = 0
END
"""
_NOEXEC = """
for place in /tmp /var/tmp /home; do
    mountpoint -q $place || mount --bind $place $place
    mount -o remount,bind,noexec,nosuid,nodev $place
done
"""
_LOCALIZE = """
echo 'de_DE.UTF-8 UTF-8' >/etc/locale.gen
locale-gen
printf 'LANG=de_DE.UTF-8\\nLC_ALL=de_DE.UTF-8\\nLANGUAGE=de\\n' | tee /etc/locale.conf >/etc/default/locale
ln -sf /usr/share/zoneinfo/Asia/Kolkata /etc/localtime
"""
_HOLD_DPKG_LOCK = """
cat >/etc/systemd/system/lab-updates.service <<'END'
[Service]
ExecStart=python3 -c "import fcntl, time; lock = open('/var/lib/dpkg/lock-frontend', 'w'); fcntl.lockf(lock, fcntl.LOCK_EX); time.sleep(45)"
[Install]
WantedBy=multi-user.target
END
systemctl enable lab-updates.service
"""  # noqa: E501 - a unit file's command is one line

_RUST_COREUTILS = "ln -s /usr/lib/cargo/bin/coreutils/* /usr/local/bin"
# /sys and the devices are this machine's, so no udev may run. networkd waits for udev unless /sys is read-only.
_WITHOUT_UDEV = """
systemctl mask systemd-udevd systemd-udevd-control.socket systemd-udevd-kernel.socket systemd-udev-trigger
mkdir -p /etc/systemd/system/systemd-networkd.service.d
printf '[Service]\\nBindReadOnlyPaths=/sys\\n' >/etc/systemd/system/systemd-networkd.service.d/lab.conf
"""
_NETPLAN = """
cat >/etc/netplan/50-lab.yaml <<END
network:
  version: 2
  ethernets:
    eth0:
      addresses: [$(ip -4 -brief address show eth0 | awk '{print $3}')]
      routes: [{to: default, via: $GATEWAY}]
END
chmod 600 /etc/netplan/50-lab.yaml
systemctl enable systemd-networkd.service
"""
# The only data source is a directory, so cloud-init queries no metadata service. The disks are this machine's.
_CLOUD_INIT = """
mkdir -p /etc/cloud/cloud.cfg.d /var/lib/cloud/seed/nocloud
cat >/etc/cloud/cloud.cfg.d/99-lab.cfg <<END
datasource_list: [NoCloud]
network: {config: disabled}
growpart: {mode: "off"}
resize_rootfs: false
END
cd /var/lib/cloud/seed/nocloud
printf 'instance-id: %s\\nlocal-hostname: %s\\n' $NODE $NODE >meta-data
cat >user-data <<END
#cloud-config
manage_etc_hosts: true
ssh_deletekeys: false
users: []
apt: {preserve_sources_list: true}
END
"""

#: What Ubuntu 26.04 has and Debian lacks, from the packages of Debian 13. They are tested together, not in pairs.
_OF_UBUNTU = (
    Trait(
        "sudo-rs",
        "sudo is sudo-rs",
        packages=("sudo-rs",),
        setup="dpkg-divert --local --rename /usr/bin/sudo; ln -s sudo-rs /usr/bin/sudo",
    ),
    Trait(
        "rust-coreutils", "uutils precede GNU coreutils in PATH", packages=("rust-coreutils",), setup=_RUST_COREUTILS
    ),
    Trait(
        "netplan",
        "netplan and systemd-networkd configure the interface",
        packages=("netplan.io",),
        prepare=_WITHOUT_UDEV,
        setup=_NETPLAN,
    ),
    Trait(
        "cloud-init",
        "cloud-init sets the host name and rewrites /etc/hosts at each boot",
        packages=("cloud-init",),
        prepare=_WITHOUT_UDEV + _CLOUD_INIT,
    ),
    Trait(
        "needrestart",
        "unattended-upgrades, after which needrestart restarts services without asking",
        packages=("needrestart", "unattended-upgrades"),
        setup="""echo '$nrconf{restart} = "a";' >/etc/needrestart/conf.d/automatic.conf""",
    ),
    Trait(
        "no-recommends",
        "apt installs no recommended packages",
        setup="""echo 'APT::Install-Recommends "false";' >/etc/apt/apt.conf.d/80no-recommends""",
    ),
)

#: The scripts run in this order.
TRAITS = {
    trait.name: trait
    for trait in (
        NAMES,
        Trait(
            "fqdn", "the host name is qualified, and differs from the inventory's", boot=f'hostname "$NODE.{DOMAIN}"'
        ),
        Trait(
            "loopback-name",
            "the host's name resolves to 127.0.1.1, as Debian's installer leaves it",
            boot=f'{_FORGET_OWN_NAME}; echo "127.0.1.1 $NODE.{DOMAIN} $NODE" >>/etc/hosts',
            slot="own name",
        ),
        Trait(
            "myhostname",
            "the host's name is not in /etc/hosts, and resolves to all of its addresses",
            packages=("libnss-myhostname",),
            boot=_FORGET_OWN_NAME,
            slot="own name",
        ),
        Trait("no-name-server", "no name server", boot=f"NAME_SERVERS=; {_RESOLV_CONF.format('')}"),
        Trait(
            "resolved",
            "systemd-resolved, as on Ubuntu",
            packages=("systemd-resolved",),
            setup="mkdir -p /etc/systemd/resolved.conf.d",
            boot=_RESOLV_CONF.format(r"nameserver 127.0.0.53\n")
            + r"; printf '[Resolve]\nDNS=%s\nFallbackDNS=\n' "
            + '"$NAME_SERVERS" >/etc/systemd/resolved.conf.d/lab.conf',
        ),
        SECOND_INTERFACE,
        MANAGEMENT_NETWORK,
        BASTION,
        NO_PIPELINING,
        Trait("small-mtu", "an MTU of 1340, as in a VPN", boot="ip link set eth0 mtu 1340"),
        Trait(
            "no-gateway",
            "no default route; only Debian's mirror and the name servers have routes",
            boot="ip route flush default; ip -6 route flush default\n"
            'for address in $OUTSIDE; do ip route replace "$address" via "$GATEWAY"; done',
        ),
        Trait(
            "no-ipv6",
            "IPv6 is disabled",
            setup="printf 'net.ipv6.conf.%s.disable_ipv6 = 1\\n' all default >/etc/sysctl.d/60-no-ipv6.conf",
        ),
        Trait(
            "docker-bridge",
            "Docker's bridge, and its policy that drops forwarded packets",
            packages=("nftables",),
            boot=_BRIDGE.format("docker0", "172.17.0.1/16")
            + "; nft 'add table ip filter; add chain ip filter FORWARD { type filter hook forward priority 0; policy drop; }'",  # noqa: E501 - one nft command
        ),
        Trait("libvirt-bridge", "libvirt's default network", boot=_BRIDGE.format("virbr0", "192.168.122.1/24")),
        Trait(
            "data-disks",
            "etcd, containerd and the kubelet each have an ext4 disk in /etc/fstab",
            packages=("e2fsprogs",),
            setup=_DATA_DISKS,
            boot=_MOUNT_DATA_DISKS,
        ),
        Trait("hardened", "umask 077, noexec mounts, strict sysctls and a login banner", setup=_HARDEN, boot=_NOEXEC),
        Trait("locale", "German messages, and Indian time", packages=("locales", "tzdata"), setup=_LOCALIZE),
        Trait("auto-updates", "automatic updates hold dpkg's lock for 45 s after each boot", setup=_HOLD_DPKG_LOCK),
    )
}
#: What most real hosts have. `--traits ordinary` stands for these.
ORDINARY = ("names", "loopback-name", "resolved", "docker-bridge", "locale")
ALL = TRAITS | {trait.name: trait for trait in _OF_UBUNTU}
GROUPS = {"ordinary": ORDINARY, "ubuntu": ("resolved", *(trait.name for trait in _OF_UBUNTU))}


def are_compatible(traits: Iterable[Trait]) -> bool:
    """Return whether a node can have all of these traits."""
    slots = [trait.slot for trait in traits if trait.slot]
    return len(slots) == len(set(slots))


def parse(text: str) -> tuple[Trait, ...]:
    """Return the traits in a comma-separated list, in the order of `ALL`."""
    given = [name.strip() for name in text.split(",") if name.strip()]
    names = {one for name in given for one in GROUPS.get(name, (name,))}
    if unknown := sorted(names - ALL.keys()):
        raise LabError(f"there is no trait {unknown[0]}", f"The traits are {' '.join([*GROUPS, *ALL])}")
    traits = tuple(trait for trait in ALL.values() if trait.name in names)
    for first, second in combinations(traits, 2):
        if not are_compatible((first, second)):
            raise LabError(f"the traits {first.name} and {second.name} exclude each other", "Choose one of them")
    return traits


def covering_sets() -> list[tuple[Trait, ...]]:
    """Return sets of traits in which each compatible pair occurs. Each set takes as many new pairs as it can.

    The first sets have nearly all traits, of which some hide others. So each also gets the ordinary ones that fit.
    """
    every = list(TRAITS.values())
    missing = [pair for pair in combinations(every, 2) if are_compatible(pair)]
    sets = []
    while missing:
        chosen: set[Trait] = set()
        for more in (*missing, *([TRAITS[name]] for name in ORDINARY)):
            if are_compatible({*chosen, *more}):
                chosen.update(more)
        missing = [pair for pair in missing if not chosen.issuperset(pair)]
        sets.append(tuple(trait for trait in every if trait in chosen))
    return sets
