"""Configure and start a host's containerd, and load images into it."""

from __future__ import annotations

import json
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path

from .images.mirror import MIRROR, mirrored
from .images.oci import Image, write_archive
from .images.programs import PAUSE
from .processes import log_tail, running, start
from .progress import say
from .settings import Host, Instance
from .shell import Trouble, run, succeeds

TIMEOUT_SECONDS = 120.0  # allows for a busy machine
CNI_PLUGINS = "/usr/lib/cni"  # Debian's location


def start_containerd(host: Host) -> None:
    """Start a private containerd with its own directories. A system-wide containerd is not affected."""
    folder = _folder(host)
    (folder / "cni").mkdir(parents=True, exist_ok=True)
    (folder / "config.toml").write_text(_config(host))
    (folder / "cni" / "10-bridge.conflist").write_text(json.dumps(_network(host), indent=2))
    start(host, "containerd", ["containerd", "--config", folder / "config.toml"])
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not succeeds([*_ctr(host), "version"]):
        if time.monotonic() > deadline:
            raise Trouble(f"containerd is not responding. Its log ends with:\n{log_tail(host, 'containerd')}")
        time.sleep(0.1)


def import_images(host: Host, images: Iterable[Image]) -> list[str]:
    """Import the images that are missing or outdated, and return their references."""
    present = _present(host)
    if host.cluster.production:
        images = [replace(one, references=(*one.references, *map(mirrored, one.references))) for one in images]
    missing = [image for image in images if any(present.get(name) != image.digest for name in image.references)]
    if missing:
        _import(host, missing)
    names = [name for image in missing for name in image.references if not name.startswith(MIRROR)]
    for name in names:
        say(f"image {name}" if isinstance(host, Instance) else f"{host.name}: image {name}")
    return names


def deliver_images(host: Host, images: Sequence[Image]) -> None:
    """Import the images now, or keep them for `import_pending` if the host is powered off."""
    if running(host, "containerd"):
        import_images(host, images)
        return
    pending = _folder(host) / "pending"
    pending.mkdir(parents=True, exist_ok=True)
    partial = pending / "partial"
    with partial.open("wb") as archive:
        write_archive(images, archive)
    partial.rename(pending / f"{time.time_ns()}.tar")


def import_pending(host: Host) -> None:
    """Import the images that were delivered while the host was powered off, oldest first."""
    for archive in sorted((_folder(host) / "pending").glob("*.tar")):
        run([*_ctr(host), "images", "import", "--digests=false", archive])
        archive.unlink()


def clear_runtime_state(host: Host) -> None:
    """Delete what a real node keeps in /run and loses with its power."""
    shutil.rmtree(_folder(host) / "state", ignore_errors=True)


def _import(host: Host, images: list[Image]) -> None:
    """Stream the archive through a pipe, so that the layers are not written to disk twice."""
    command = [*_ctr(host), "images", "import", "--digests=false", "-"]
    with tempfile.TemporaryFile() as output:
        importing = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, stderr=output)
        assert importing.stdin
        try:
            with importing.stdin as pipe:
                write_archive(images, pipe)
        except BrokenPipeError:
            pass  # ctr exited early, and its output has the reason
        if importing.wait():
            output.seek(0)
            raise Trouble(f"importing images failed:\n{output.read().decode(errors='replace')[-2000:]}")


def _present(host: Host) -> dict[str, str]:
    """Return the digest of each imported image by reference."""
    lines = run([*_ctr(host), "images", "list"]).splitlines()[1:]
    return {fields[0]: fields[2] for line in lines if len(fields := line.split()) > 2}


def _ctr(host: Host) -> list[str]:
    return ["ctr", "--address", str(socket(host)), "--namespace", "k8s.io"]


def socket(host: Host) -> Path:
    """Return the socket that kubelet and ctr connect to."""
    return _folder(host) / "containerd.sock"


def registry_hosts(host: Host) -> Path:
    """The folder of `<registry>/ca.crt` and `hosts.toml` files, which containerd reads at each pull."""
    return _folder(host) / "certs.d"


def _folder(host: Host) -> Path:
    return host.folder / "containerd"


def _config(host: Host) -> str:
    folder = _folder(host)
    unused = ["aufs", "btrfs", "devmapper", "zfs"]
    disabled = json.dumps([f"io.containerd.snapshotter.v1.{name}" for name in unused])
    return f"""\
version = 2
root = "{folder}/root"
state = "{folder}/state"
disabled_plugins = {disabled}

[grpc]
address = "{socket(host)}"

[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{PAUSE}"
# Without CAP_SYS_RESOURCE nothing may protect itself from the out-of-memory killer, and runc fails when told to.
restrict_oom_score_adj = true

[plugins."io.containerd.grpc.v1.cri".containerd]
default_runtime_name = "runc"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
SystemdCgroup = false

[plugins."io.containerd.grpc.v1.cri".registry]
config_path = "{registry_hosts(host)}"

[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "{CNI_PLUGINS}"
conf_dir = "{folder}/cni"
"""


def _network(host: Host) -> dict[str, object]:
    """Return the CNI configuration: one bridge, with addresses from the host's pod network."""
    addresses = {
        "type": "host-local",
        "ranges": [[{"subnet": str(host.pods)}]],
        "routes": [{"dst": "0.0.0.0/0"}],
        "dataDir": str(_folder(host) / "addresses"),
    }
    # Pods on different workers must see each other's real addresses: etcd checks them against peer certificates.
    masquerade = isinstance(host, Instance)
    bridge = {"type": "bridge", "bridge": "kbr0", "isGateway": True, "ipMasq": masquerade, "hairpinMode": True}
    ports = {"type": "portmap", "capabilities": {"portMappings": True}}
    return {"cniVersion": "0.4.0", "name": "pods", "plugins": [{**bridge, "ipam": addresses}, ports]}
