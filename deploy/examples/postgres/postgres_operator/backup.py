"""Takes and loads a physical backup. Both run in Jobs."""

import subprocess
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryFile

from common.sdk import Connection, Failure
from postgres_operator.client import conninfo

CHUNK_BYTES = 1 << 20


def take(service: Connection) -> Iterator[bytes]:
    """Yield a tar archive with the WAL that it needs. It uses no replication slot, which could fill the disk."""
    options = ["--pgdata=-", "--format=tar", "--wal-method=fetch", "--checkpoint=fast", "--no-manifest"]
    command = ["pg_basebackup", f"--dbname={conninfo(service)}", *options]
    with TemporaryFile("w+") as errors:
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=errors) as process:
            while process.stdout and (chunk := process.stdout.read(CHUNK_BYTES)):
                yield chunk
        if process.returncode:
            errors.seek(0)
            raise Failure("BackupFailed", errors.read().strip())


def load(chunks: Iterator[bytes], directory: Path) -> None:
    """Unpack the archive. One that was taken from a replica must start as a primary too."""
    with subprocess.Popen(["tar", "-x", "-f", "-", "-C", directory], stdin=subprocess.PIPE) as process:
        assert process.stdin is not None
        process.stdin.writelines(chunks)
    if process.returncode:
        raise Failure("UnpackFailed", "tar could not unpack the snapshot; check the size of the volume")
    (directory / "standby.signal").unlink(missing_ok=True)
