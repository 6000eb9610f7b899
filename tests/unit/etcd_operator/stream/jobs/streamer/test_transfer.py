"""When the streamer reads in batches."""

from etcd_operator.stream.jobs.streamer.transfer import WriteRate


def test_only_a_sustained_high_rate_is_read_in_batches() -> None:
    rate = WriteRate(0, 0.0)
    revision = 0
    busy = []
    for quarter, writes in enumerate([500, 500, 10, 500, 500, 500, 500, 500, 10], 1):
        revision += writes
        busy.append(rate.is_busy(revision, quarter / 4))
    assert busy == [False] * 6 + [True, True, False]
