"""The snapshot Job releases the volume if the server is down."""

from functools import partial

import pytest

from common.storage.backends.volume import Volume
from common.storage.failure import Failure, Unavailable
from common.storage.transfer import retry
from prom_operator.backup.jobs import backup
from tests.support.prom.snapshots import FORMATS, write_block

ATTEMPT_SECONDS = 20
OUTAGE_SECONDS = 200


@pytest.fixture
def outage(monkeypatch):
    """Fail uploads before they read a chunk, on a simulated clock. Return the failed attempts."""
    attempts = []
    upload = Volume.upload

    def now():
        return len(attempts) * ATTEMPT_SECONDS

    def attempt(storage, key, *arguments):
        if now() < OUTAGE_SECONDS:
            attempts.append(key)
            raise Unavailable("StorageError", "Busy")
        return upload(storage, key, *arguments)

    monkeypatch.delenv(retry.RETRY_VARIABLE)
    monkeypatch.setattr(retry, "MAX_DELAY_SECONDS", 0.02)
    monkeypatch.setattr(Volume, "upload", lambda *arguments: retry.Retrier().call(partial(attempt, *arguments)))
    monkeypatch.setattr(backup, "HealthGuard", partial(backup.HealthGuard, clock=now))
    return attempts


@pytest.mark.parametrize("format", FORMATS)
def test_a_stalled_upload_releases_the_volume_only_if_the_server_is_down(server, config, outage, format):
    write_block(server.data, 4, 5, size=2 << 20)
    server.is_healthy = lambda: False
    with pytest.raises(Failure, match=backup.VOLUME_RELEASED):
        server.back_up(config, 5, format)
    assert backup.MAX_DOWN_SECONDS < len(outage) * ATTEMPT_SECONDS < OUTAGE_SECONDS

    outage.clear()
    server.is_healthy = lambda: True
    assert server.back_up(config, 6, format).taken


def test_a_stall_before_the_upload_releases_the_volume_too(server, outage, monkeypatch, tmp_path):
    server.is_healthy = lambda: False
    monkeypatch.setattr(backup, "PrometheusClient", lambda url: server)
    monkeypatch.setattr(backup, "shard_owner", lambda bucket, *_: bucket.upload("record", [b"{}"]))
    monkeypatch.setattr(backup, "run_snapshot_job", lambda work, *_: work())
    arguments = ["--bucket=b", "--provider=volume", f"--directory={tmp_path}", f"--data={server.data}"]
    with pytest.raises(Failure, match=backup.VOLUME_RELEASED):
        backup.main([*arguments, "--url=fake", "--owner=a/p", "--owner-uid=u", "--prefix=p", "--label=s"])


def test_volume_is_released_when_the_server_stays_down() -> None:
    now = 0.0
    down_since = 100.0

    def clock() -> float:
        nonlocal now
        now += 1
        return now

    given = 0
    with pytest.raises(Failure) as gave_way:
        for _ in backup.HealthGuard(lambda: now < down_since, clock).watch(iter(lambda: b"x", b"")):
            given += 1
    assert gave_way.value.reason == backup.VOLUME_RELEASED
    assert down_since + backup.MAX_DOWN_SECONDS <= now < down_since + 2 * backup.MAX_DOWN_SECONDS
