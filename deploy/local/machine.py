"""What the local cluster requires of this machine, checked before anything is built."""

from __future__ import annotations

import os
import platform
import shutil

from . import settings
from .shell import Trouble

PACKAGES = {"ip": "iproute2", "nsenter": "util-linux", "unshare": "util-linux", "openssl": "openssl", "go": "Go 1.26+"}
JAVA_PACKAGES = {"mvn": "maven", "javac": "default-jdk-headless"}
FREE_GIGABYTES = {"building": 8, "running": 2}
KIND_ROUTE = """\
With Docker, you can use a kind cluster instead:
  export KUBECONFIG=$HOME/.kube/triad-kind
  kind create cluster --name triad
  docker build -t triad:dev .
  kind load docker-image --name triad triad:dev
  make demo IMAGE=triad:dev"""


def check_supported(*, node: bool, java: bool = False) -> None:
    """Raise Trouble on a machine that cannot run the control plane or, if asked for, the node and Java builds."""
    if platform.system() != "Linux" or (node and _distribution() != "debian"):
        raise Trouble(f"The local cluster needs Debian, whose packages its node and images use.\n{KIND_ROUTE}")
    if os.geteuid():
        raise Trouble(f"The local cluster needs root to create namespaces, mounts and control groups.\n{KIND_ROUTE}")
    required = PACKAGES | JAVA_PACKAGES if java else PACKAGES
    if missing := sorted({package for command, package in required.items() if not shutil.which(command)}):
        raise Trouble(f"The local cluster needs these installed: {', '.join(missing)}.\n{KIND_ROUTE}")


def check_disk(*, building: bool) -> None:
    """Raise Trouble if the cache or the state folder lacks space."""
    needed = FREE_GIGABYTES["building" if building else "running"]
    for folder in (settings.cache_folder(), settings.state_root()):
        try:
            folder.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            raise Trouble(f"cannot create {folder}: {error.strerror}") from error
        if (free := shutil.disk_usage(folder).free / 1e9) < needed:
            raise Trouble(
                f"{folder} has {free:.1f} GB free but needs {needed} GB; move it with TRIAD_CACHE or TRIAD_STATE"
            )


def _distribution() -> str:
    try:
        return platform.freedesktop_os_release()["ID"]
    except OSError:
        return ""
