"""Debian's packages: installed on this machine when the node needs them, or unpacked into an image."""

from __future__ import annotations

import shutil
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

from .progress import say
from .shell import Trouble, run

# What the node needs, by the program that shows whether it is there.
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
# Dependencies of maintainer scripts, which never run in an image.
NOT_IN_IMAGES = {"dpkg", "debconf", "perl-base", "tar", "ca-certificates-java", "fonts-dejavu-core", "util-linux-extra"}
# Not `dpkg-deb --extract`: it puts folders in the place of the links from /bin to /usr/bin.
EXTRACT = 'dpkg-deb --fsys-tarfile "$1" | tar --extract --keep-directory-symlink --directory "$2"'
DEBIAN_KEYS = "/usr/share/keyrings/debian-archive-keyring.gpg"
NOT_FOR_IMAGES = ("usr/share/doc", "usr/share/man", "usr/share/info", "usr/share/locale", "usr/share/lintian")


def install(packages: Mapping[str, str]) -> None:
    """Install each package whose program, the key, is absent."""
    missing = sorted({package for program, package in packages.items() if not shutil.which(program)})
    if not missing:
        return
    say(f"installing Debian packages: {', '.join(missing)}")
    _apt(["apt-get", "install", "-y", "--no-install-recommends", *missing])


def installed_program(name: str) -> Path:
    """Where it is on this machine."""
    found = shutil.which(name)
    if not found:
        raise Trouble(f"{name} is not installed (Debian package {NODE_PACKAGES.get(name, name)})")
    return Path(found).resolve()


def package_version(name: str) -> str:
    """Of a package of this machine."""
    return run(["dpkg-query", "--show", "--showformat=${Version}", name])


def busybox_commands() -> list[str]:
    """All that it can do, itself left out."""
    return [name for name in run(["busybox", "--list"]).split() if name != "busybox"]


def unpack(packages: Iterable[str], folder: Path, release: str = "") -> Path:
    """Make a root folder with the packages and all that they need, whatever this machine itself has installed.

    apt is asked to install them on an empty system, so the answer is the whole closure; no maintainer script runs.
    They are of the machine's own release of Debian, unless another is named.
    """
    archives, root = folder / "archives", folder / "root"
    (archives / "partial").mkdir(parents=True)
    for name in ("bin", "sbin", "lib", "lib64"):
        (root / "usr" / name).mkdir(parents=True)
        (root / name).symlink_to(f"usr/{name}")  # as installed systems have it; packages still name the old places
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
    """apt's options for another release than the machine's: from the same place, with package lists of its own."""
    wanted = "$(CODENAME) $(REPO_URI)"
    known = run(["apt-get", "indextargets", "--format", wanted, "Identifier: Packages", "Component: main"]).splitlines()
    own = [line.split() for line in known if "-" not in line.split()[0]]  # not bookworm-security and the like
    if not own or own[0][0] == name:
        return []
    sources, lists = folder / "sources.list", folder / "lists"
    sources.write_text(f"deb [signed-by={DEBIAN_KEYS}] {own[0][1]} {name} main\n")
    (lists / "partial").mkdir(parents=True)
    caches = ["Dir::Cache::pkgcache=", "Dir::Cache::srcpkgcache="]
    return [f"Dir::Etc::sourcelist={sources}", "Dir::Etc::sourceparts=/dev/null", f"Dir::State::lists={lists}", *caches]


def _apt(command: list[str], update: Sequence[str] = ("apt-get", "update")) -> None:
    """With package lists as they are; when there are none, or they are too old to be served, with new ones."""
    try:
        run(command, env=QUIET, timeout=900)
    except Trouble:
        run(update, env=QUIET, timeout=300)
        run(command, env=QUIET, timeout=900)
