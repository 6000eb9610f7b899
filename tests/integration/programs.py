"""Set up every program that `make test` runs, before any test's timeout starts, and print their names.

The Makefile passes the names to the tests, which then cannot get any other program.
"""

import sys

from deploy.local import azurite, conda, debian, machine, releases
from deploy.local.builds import BUILDS, build_all
from deploy.local.shell import Trouble
from deploy.local.tools import PACKAGES

# The tests compare against these exact releases, which neither Debian nor conda-forge has.
COMPILED = (
    *(f"etcd-{version}" for version in ("3.6.16", "3.7.3", "3.5.35", "3.5.21")),
    "versitygw",
    "fake-gcs-server",
    "prometheus",
    "alertmanager",
    "config-reloader",
)
FROM_CONDA_FORGE = tuple(
    PACKAGES[name] for name in ("argocd", "flux", "helm", "helm3", "kubectl", "minio", "rclone", "weed")
)
FROM_DEBIAN = (releases.AGE, releases.BUSYBOX, releases.OLD_ETCD)
INSTALLED = {"curl": "curl", "ip": "iproute2", "jq": "jq", "keytool": "default-jre-headless", "openssl": "openssl"}


def set_up() -> list[str]:
    """Downloads come first, so that a missing prerequisite is reported before the long builds."""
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
