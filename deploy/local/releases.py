"""The programs of a given Prometheus or Alertmanager release, for tests that run them on this machine."""

from __future__ import annotations

import tempfile
from pathlib import Path

from . import debian
from .builds import BUILDS, NEWEST_ALERTMANAGER, NEWEST_PROMETHEUS, build_all
from .settings import cache_folder, locked
from .shell import Trouble, run

OLDEST = {"prometheus": "2.42.0", "alertmanager": "0.25.0"}
"""The oldest tested releases. Debian built them with the Go of their time, which affects the template syntax."""
NEWEST = {"prometheus": NEWEST_PROMETHEUS, "alertmanager": NEWEST_ALERTMANAGER}
DEBIAN_RELEASE = "bookworm"
_DEBIAN_PACKAGES = {"prometheus": "prometheus", "alertmanager": "prometheus-alertmanager"}
_TOOLS = {"prometheus": "promtool", "alertmanager": "amtool"}


def binaries(application: str, version: str) -> Path:
    """Return the folder with `prometheus` and `promtool`, with `alertmanager` and `amtool`, or with `thanos`.

    They are built or downloaded on first use. `version` may have a leading v.
    """
    version = version.removeprefix("v")
    if version == OLDEST.get(application):
        return _from_debian(application, version)
    for name in (application, f"{application}-{version}"):
        build = BUILDS.get(name)
        if build is not None and version in dict(build.stamps).values():
            build_all([build])
            return build.output
    raise Trouble(f"There is no build of {application} {version}; add one to deploy/local/builds.py")


def _from_debian(application: str, version: str) -> Path:
    folder = cache_folder() / "prebuilt" / f"debian-{application}-{version}"
    with locked(folder.name, cache_folder() / "locks"):
        if folder.is_dir():
            return folder
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix=".", dir=folder.parent) as scratch:
            package, tool = _DEBIAN_PACKAGES[application], _TOOLS[application]
            unpacked = debian.unpack([package], Path(scratch), DEBIAN_RELEASE) / "usr" / "bin"
            programs = Path(scratch, "programs")
            programs.mkdir()
            (unpacked / package).rename(programs / application)
            (unpacked / tool).rename(programs / tool)
            reported = run([programs / tool, "--version"])
            if f"version {version}" not in reported:
                raise Trouble(f"Expected {application} {version} in Debian {DEBIAN_RELEASE}, but found: {reported}")
            programs.rename(folder)
    return folder
