"""What waits for a maintenance window, and what does not."""

import pytest
from msgspec.structs import replace

from common.operations.settings import Operations
from common.operations.window import Window
from etcd_operator.analyze import analyze
from etcd_operator.membership.observation import NOSPACE, Alarm
from tests.support.etcd.observations import applied, cluster, next_actions

WINDOWS = [{"schedule": "@weekly", "duration": "1h"}]


def closed(observed):
    return replace(observed, operations=Operations(window=Window(is_closed=True, changes_at=1e9)))


def pending(observed):
    return next(c.message for c in analyze(observed).conditions if c.type == "MaintenancePending")


def image(observed):
    return applied(observed, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["image"].rpartition(":v")[2]


def test_restarts_upgrades_and_defragmentation_wait():
    observed = closed(cluster(outdated="bc", version="3.7.3"))
    observed = replace(observed, now=1e6, members=tuple(replace(m, db_size=1 << 30) for m in observed.members))
    assert (next_actions(observed), image(observed)) == ([], "3.6.16")
    assert "a restart of db-1, db-2; the change from etcd 3.6.16 to 3.7.3; defragmenting db-0" in pending(observed)


def test_scheduled_defragmentation_runs_in_the_next_window():
    policy = {"defragmentation": {"mode": "Schedule", "schedule": "@daily"}}
    assert next_actions(replace(cluster(maintenance=policy), now=1.5 * 86400)) == []
    assert next_actions(replace(cluster(maintenance=policy, maintenanceWindows=WINDOWS), now=1.5 * 86400)) == [
        "Defragment db-1"
    ]


def test_unsupported_upgrade_is_refused_at_once():
    assert analyze(closed(cluster(version="3.9.0"))).reasons[0].code == "UpgradeRefused"


@pytest.mark.parametrize(
    ("observed", "expected"),
    [
        (cluster(lost="b"), "RemoveMember db-1"),
        (cluster(size=5), "AddLearner db-3"),
        (cluster(outdated="abc", down="b"), "RestartMember db-1"),
        (
            replace(cluster(outdated="abc", maintenance={"healNoSpace": False}), alarms=(Alarm(1, NOSPACE),)),
            "RestartMember db-2",
        ),
    ],
)
def test_repairs_and_scaling_do_not_wait(observed, expected):
    assert next_actions(closed(observed)) == [expected]


def test_restart_that_loads_other_cas_does_not_wait():
    observed = cluster(outdated="abc")
    observed = replace(observed, pods=tuple(replace(pod, trust="previous") for pod in observed.pods))
    assert next_actions(closed(observed)) == ["RestartMember db-2"]


def test_member_that_is_down_does_not_let_a_version_into_the_template():
    assert image(closed(cluster(version="3.6.17", down="b", complaints={"b": "Unschedulable"}))) == "3.6.16"


def test_stalled_upgrade_can_be_rolled_back():
    assert image(closed(cluster(made="3.6.99", runs=dict.fromkeys("ab", "3.6.16"), down="c"))) == "3.6.16"
