"""When the streamer's own snapshots expire."""

import pytest

from common.features.backups.formats.manifest import Manifest, Owner
from common.text import timestamp
from etcd_operator.stream.jobs.format.retention import expired_stream_snapshots


def snapshots(*times: int) -> list[Manifest]:
    return [Manifest(key=str(at), time=timestamp(at), size=1, sha256="", owner=Owner(uid="u")) for at in times]


@pytest.mark.parametrize(
    ("own", "scheduled", "count", "max_age", "expired"),
    [
        ((10,), (20,), 2, None, []),
        ((10,), (20, 30), 2, None, [10]),
        ((21, 22, 23), (20,), 2, None, [21]),
        ((10, 90), (), None, 50, [10]),
        ((10,), (), None, 50, []),
        ((10,), (20,), None, 50, [10]),
    ],
)
def test_expiry(own, scheduled, count, max_age, expired) -> None:
    found = expired_stream_snapshots(snapshots(*own), snapshots(*scheduled), count, max_age, now=100)
    assert found == snapshots(*expired)
