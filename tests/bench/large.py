"""The backup and the recovery of a large database, against the same steps of an empty one plus a bare transfer."""

import base64
import json
import os
import shutil
import subprocess
import urllib.request
from pathlib import Path

from deploy.local.tools import tool
from tests.bench import blocks
from tests.bench.managed import APPLICATIONS as SMALL
from tests.bench.managed import SEARCH_NODES
from tests.bench.timing import remote, timed
from tests.e2e.recreation.programs import NAME

VOLUME = {"size": "8Gi"}
LARGE_NODES = {"heap": "1g", "resources": {"limits": {"memory": "2Gi"}, "requests": {"cpu": "50m"}}, "storage": VOLUME}
VALUE_BYTES = 4000
VALUES_PER_WRITE = 250
"""One megabyte."""
BLOCK_MB = 20
APPLICATIONS = {
    "postgres": SMALL["postgres"].with_spec(storage=VOLUME),
    "elasticsearch": SMALL["elasticsearch"].with_spec(nodeSets=[SEARCH_NODES | LARGE_NODES]),
    "prometheus": SMALL["prometheus"].with_spec(
        storage={"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": VOLUME["size"]}}}}},
        additionalArgs=[
            {"name": "storage.tsdb.max-block-duration", "value": "2h"},
            {"name": "no-storage.tsdb.allow-overlapping-compaction"},
        ],
    ),
}


def measure(fill, megabytes, managed):
    creation = managed.create()
    fill(managed, megabytes)
    os.sync()
    job = timed(managed.run_empty_job)
    backup = managed.timed("backup", lambda: managed.triad("backup", NAME))
    local = managed.folder / "backup"
    download = timed(lambda: _copy(remote(managed.bucket, ""), local))
    stored = sum(path.stat().st_size for path in local.rglob("*") if path.is_file())
    if stored < 0.9 * megabytes * 10**6:
        raise RuntimeError(f"The backup has only {stored} bytes")
    recovery = managed.recover()
    upload = timed(lambda: _copy(local, remote(managed.bucket, "manual")))
    return {
        "stored_mb": stored // 10**6,
        "backup_s": backup,
        "upload_s": job + upload,
        "recovery_s": recovery,
        "download_s": creation + download,
    }


def _copy(source, destination):
    subprocess.run([tool("rclone"), "--config=", "--quiet", "copy", source, destination], check=True)
    os.sync()


def _values():
    return (os.urandom(VALUE_BYTES) for _ in range(VALUES_PER_WRITE))


def _fill_elasticsearch(managed, megabytes):
    client = managed.program.client()
    mappings = {"properties": {"value": {"type": "binary"}}}
    # The local image's S3 plugin holds each file in memory.
    settings = {"number_of_replicas": 0, "merge.policy.max_merged_segment": "32mb", "refresh_interval": "1s"}
    client.ask("PUT", "/large", {"settings": settings, "mappings": mappings})
    headers = {"content-type": "application/x-ndjson", **client.headers}
    for _ in range(megabytes):
        lines = b"".join(b'{"index":{}}\n{"value":"%s"}\n' % base64.b64encode(value) for value in _values())
        request = urllib.request.Request(f"{client.url}/large/_bulk?filter_path=errors", lines, headers)
        with urllib.request.urlopen(request, timeout=120, context=client.trusted) as response:
            if json.load(response)["errors"]:
                raise RuntimeError("Elasticsearch has rejected a document")
    client.ask("POST", "/large/_flush", timeout=300)


def _fill_prometheus(managed, megabytes):
    (claim,) = managed.claims()
    volume = managed.cluster.get("v1", "PersistentVolume", None, claim["spec"]["volumeName"])
    (log,) = Path(volume["spec"]["local"]["path"]).rglob("wal")
    template = blocks.random_block(managed.folder, BLOCK_MB)
    for number in range(megabytes // BLOCK_MB):
        block = blocks.clone(template, log.parent, number + 1, shutil.copy)
        for path in (block, *block.rglob("*")):
            shutil.chown(path, log.stat().st_uid, log.stat().st_gid)
    managed.replace_pods(managed.pods())
    managed.await_rest()


def _fill_postgres(managed, megabytes):
    with managed.program.connected() as session:
        session.execute("CREATE TABLE large (value bytea)")
        for _ in range(megabytes):
            with session.cursor().copy("COPY large FROM STDIN (FORMAT binary)") as copy:
                for value in _values():
                    copy.write_row([value])
        session.execute("VACUUM ANALYZE large")  # or else autovacuum writes more WAL than a snapshot can take
        session.execute("CHECKPOINT")
    managed.await_rest()


FILLS = {"elasticsearch": _fill_elasticsearch, "prometheus": _fill_prometheus, "postgres": _fill_postgres}
