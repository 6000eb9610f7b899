"""Volumes with a real size: an XFS or ext4 file system on a loop device over a sparse file.

Only XFS grows: ext4 would need CAP_SYS_RESOURCE for that, and the local cluster must work without that capability.
The mounts are in the cluster's mount namespace, and the kernel frees a loop device with its last mount.
"""

from __future__ import annotations

import os
import time
from pathlib import Path

from common.kube.quantity import parse_quantity

from .processes import nsenter_command
from .settings import Instance
from .shell import Trouble, run

SMALLEST = "300Mi"  # mkfs.xfs refuses less
PACKAGES = {"mkfs.xfs": "xfsprogs", "mkfs.ext4": "e2fsprogs"}
# Like a cloud disk, ext4 reserves no blocks for root, and has the block size of a large volume.
FORMAT = {"xfs": ("mkfs.xfs", "-q", "-f"), "ext4": ("mkfs.ext4", "-q", "-F", "-m0", "-b4096")}
# Most production volumes are ext4, whose root is never empty.
MOUNT = 'mountpoint -q "$2" || mount -o loop "$1" "$2" && mkdir -p -m 700 "$2/lost+found"'
GROW = 'losetup --set-capacity "$(findmnt --noheadings --output SOURCE "$1")" && xfs_growfs "$1"'
UNMOUNT = '! mountpoint -q "$1" || umount --lazy "$1"'


def capacity(requested: str) -> str:
    """The size of the disk for a request. Like a cloud's, disks have a minimum."""
    return max(requested, SMALLEST, key=parse_quantity)


def image(folder: Path) -> Path:
    """The file behind the volume that is mounted at this folder. It does not exist for a plain directory."""
    return folder.with_suffix(".img")


def create(instance: Instance, folder: Path, size: str, file_system: str) -> None:
    """Format a disk and mount it at the folder. This is idempotent."""
    if not image(folder).exists():
        blank = folder.with_suffix(".new")
        blank.touch()
        os.truncate(blank, int(parse_quantity(size)))
        run([*FORMAT[file_system], blank])
        blank.rename(image(folder))
    _script(instance, MOUNT, image(folder), folder)


def grow(instance: Instance, folder: Path, size: str) -> None:
    """Grow a disk and its file system while it is in use."""
    os.truncate(image(folder), max(int(parse_quantity(size)), image(folder).stat().st_size))
    _script(instance, GROW, folder)


def delete(instance: Instance, folder: Path) -> None:
    """Unmount and delete the disk at this folder, if there is one."""
    if image(folder).exists():
        _script(instance, UNMOUNT, folder)
        image(folder).unlink()


def attached() -> list[str]:
    """The files behind all loop devices of this machine."""
    return run(["losetup", "--list", "--noheadings", "--output", "BACK-FILE"]).splitlines()


def wait_until_detached(instance: Instance, timeout_seconds: float = 60.0) -> None:
    """Wait until the kernel has freed the loop devices of a cluster whose processes have ended."""
    deadline = time.monotonic() + timeout_seconds
    while left := [name for name in attached() if Path(name).is_relative_to(instance.folder)]:
        if time.monotonic() > deadline:
            raise Trouble(f"{left[0]} is still mounted; leave any shell of `python3 -m deploy.local enter` and retry")
        time.sleep(0.1)


def _script(instance: Instance, script: str, *arguments: Path) -> None:
    run([*nsenter_command(instance), "sh", "-c", script, "sh", *arguments])
