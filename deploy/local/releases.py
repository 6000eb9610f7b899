"""The programs of a given release, for tests that run them on this machine."""

from __future__ import annotations

from pathlib import Path

from . import declared, packaged
from .builds import BUILDS, NEWEST_ALERTMANAGER, NEWEST_PROMETHEUS, build_all
from .images import old_etcd
from .packaged import DebianPrograms
from .shell import Trouble

OLDEST = {"prometheus": "2.42.0", "alertmanager": "0.25.0"}
"""The oldest tested releases. Debian built them with the Go of their time, which affects the template syntax."""
NEWEST = {"prometheus": NEWEST_PROMETHEUS, "alertmanager": NEWEST_ALERTMANAGER}

BUSYBOX = DebianPrograms("busybox", "1.35.0", ("busybox-static",), {"busybox": "busybox"}, "--help")
AGE = DebianPrograms("age", "1.1.1", ("age",), {"age": "age", "age-keygen": "age-keygen"})
OLD_ETCD = DebianPrograms("etcd", old_etcd.VERSION, old_etcd.PACKAGES, {name: name for name in old_etcd.PROGRAMS})
_OLDEST_PROGRAMS = {
    application: DebianPrograms(application, OLDEST[application], (package,), {tool: tool, application: package})
    for application, package, tool in (
        ("prometheus", "prometheus", "promtool"),
        ("alertmanager", "prometheus-alertmanager", "amtool"),
    )
}


def binaries(application: str, version: str) -> Path:
    """Return the folder with `prometheus` and `promtool`, with `alertmanager` and `amtool`, or with `thanos`.

    They are built or downloaded on first use. `version` may have a leading v. Debian 13's build lacks parts of the
    upstream program, so it is used only in a run that may not compile that release.
    """
    version = version.removeprefix("v")
    if version == OLDEST.get(application):
        return _OLDEST_PROGRAMS[application].fetch()
    for programs in (packaged.PROMETHEUS, packaged.ALERTMANAGER):
        is_packaged = (application, version) == (programs.application, programs.version)
        if is_packaged and not declared.allows(f"{application}-{version}"):
            return programs.fetch()
    return compiled_binaries(application, version)


def compiled_binaries(application: str, version: str) -> Path:
    """Return the folder with the programs that are built from source, even if Debian has that release."""
    for name in (application, f"{application}-{version}"):
        build = BUILDS.get(name)
        if build is not None and version in dict(build.stamps).values():
            build_all([build])
            return build.output
    raise Trouble(f"There is no build of {application} {version}; add one to deploy/local/builds.py")
