"""What this machine lacks for a cluster, with a remedy for each problem. Finding them downloads nothing.

An old Python is one of the problems, so this module and its imports also run on Python 3.9, which macOS has.
"""

from __future__ import annotations

import importlib.util
import os
import platform
import shutil
import sys
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from . import conda, debian, settings, toolchains
from .builds import Build
from .shell import Trouble, run

OLDEST_PYTHON = (3, 15)
OS_RELEASE = Path("/etc/os-release")
PACKAGES = {"ip": "iproute2", "nsenter": "util-linux", "unshare": "util-linux", "openssl": "openssl"}
FREE_GIGABYTES = {"building": 8, "running": 2}
INSTALL_CONDA = "Install micromamba (https://mamba.readthedocs.io), mamba or conda."


class Problem(NamedTuple):
    """A missing prerequisite."""

    message: str
    remedy: str


def describe(problems: Iterable[Problem]) -> str:
    """Format the problems as a list."""
    return "\n".join(f"- {problem.message}\n  {problem.remedy}" for problem in problems)


def has_supported_python() -> bool:
    """Whether this interpreter can import all of triad."""
    return sys.version_info >= OLDEST_PYTHON


def python_problems() -> list[Problem]:
    """Check that this interpreter can create the virtual environment."""
    if not has_supported_python():
        message = f"Python 3.15 or later is required, but {sys.executable} is {platform.python_version()}."
        return [Problem(message, "Install it on the PATH, or select it with PYTHON3=/path/to/python3.")]
    if importlib.util.find_spec("ensurepip") is None:
        return [Problem(f"{sys.executable} cannot create virtual environments.", "Run: apt-get install python3-venv")]
    return []


def system() -> str:
    """`debian`, the ID of another Linux distribution, or the name of another operating system."""
    if platform.system() != "Linux":
        return "macOS" if platform.system() == "Darwin" else platform.system()
    try:
        lines = OS_RELEASE.read_text().splitlines()
    except OSError:
        return "Linux"
    return next((line.removeprefix("ID=").strip("\"'") for line in lines if line.startswith("ID=")), "Linux")


def system_problems(*, needs_debian: bool) -> list[Problem]:
    """Check the operating system. A control plane without a node runs on any Linux, given its programs."""
    if platform.system() == "Linux" and (system() == "debian" or not needs_debian):
        return []
    message = f"The local cluster needs Debian, whose packages it uses, but this system is {system()}."
    return [Problem(message, "Use a Debian 12 machine or virtual machine.")]


def root_problems() -> list[Problem]:
    """Check the user."""
    if os.geteuid() == 0:
        return []
    message = "The local cluster needs root to create namespaces, mounts and control groups."
    return [Problem(message, "Run the command as root.")]


def package_problems(packages: Mapping[str, str]) -> list[Problem]:
    """Check for the programs (the keys) that apt cannot install."""
    missing = sorted(program for program in packages if not shutil.which(program))
    if not missing or shutil.which("apt-get"):
        return []
    names = ", ".join(sorted({packages[program] for program in missing}))
    return [Problem(f"These programs are not installed: {', '.join(missing)}.", f"Install the equivalents of {names}.")]


def download_problems(
    builds: Iterable[Build] = (), conda_packages: Iterable[str] = (), needed: Iterable[toolchains.Toolchain] = ()
) -> list[Problem]:
    """Check that everything that is not cached has a source. A conda client is a source for all of it."""
    if conda.client():
        return []
    missing = [build for build in builds if not build.built()]
    packages = [package for package in conda_packages if not conda.bin_folder([package]).is_dir()]
    packages += [package for build in missing if not build.folder.is_dir() for package in build.prebuilt]
    compilers = [toolchains.GO] if any(build.folder.is_dir() for build in missing) else []
    titles = [toolchain.title for toolchain in (*compilers, *needed) if not toolchain.is_obtainable()]
    if packages:
        names = ", ".join([*dict.fromkeys(package.partition("=")[0] for package in packages), *titles])
        return [Problem(f"A conda client is required to download these from conda-forge: {names}.", INSTALL_CONDA)]
    remedy = f"{INSTALL_CONDA} It is then downloaded automatically. You can also install it yourself."
    return [Problem(f"{title} is not installed.", remedy) for title in titles]


def disk_problems(*, building: bool) -> list[Problem]:
    """Check the free space of the cache and the state folder, which need not exist yet."""
    needed = FREE_GIGABYTES["building" if building else "running"]
    problems = []
    for variable, folder in (("TRIAD_CACHE", settings.cache_folder()), ("TRIAD_STATE", settings.state_root())):
        existing = next(path for path in (folder, *folder.absolute().parents) if os.path.exists(path))
        free = shutil.disk_usage(existing).free / 1e9
        if free < needed:
            message = f"{folder} has {free:.1f} GB free but needs {needed} GB."
            problems.append(Problem(message, f"Free some space, or select another folder with {variable}."))
    return problems


def check_supported(*, node: bool, java: bool = False) -> None:
    """Raise Trouble on a machine that cannot run the control plane or, if asked for, the node and Java builds.

    Then install the Debian packages that every cluster needs, and apt's package lists.
    """
    java_tools = (toolchains.MAVEN, toolchains.JDK) if java else ()
    problems = system_problems(needs_debian=node)
    _refuse(problems or [*root_problems(), *package_problems(PACKAGES), *download_problems(needed=java_tools)])
    debian.install(PACKAGES)
    if system() == "debian" and not run(["apt-get", "indextargets"]).strip():
        run(["apt-get", "update"], timeout=300)  # container images lack the lists, which name the mirror


def check_disk(*, building: bool) -> None:
    """Raise Trouble if the cache or the state folder lacks space."""
    _refuse(disk_problems(building=building))


def _refuse(problems: Sequence[Problem]) -> None:
    if problems:
        raise Trouble(f"prerequisites are missing:\n{describe(problems)}")
