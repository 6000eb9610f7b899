"""When a stalled snapshot gives way to the member's quota."""

import pytest
from msgspec.structs import replace

from common.storage.failure import Failure
from etcd_operator.backup.jobs.guard import CHECK_SECONDS, QuotaGuard
from etcd_operator.backup.objects import history_options
from tests.support.etcd.observations import cluster


class Transfer:
    def __init__(self, quota):
        self.now = 0.0
        self.size = None
        self.source = (b"chunk" for _ in range(3))
        self.guard = QuotaGuard(lambda: self.size, quota, lambda: self.now)
        self.chunks = self.guard.watch(self.source)
        next(self.chunks)

    def stall(self, size, seconds=CHECK_SECONDS):
        self.size = size
        self.now += seconds
        self.guard.check()


@pytest.mark.parametrize(("quota", "limit"), [(1000, 600), (100, 220)])
def test_a_stall_may_use_half_of_the_room(quota, limit):
    transfer = Transfer(quota)
    for size in (None, 200, limit):
        transfer.stall(size)
    with pytest.raises(Failure, match="protect the quota"):
        transfer.stall(limit + 1)
    assert list(transfer.source) == []


def test_a_stream_that_flows_or_has_ended_is_not_stopped():
    transfer = Transfer(1000)
    transfer.stall(200)
    for _ in transfer.chunks:
        transfer.stall(999, CHECK_SECONDS - 1)
    transfer.stall(999)
    assert transfer.now == 4 * CHECK_SECONDS - 2


@pytest.mark.parametrize(("derived", "passed"), [(0, None), (100 << 20, 100 << 20)])
def test_jobs_are_told_a_quota_that_is_not_the_default(derived, passed):
    observed = cluster("abc")
    observed = replace(observed, record=replace(observed.record, default_quota=derived))
    assert history_options(observed)["quota-bytes"] == passed
