"""Set up every program that `make integration` runs, before any test's timeout starts, and print their names.

The Makefile passes the names to the tests, which then cannot get any other program. tests/support/versions.py
says what they run in place of the releases that must be compiled.
"""

import sys

from deploy.local import azurite, conda, debian, machine, packaged, releases
from deploy.local.builds import BUILDS, build_all
from deploy.local.shell import Trouble
from deploy.local.tools import PACKAGES

COMPILED = ("versitygw",)
"""Neither Debian nor conda-forge has it, and their S3 servers do not store objects as files that a test can inspect."""
FROM_CONDA_FORGE = tuple(
    PACKAGES[name] for name in ("argocd", "flux", "helm", "helm3", "kubectl", "minio", "rclone", "weed")
)
FROM_DEBIAN = (
    releases.AGE,
    releases.BUSYBOX,
    releases.OLD_ETCD,
    packaged.ETCD,
    packaged.PROMETHEUS,
    packaged.ALERTMANAGER,
)
INSTALLED = {"curl": "curl", "ip": "iproute2", "jq": "jq", "keytool": "default-jre-headless", "openssl": "openssl"}


def set_up() -> list[str]:
    """Downloads come first, so that a missing prerequisite is reported before anything is compiled."""
    debian.install(INSTALLED)
    machine.check_supported(node=False)
    builds = [BUILDS[name] for name in COMPILED]
    machine.check_disk(building=not all(build.built() for build in builds))
    for package in FROM_CONDA_FORGE:
        conda.fetch([package])
    for programs in FROM_DEBIAN:
        programs.fetch()
    azurite.fetch()
    build_all(builds)
    return [azurite.NAME, *COMPILED, *FROM_CONDA_FORGE, *(programs.name for programs in FROM_DEBIAN)]


if __name__ == "__main__":
    try:
        print(*set_up())
    except Trouble as error:
        sys.exit(f"Cannot set up the integration tests: {error}")
