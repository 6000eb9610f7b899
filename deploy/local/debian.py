"""Install Debian packages for the node, or unpack them into an image."""

from __future__ import annotations

import shutil
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

from .progress import say
from .shell import Trouble, run

# The packages that the node needs, keyed by a program that shows whether each is installed.
NODE_PACKAGES = {
    "containerd": "containerd",
    "ctr": "containerd",
    "runc": "runc",
    "/usr/lib/cni/bridge": "containernetworking-plugins",
    "iptables": "iptables",
    "conntrack": "conntrack",
    "socat": "socat",  # kubectl port-forward
    "busybox": "busybox-static",
}
QUIET = {"DEBIAN_FRONTEND": "noninteractive"}
# Parallel test workers install the same packages, and apt would fail at once while another process has its lock.
WAIT_FOR_LOCK = ("-o", "DPkg::Lock::Timeout=600")
# Dependencies of maintainer scripts, which never run in an image.
NOT_IN_IMAGES = {"dpkg", "debconf", "perl-base", "tar", "ca-certificates-java", "fonts-dejavu-core", "util-linux-extra"}
# `dpkg-deb --extract` would replace symlinks such as /bin -> /usr/bin with directories.
EXTRACT = 'dpkg-deb --fsys-tarfile "$1" | tar --extract --keep-directory-symlink --directory "$2"'
DEBIAN_KEYS = "/usr/share/keyrings/debian-archive-keyring.gpg"
NOT_FOR_IMAGES = ("usr/share/doc", "usr/share/man", "usr/share/info", "usr/share/locale", "usr/share/lintian")


def install(packages: Mapping[str, str]) -> None:
    """Install each package whose program (the key) is missing."""
    missing = sorted({package for program, package in packages.items() if not shutil.which(program)})
    if not missing:
        return
    say(f"installing Debian packages: {', '.join(missing)}")
    _apt(["apt-get", *WAIT_FOR_LOCK, "install", "-y", "--no-install-recommends", *missing])


def installed_program(name: str) -> Path:
    """Return the path of an installed program."""
    found = shutil.which(name)
    if not found:
        raise Trouble(f"{name} is not installed (Debian package {NODE_PACKAGES.get(name, name)})")
    return Path(found).resolve()


def package_version(name: str) -> str:
    """Return the version of a package on this machine."""
    return run(["dpkg-query", "--show", "--showformat=${Version}", name])


def busybox_commands() -> list[str]:
    """Return the busybox applets, excluding busybox itself."""
    return [name for name in run(["busybox", "--list"]).split() if name != "busybox"]


def unpack(packages: Iterable[str], folder: Path, release: str = "") -> Path:
    """Unpack the packages and all their dependencies into a root directory.

    apt resolves them against an empty system, so the result does not depend on what is installed here. No maintainer
    script runs. `release` defaults to this machine's Debian release.
    """
    archives = folder / "archives"
    root = folder / "root"
    (archives / "partial").mkdir(parents=True)
    for name in ("bin", "sbin", "lib", "lib64"):
        (root / "usr" / name).mkdir(parents=True)
        (root / name).symlink_to(
            f"usr/{name}"
        )  # merged /usr, as on an installed system; packages still use the old paths
    status = folder / "status"
    status.touch()
    options = [f"Dir::State::status={status}", f"Dir::Cache::archives={archives}", "APT::Install-Recommends=false"]
    options += _of_release(release, folder) if release else []
    command = ["apt-get", *(word for option in options for word in ("-o", option))]
    _apt([*command, "-y", "--download-only", "install", *packages], [*command, "update"])
    for archive in sorted(archives.glob("*.deb")):
        if archive.name.split("_", 1)[0] not in NOT_IN_IMAGES:
            run(["bash", "-o", "pipefail", "-c", EXTRACT, "bash", archive, root])
    for name in NOT_FOR_IMAGES:
        shutil.rmtree(root / name, ignore_errors=True)
    return root


def _of_release(name: str, folder: Path) -> list[str]:
    """Return apt options for another Debian release, with the same mirror and separate package lists."""
    columns = "$(CODENAME) $(REPO_URI)"
    known = run(
        ["apt-get", "indextargets", "--format", columns, "Identifier: Packages", "Component: main"]
    ).splitlines()
    own = [line.split() for line in known if "-" not in line.split()[0]]  # not bookworm-security and the like
    if not own or own[0][0] == name:
        return []
    sources = folder / "sources.list"
    lists = folder / "lists"
    sources.write_text(f"deb [signed-by={DEBIAN_KEYS}] {own[0][1]} {name} main\n")
    (lists / "partial").mkdir(parents=True)
    caches = ["Dir::Cache::pkgcache=", "Dir::Cache::srcpkgcache="]
    return [f"Dir::Etc::sourcelist={sources}", "Dir::Etc::sourceparts=/dev/null", f"Dir::State::lists={lists}", *caches]


def _apt(command: list[str], update: Sequence[str] = ("apt-get", "update")) -> None:
    """Run apt. If the package lists are missing or outdated, update them and retry."""
    try:
        run(command, env=QUIET, timeout=900)
    except Trouble:
        run(update, env=QUIET, timeout=300)
        run(command, env=QUIET, timeout=900)
