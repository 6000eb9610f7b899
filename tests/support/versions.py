"""The releases of etcd, Prometheus and Alertmanager that integration tests run.

`make integration` compiles none of them, and runs Debian's older builds in their place. Any other run, such as the
release slice `compiled`, gets the releases that the tests name.
"""

from deploy.local import builds, declared, packaged

PACKAGED_ETCD = f"etcd-{packaged.ETCD.version}"


def etcd_release(module: str) -> str:
    """Return a release such as `etcd-3.7.3`, or Debian's if this run may not compile it."""
    if module in builds.BUILDS and not declared.allows(module):
        return PACKAGED_ETCD
    return module


def etcd_releases(*modules: str) -> tuple[str, ...]:
    """Return the parameters of a test that compares releases."""
    return tuple(dict.fromkeys(map(etcd_release, modules)))


def etcd_versions(*versions: str) -> tuple[str, ...]:
    """Like `etcd_releases`, for versions such as `3.7.3`."""
    modules = etcd_releases(*(f"etcd-{version}" for version in versions))
    return tuple(module.removeprefix("etcd-") for module in modules)


ETCD = etcd_release("etcd-3.6.16")
ETCD_VERSION = ETCD.removeprefix("etcd-")
PREVIOUS_ETCD_VERSION = "3.4.23" if ETCD == PACKAGED_ETCD else "3.5.35"
"""A release of the minor version before that of ETCD."""
PROMETHEUS_VERSION = builds.PROMETHEUS_VERSION if declared.allows("prometheus") else packaged.PROMETHEUS.version
REPORTED_PROMETHEUS_VERSION = PROMETHEUS_VERSION if declared.allows("prometheus") else f"{PROMETHEUS_VERSION}+ds1"
ALERTMANAGER_VERSION = builds.ALERTMANAGER_VERSION if declared.allows("alertmanager") else packaged.ALERTMANAGER.version
