"""The lag in the status of a standby."""

import msgspec
import pytest

from etcd_operator.analyze import analyze
from etcd_operator.standby.observation import FollowerReport
from etcd_operator.standby.promotion import promotion_point
from tests.unit.etcd_operator.standby.test_promotion import PROMOTE, report, standby


@pytest.mark.parametrize(("lag", "shown"), [(0.2, 0), (7.9, 0), (17, 16)])
def test_status_does_not_change_between_the_polls_of_idle_members(lag, shown):
    plan = analyze(standby(*[report(9, lag_seconds=lag, poll_seconds=8)] * 3))
    assert plan.status["standby"]["lagSeconds"] == shown
    assert plan.metrics["etcd_standby_lag_seconds"] == int(lag)


@pytest.mark.parametrize("fresh", [False, True])
def test_followers_of_the_previous_release_show_their_lag_and_are_promoted_only_if_fresh(fresh):
    fields = msgspec.to_builtins(report(9, lag_seconds=2.5, fresh=fresh))
    del fields["pollSeconds"]
    reports = [msgspec.convert(fields, FollowerReport)] * 3
    assert analyze(standby(*reports)).status["standby"]["lagSeconds"] == 2
    assert (promotion_point(standby(*reports, standby=PROMOTE)) is not None) == fresh
