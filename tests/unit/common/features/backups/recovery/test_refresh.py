"""When a clone is refreshed, and what it reports meanwhile."""

import pytest
from msgspec.structs import replace

from common.control.key import Key
from common.control.plan import Apply, Delete, Plan
from common.features.backups.api import Destination
from common.features.backups.job_settings import JobSettings
from common.features.backups.lineage.model import Ancestry
from common.features.backups.lineage.request import Request
from common.features.backups.recovery.refresh import (
    plan_refresh,
    postpone_refresh,
    refresh_failed,
    refreshing,
    selected_refresh,
)
from common.features.backups.recovery.search import (
    RETRY_SECONDS,
    BackupSearch,
    Location,
    NamedSource,
    NewestBackup,
    SearchDriver,
    SearchJob,
)
from common.kube.objects import ObjectMeta
from common.text import epoch
from common.workload.names import standard_labels
from etcd_operator.api.v1 import InitialRestore
from etcd_operator.restore.observation import restore_from_id

REQUEST = Request(digest="orders", clone="orders", schedule="0 2 * * *")
CLONED = Ancestry(time="2026-06-01T12:00:00Z", request="orders")
DUE = epoch("2026-06-02T02:00:00Z")
FOUND = NewestBackup(time="2026-06-02T01:00:00Z", name="a.db", prefix="default/orders")
LABELS = standard_labels("operator", "snapshot", "kind", "db")
SOURCE = Location("", Destination(bucket="backups"), "default/orders", LABELS, {}, JobSettings(), is_named=True)
DRIVER = SearchDriver(package="operator", reference="db")
REPLACING = refreshing("Replacing")


def search(now, ended=None, result=FOUND, request=REQUEST, **fields):
    jobs = {} if ended is None else {"job": SearchJob(uid="job", ended=ended, result=result)}
    base = BackupSearch(key=Key("kind", "default", "db"), meta=ObjectMeta(name="db"), now=now, request=request)
    fields = {"locations": {"job": SOURCE}, **fields}
    return replace(base, refresh=replace(base, is_refresh=True, jobs=jobs, **fields))


def plan(found, ancestry=CLONED, reports=REPLACING):
    calls = []

    def replace_data(selected):
        calls.append(selected)
        return Plan(conditions=(reports,))

    result = plan_refresh(found, DRIVER, ancestry, replace_data)
    assert calls == list(filter(None, [selected_refresh(found, ancestry)]))
    return result


def summary(result):
    (condition,) = result.conditions
    return condition.status, condition.reason, [type(step.action) for step in result.steps]


def test_without_a_schedule_there_is_no_condition():
    assert plan(BackupSearch()) == Plan()


def test_it_waits_for_the_schedule_in_its_time_zone():
    waiting = plan(search(DUE - 60))
    assert summary(waiting) == ("True", "AsScheduled", [])
    assert waiting.requeue_after == 60
    in_berlin = replace(REQUEST, time_zone="Europe/Berlin")
    assert summary(plan(search(DUE - 60, request=in_berlin))) == ("Unknown", "Refreshing", [Apply])


@pytest.mark.parametrize("ancestry", [None, replace(CLONED, request=""), replace(CLONED, request="another")])
def test_only_data_that_began_as_this_clone_is_replaced(ancestry):
    assert summary(plan(search(DUE + 9, DUE), ancestry)) == ("False", "RequestNotUsed", [Delete])


def test_the_result_of_an_earlier_refresh_is_not_used():
    assert summary(plan(search(DUE + 9, DUE - 1))) == ("Unknown", "Refreshing", [Delete])


def test_the_selection_stays_however_long_the_replacement_takes():
    assert plan(search(DUE + 3 * 86400, DUE)) == Plan(conditions=(REPLACING,))


def test_a_failure_is_retried_with_a_new_search_and_reported_until_a_success():
    failure = refresh_failed("Damaged")
    assert summary(plan(search(DUE + 9, DUE), reports=failure)) == ("False", "RefreshFailed", [])
    assert summary(plan(search(DUE + RETRY_SECONDS, DUE), reports=failure)) == ("False", "RefreshFailed", [Delete])
    assert summary(plan(search(DUE + 400, reported=failure))) == ("False", "RefreshFailed", [Apply])
    done = replace(CLONED, time="2026-06-02T02:10:00Z")
    assert summary(plan(search(DUE + 700, DUE + 410, reported=failure), done)) == ("True", "AsScheduled", [Delete])


def test_a_source_without_backups_replaces_nothing():
    assert summary(plan(search(DUE + 9, DUE, NewestBackup()))) == ("False", "RefreshFailed", [])


@pytest.mark.parametrize("now", [DUE - 3600, DUE])
def test_a_withdrawal_is_reported_at_once(now):
    result = plan(search(now, locations={}, named=NamedSource(problem="It does not share")))
    assert summary(result) == ("False", "RefreshFailed", [])
    assert "It does not share" in result.conditions[0].message


def test_a_pause_takes_no_step_and_outdates_the_selection():
    postponed = postpone_refresh(plan(search(DUE)), "the end of the pause")
    assert summary(postponed) == ("Unknown", "OperationWaits", [])
    resumed = plan(search(DUE + 86400, DUE, reported=postponed.conditions[0]))
    assert summary(resumed) == ("Unknown", "Refreshing", [Delete])


def test_a_schedule_does_not_make_a_new_request_for_etcd():
    once = InitialRestore(clone="orders")
    nightly = replace(once, schedule="0 2 * * *", time_zone="Europe/Berlin")
    assert restore_from_id("uid", nightly) == restore_from_id("uid", once)
    assert restore_from_id("uid", replace(once, clone="other")) != restore_from_id("uid", once)
