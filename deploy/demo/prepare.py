"""Set up what the default demo's first cluster needs, while `make demo` creates the virtual environment.

This imports only the standard library. The demo does the same by itself, but one step after the other.
"""

from __future__ import annotations

import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

from deploy.local import debian, machine, settings
from deploy.local.images.prebuilt import DEBIAN_ETCD_IMAGE
from deploy.local.progress import Schedule
from deploy.local.shell import Trouble, run

LOCAL = (sys.executable, "-m", "deploy.local")
REMAINING_IMAGE_SECONDS = 30  # only for the estimate


def main() -> int:
    """Start the local cluster with etcd's image, and build the operator image at the same time."""
    if settings.given_kubeconfig():
        return 0
    machine.check_supported(node=True)  # this and the next line run apt, which two processes cannot do at once
    debian.install(debian.NODE_PACKAGES)
    with ThreadPoolExecutor(max_workers=1) as pool:
        image = pool.submit(run, [*LOCAL, "images", "operators"])
        environment = {**os.environ, "IMAGES": DEBIAN_ETCD_IMAGE}
        cluster = subprocess.run([*LOCAL, "up"], env=environment, stdout=subprocess.DEVNULL, check=False)
        Schedule([("image operators", REMAINING_IMAGE_SECONDS)]).run(image.result)
    return cluster.returncode


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Trouble as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        sys.exit(130)
