"""Fail `make install` and `make demo` early if they cannot work.

This runs before the virtual environment exists, so it imports only the standard library.
"""

from __future__ import annotations

import os
import sys

from common.version import VERSION
from deploy.local import machine, settings
from deploy.local.shell import Trouble

NO_IMAGE = """\
KUBECONFIG names your own cluster, but IMAGE is not set, and no triad image is published yet.
Push one to a registry that the cluster can pull from, then pass it:
  make push IMAGE=registry.example.com/triad:{version}
  make {target} IMAGE=registry.example.com/triad:{version}
To use a local cluster instead, unset KUBECONFIG. See docs/installation.md."""


def check(target: str) -> None:
    """Exit with the remedy if this make target has no cluster or no image to use."""
    kubeconfig = settings.given_kubeconfig()
    if kubeconfig and not settings.instance_of(kubeconfig):
        if not os.environ.get("IMAGE"):
            sys.exit(NO_IMAGE.format(target=target, version=VERSION))
        if not any(os.path.exists(os.path.expanduser(name)) for name in kubeconfig.split(os.pathsep)):
            sys.exit(f"KUBECONFIG={kubeconfig} names no existing file. Correct it, or unset it for a local cluster.")
        return
    try:
        machine.check_supported(node=True, java=True)
    except Trouble as error:
        sys.exit(str(error))


if __name__ == "__main__":
    check(sys.argv[1])
