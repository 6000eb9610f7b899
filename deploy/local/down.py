"""`down`: restore the machine's prior state, even after an interrupted start."""

from __future__ import annotations

import os
import shutil

from . import cgroups, disks, network, node, settings
from .progress import say
from .settings import Instance


def down(name: str) -> None:
    """Stop the instance and delete its directory. This is a no-op if it does not exist."""
    if os.geteuid() != 0 and not settings.find(name):  # only root can take the lock
        say(f"cluster {name}: not found")
        return
    with settings.locked(name):
        instance = settings.find(name)
        if not instance:
            say(f"cluster {name}: not found")
            return
        remove(instance)
        say(f"cluster {name}: deleted")


def remove(instance: Instance) -> None:
    """Kill the instance's processes without a grace period, since their data is deleted anyway.

    All mounts are in the cluster's mount namespace, which disappears with its last process. Only plain files are then
    left in the directory.
    """
    cgroups.end(instance)
    network.remove(instance)
    if instance.production:
        disks.wait_until_detached(instance)
    shutil.rmtree(instance.folder)
    node.restore_kernel_settings()
