"""Real etcd and S3 servers as loopback processes. They need no cluster and stop with the test."""

from __future__ import annotations

import os
import signal
import socket
import subprocess
from pathlib import Path

import grpc
from aetcd import rpc

from deploy.install.waiting import State, eventually
from deploy.local import packaged
from deploy.local.builds import BUILDS, build_all
from deploy.local.releases import OLD_ETCD
from tests.support.ports import free_port
from tests.support.versions import ETCD, PACKAGED_ETCD

ACCESS = "loopback"
SECRET = "loopback-secret"
READY_TIMEOUT_SECONDS = 30


def program(module: str, name: str) -> Path:
    """Return the path of one of the local cluster's programs, and build it if it is not cached."""
    if module == f"etcd-{OLD_ETCD.version}":
        return OLD_ETCD.fetch() / ("etcd" if name == "server" else "etcdctl")  # 3.4 has no etcdutl
    if module == PACKAGED_ETCD:
        return packaged.ETCD.fetch() / name
    build_all([BUILDS[module]])
    return BUILDS[module].output / name


class Process:
    """A server process with its own port."""

    def __init__(
        self,
        words: list[str],
        port: int,
        log: Path,
        environment: dict[str, str] | None = None,
        address: str = "127.0.0.1",
    ) -> None:
        self.port = port
        self._address = address
        self._words = words
        self._log = log
        self._environment = {**os.environ, **(environment or {})}
        self._process: subprocess.Popen[bytes] | None = None

    def start(self, *flags: str) -> None:
        """Start the server with additional flags, and wait until it listens."""
        with self._log.open("ab") as log:
            self._process = subprocess.Popen(
                [*self._words, *flags], stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=self._environment
            )
        eventually(self._listens, READY_TIMEOUT_SECONDS, f"{self._words[0]} listening (see {self._log})")

    def _listens(self) -> State:
        with socket.socket() as probe:
            listens = probe.connect_ex((self._address, self.port)) == 0
        return State(listens, "listens" if listens else "not listening")

    def stop(self, how: signal.Signals = signal.SIGKILL) -> None:
        """Stop the server. The default signal simulates a machine failure."""
        if self._process is not None:
            self._process.send_signal(signal.SIGCONT)
            self._process.send_signal(how)
            self._process.wait(20)
            self._process = None


class Etcd(Process):
    """A single-member etcd cluster."""

    def __init__(self, folder: Path, module: str = ETCD) -> None:
        port = free_port()
        peer = free_port()
        self.url = f"http://127.0.0.1:{port}"
        self.folder = folder
        self._etcdctl = program(module, "etcdctl")
        self.etcdutl = program(module, "etcdutl")
        own = f"http://127.0.0.1:{peer}"
        words = [
            str(program(module, "server")), f"--data-dir={folder / 'data'}", f"--listen-client-urls={self.url}",
            f"--advertise-client-urls={self.url}", f"--listen-peer-urls={own}", f"--initial-advertise-peer-urls={own}",
            f"--initial-cluster=default={own}", f"--initial-cluster-token={folder}", "--unsafe-no-fsync",
            f"--quota-backend-bytes={8 << 30}",
        ]  # fmt: skip
        super().__init__(words, port, folder / "etcd.log")

    def ctl(self, *words: str) -> str:
        """Run etcdctl and return its output."""
        command = [str(self._etcdctl), f"--endpoints={self.url}", *words]
        return subprocess.run(command, check=True, capture_output=True, timeout=60).stdout.decode()

    def fill(self, keys: int, value_bytes: int = 100_000) -> None:
        """Write keys with incompressible values."""
        with grpc.insecure_channel(self.url.removeprefix("http://")) as channel:
            stub = rpc.KVStub(channel)
            for number in range(keys):
                stub.Put(rpc.PutRequest(key=f"key-{number}".encode(), value=os.urandom(value_bytes)), timeout=30)


class S3(Process):
    """A versitygw server with one bucket, backed by a directory."""

    bucket = "snaps"

    def __init__(self, folder: Path) -> None:
        self.root = folder / "s3"
        (self.root / self.bucket).mkdir(parents=True)
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        words = [
            str(program("versitygw", "versitygw")),
            "--port",
            f"127.0.0.1:{port}",
            "--quiet",
            "posix",
            str(self.root),
        ]
        super().__init__(words, port, folder / "s3.log", {"ROOT_ACCESS_KEY": ACCESS, "ROOT_SECRET_KEY": SECRET})
        self.keys = folder / "keys"
        self.keys.mkdir()
        (self.keys / "access-key").write_text(ACCESS)
        (self.keys / "secret-key").write_text(SECRET + "\n")

    def may_only_read(self) -> None:
        """Make the server read-only from its next start."""
        self._environment["VGW_READ_ONLY"] = "true"

    def files(self) -> list[str]:
        """Return the keys of the bucket's objects."""
        root = self.root / self.bucket
        found = (p for p in root.rglob("*") if p.is_file())
        return sorted(p.relative_to(root).as_posix() for p in found if ".sgwtmp" not in p.parts)

    def half_uploads(self) -> list[str]:
        """Return the parts of incomplete multipart uploads."""
        parts = self.root / self.bucket / ".sgwtmp" / "multipart"
        return sorted(p.as_posix() for p in parts.rglob("*") if p.is_file()) if parts.exists() else []

    def path(self, key: str) -> Path:
        """Return the file that stores an object."""
        return self.root / self.bucket / key

    def read(self, key: str) -> bytes:
        """Return an object."""
        return self.path(key).read_bytes()

    def write(self, key: str, body: bytes) -> None:
        """Create or replace an object."""
        self.path(key).write_bytes(body)

    def delete(self, key: str) -> None:
        """Delete an object."""
        self.path(key).unlink()
