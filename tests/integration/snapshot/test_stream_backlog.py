"""The streamer reads a backlog only if that is cheap for etcd, and handles messages up to etcd's request limit."""

from __future__ import annotations

import os
import signal
import time
import urllib.request

import pytest
from aetcd import rpc

from tests.integration.snapshot.streaming import Rig, rig
from tests.support.s3_fixtures import versitygw_only
from tests.support.versions import ETCD

__all__ = ["rig"]
pytestmark = versitygw_only


def put_many(rig: Rig, count: int, value_bytes: int) -> None:
    for _ in range(count // 100):
        values = {b"%d" % number: os.urandom(value_bytes) for number in range(100)}
        puts = {key: rig.kv.Put.future(rpc.PutRequest(key=key, value=value)) for key, value in values.items()}
        rig.history |= {put.result().header.revision: [(key, values[key])] for key, put in puts.items()}
    rig.revision = max(rig.history)


@pytest.mark.parametrize("cause", ["stopped", "frozen", "S3 down"])
def test_a_large_backlog_is_replaced_by_a_snapshot_and_reported_as_a_gap(rig: Rig, cause: str) -> None:
    rig.start_etcd()
    relay, url = rig.relay(rig.s3.url)
    streamer = rig.streamer(s3_endpoint=url)
    streamer.wait_until_recoverable(1)
    first = streamer.wait_until_recoverable(rig.fill(3)).timeline
    process = streamer._process
    interrupt, resume = {
        "stopped": (streamer.stop, streamer.start),
        "frozen": (lambda: process.send_signal(signal.SIGSTOP), lambda: process.send_signal(signal.SIGCONT)),
        "S3 down": (relay.disconnect, relay.reconnect),
    }[cause]
    interrupt()
    put_many(rig, 4000, 15_000)
    time.sleep(3)  # longer than a watch may be late
    resume()
    after = rig.revision
    report = streamer.wait_until_recoverable(after)
    assert report.last_gap is not None
    assert f"to {after} were not streamed" in report.last_gap.message
    assert [(window.timeline, window.first_revision) for window in report.windows] == [
        (first, 1),
        (report.timeline, after),
    ]
    streamer.wait_until_recoverable(rig.fill(3))
    rig.assert_stored(report.timeline, after)


def test_the_streamers_snapshot_does_not_request_the_kv_hash_which_blocks_writes(rig: Rig) -> None:
    rig.start_etcd()
    rig.streamer().wait_until_recoverable(rig.fill(3))
    with urllib.request.urlopen(f"{rig.etcd.url}/metrics", timeout=30) as response:
        assert "etcd_mvcc_hash_rev_duration_seconds_count 0" in response.read().decode().splitlines()


def test_a_backlog_of_several_passes_is_read_if_it_is_small(rig: Rig) -> None:
    rig.start_etcd()
    streamer = rig.streamer()
    timeline = streamer.wait_until_recoverable(1).timeline
    streamer.stop()
    put_many(rig, 2500, 100)
    rig.write((b"large", os.urandom(1_000_000)))
    streamer.start()
    assert streamer.wait_until_recoverable(rig.revision).last_gap is None
    rig.assert_stored(timeline, 1)


def test_a_message_above_64_mib_is_stored_under_the_memory_limit_for_a_100_mib_request_limit(rig: Rig, monkeypatch):
    rig.start_etcd(ETCD, f"--max-request-bytes={100 << 20}")
    monkeypatch.setenv("TRIAD_MEMORY_LIMIT_BYTES", str(1308 << 20))
    streamer = rig.streamer()
    timeline = streamer.wait_until_recoverable(1).timeline
    streamer.stop()
    rig.fill(66, bytes(1 << 20))  # etcd sends them in one message
    streamer.start()
    streamer.wait_until_recoverable(rig.revision)
    rig.assert_stored(timeline, 1)


def test_a_value_too_large_for_the_memory_limit_is_replaced_by_a_snapshot_and_reported(rig: Rig, monkeypatch):
    rig.start_etcd(ETCD, f"--max-request-bytes={100 << 20}")
    monkeypatch.setenv("TRIAD_MEMORY_LIMIT_BYTES", str(128 << 20))
    streamer = rig.streamer()
    streamer.wait_until_recoverable(1)
    large = rig.write((b"large", bytes(5 << 20)))
    gap = streamer.wait_until_recoverable(large).last_gap
    assert gap is not None
    assert "too large for the streamer's memory limit" in gap.message
    report = streamer.wait_until_recoverable(rig.fill(3))
    assert report.timeline.startswith("2-")
    rig.assert_stored(report.timeline, large)
