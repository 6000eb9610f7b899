"""A snapshot and a restore of etcd by the Jobs' programs, over a link that cuts every connection and goes down."""

import hashlib
import subprocess

from common.storage.transfer.storage import PART_BYTES
from tests.support.job_programs import Jobs
from tests.support.relay import relayed_destination

CONNECTION_BYTES = 20_000_000
OWNER = {"owner": "default/db", "owner_uid": "uid-1"}


def assert_snapshot_and_restore_resume(etcd, config, folder, size, outage_seconds):
    """Each of the three transfers has its own outage, at 80%, where starting over would exceed the allowed bytes."""
    etcd.fill(size // 1_000_000, 1_000_000)

    def run(*command, **options):
        with relayed_destination(config) as (relay, relayed):
            relay.connection_limit = CONNECTION_BYTES
            relay.go_down_after(size * 0.8, outage_seconds)
            end = Jobs("etcd_operator", folder, relayed).start(*command, **options)
            result = end(timeout=100 + 10 * outage_seconds)
            print(*command, f"sent {relay.request_bytes} and received {relay.response_bytes} bytes")
            assert (result["exit"], relay.outages) == (0, 1), result
            assert relay.cuts >= size // CONNECTION_BYTES
            return result, relay

    result, upload = run("snapshot", endpoint=etcd.url, **OWNER)
    key, _, _, stored, _, sha256 = result["taken"]
    # A connection completes two parts, and is cut in the third. The outage repeats those that are in flight.
    assert size <= stored <= upload.request_bytes <= stored * CONNECTION_BYTES / (2 * PART_BYTES) + 2 * PART_BYTES

    result, verification = run("restore", "choose")
    assert result["chosen"]["key"] == key
    volume = folder / "volume"
    volume.mkdir()
    member = {"folder": volume, "id": "1", "pod": "db-0", "pending": "1 db-0"}
    _, download = run("restore", "fetch", prefix=None, key=key, size=stored, sha256=sha256, **member)
    for relay in (verification, download):
        # The outage discards what the relay has buffered of one connection.
        assert stored <= relay.response_bytes <= stored * 1.01 + CONNECTION_BYTES

    fetched = volume / "restore-1/snapshot.db"
    with fetched.open("rb") as file:
        assert hashlib.file_digest(file, "sha256").hexdigest() == sha256
    restore = [etcd.etcdutl, "snapshot", "restore", fetched, f"--data-dir={volume}/data"]
    subprocess.run(restore, check=True, capture_output=True)
