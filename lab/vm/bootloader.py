# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""GRUB on a disk image. It boots the kernel that Debian installed last, so a kernel update takes effect at a reboot."""

from pathlib import Path

from lab.process import run

BOOT_SECTOR = "/usr/lib/grub/i386-pc/boot.img"
# norandmaps lets QEMU reuse its translation of a library in the next process. highres=off batches the Go runtime's
# timers, to save context switches.
_COMMAND_LINE = (
    "root=/dev/vda1 rw console=ttyS0 net.ifnames=0 quiet mitigations=off tsc=reliable no5lvl "
    "random.trust_cpu=on norandmaps highres=off"
)
# Debian's kernel packages maintain these two links. The 16-bit loader needs no video device.
SCRIPT = f"set root=hd0,msdos1\nlinux16 /vmlinuz {_COMMAND_LINE}\ninitrd16 /initrd.img\nboot\n"
_MODULES = ("biosdisk", "part_msdos", "ext2", "linux16", "boot")
_BOOT_CODE_BYTES, _SECTOR_BYTES = 440, 512


def install(disk: Path, scratch: Path) -> None:
    """Write GRUB into the first sector, keeping the partition table, and into the gap before the first partition."""
    script, core = scratch / "grub.cfg", scratch / "core.img"
    script.write_text(SCRIPT, encoding="utf-8")
    run(["grub-mkimage", "--format=i386-pc", "--prefix=/boot", f"--config={script}", f"--output={core}", *_MODULES])
    with disk.open("r+b") as stream:
        stream.write(Path(BOOT_SECTOR).read_bytes()[:_BOOT_CODE_BYTES])
        stream.seek(_SECTOR_BYTES)
        stream.write(core.read_bytes())
