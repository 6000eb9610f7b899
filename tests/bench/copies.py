"""A copy of an Elasticsearch repository between two distant S3 servers, against rclone in the same run."""

from __future__ import annotations

import os
import sys
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

import msgspec

from common.features.backups.workloads.arguments import format_args
from common.storage.backends import open_storage
from deploy.local.tools import tool
from tests.bench.snapshots import Bench
from tests.support.es.repository import FakeRepository
from tests.support.relay import relayed_destination
from tests.support.servers import ACCESS, S3, SECRET
from tests.support.storages import job_options, s3_destination

ROUND_TRIP_SECONDS = 0.03
FILE_BYTES = 32 << 10


def measure(files: int) -> dict[str, float]:
    """Return the figures of a first copy and of a rerun."""
    os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
    with TemporaryDirectory() as name, ExitStack() as stack:
        folder = Path(name)
        servers = [S3(folder / side) for side in ("source", "target")]
        for server in servers:
            stack.callback(server.stop)
            server.start()
        repository = FakeRepository(open_storage(s3_destination(servers[0])), contents=lambda _: os.urandom(FILE_BYTES))
        repository.take(1, [str(number) for number in range(files)])
        links = [stack.enter_context(relayed_destination(s3_destination(one), ROUND_TRIP_SECONDS)) for one in servers]
        source, target = (config for _, config in links)

        bench = Bench(folder, None)
        remotes = (_remote(source, "p"), _remote(target, "rclone"))
        rclone = bench.timed(tool("rclone"), "--config=", "copy", *remotes)
        rclone += bench.timed(tool("rclone"), "--config=", "check", "--download", *remotes)

        options = job_options(source) | {"action": "copy", "scheduled": True, "prefix": "p", "keep": 7}
        options |= {"target": msgspec.json.encode(target).decode(), "target-prefix": "q"}
        command = (sys.executable, "-m", "es_operator", "backups", "--termination-log=", *format_args(options))
        first = bench.timed(*command, measured=True)
        if (copied := len(list(servers[1].path("q").rglob("__*")))) != files:
            raise RuntimeError(f"{copied} of {files} files were copied")

        data = [file for server in servers for file in server.root.rglob("indices/*/*/*")]
        _count_reads(data)
        data[0].read_bytes()
        if _count_reads(data) != 1:
            raise RuntimeError(f"{folder} does not record access times; set TMPDIR")
        rerun = bench.timed(*command, measured=True)
        return {
            "files": files,
            "rclone_s": round(rclone, 1),
            "copy_s": round(first, 1),
            "ratio": round(first / rclone, 2),
            "rerun_s": round(rerun, 1),
            "rerun_reads": _count_reads(data),
            "memory_mb": bench.peak_mb,
        }


def _remote(config, prefix: str) -> str:
    access = f"endpoint='{config.endpoint}',access_key_id={ACCESS},secret_access_key={SECRET}"
    return f":s3,provider=Other,{access},no_check_bucket:{config.bucket}/{prefix}"


def _count_reads(files: list[Path]) -> int:
    """Return how many of the servers' files were read since the last call."""
    count = sum(file.stat().st_atime > 0 for file in files)
    for file in files:
        os.utime(file, ns=(0, file.stat().st_mtime_ns))
    return count
