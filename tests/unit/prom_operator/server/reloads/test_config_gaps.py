"""The status is not green while the pods lack something that the written configuration may need."""

import pytest

from common.kube.errors import Forbidden
from common.sdk import Reason
from prom_operator.server.reloads.config_gaps import NEEDS_RESTART, gap_first
from tests.support.prom.deployed import CLOSED, SPECS, Deployed, condition
from tests.support.prom.observations import config_text, service_monitor
from tests.support.prom.operations import FakePodLookup, disrupted, finish_rollout, replace_pod, start_rollout
from tests.unit.prom_operator.cli.test_forecast import predict
from tests.unit.prom_operator.server.full_disks import test_wal_repair
from tests.unit.prom_operator.server.operations.test_windows import RESTART, closed
from tests.unit.prom_operator.server.reloads.test_config_needs import PAGER, TOKEN_MONITOR, VARIABLE, VOLUME

ON_DELETE = {"type": "OnDelete"}
PARTITION = {"type": "RollingUpdate", "rollingUpdate": {"partition": 1}}
SIDECAR = {"containers": [{"name": "proxy", "image": "proxy:1"}]}
ACCESS = [
    (SIDECAR, "container proxy"),
    ({"serviceAccountName": "reader"}, "ServiceAccount reader"),
    ({"hostAliases": [{"ip": "192.0.2.1", "hostnames": ["pager"]}]}, "host alias pager"),
]
INPUTS = [
    (VOLUME, "mount /vault"),
    (VARIABLE, "variable $(HOOK)"),
    ({"enableFeatures": ["classic-mode"]}, "feature classic-mode"),
]


def pinned(kind="Prometheus", strategy=ON_DELETE, **spec):
    world = Deployed(kind, updateStrategy=strategy, **spec)
    world.world.lookup = FakePodLookup(world)
    return world


def assert_reports(plan, text, reason="ConfigurationNeedsRestart"):
    reconciled = condition(plan, "Reconciled")
    assert (reconciled.status, reconciled.reason) == ("Unknown", reason)
    assert text in reconciled.message


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize(("strategy", "remedy"), [(ON_DELETE, "Delete the outdated"), (PARTITION, "Lower the")])
@pytest.mark.parametrize(("edit", "missing"), [*INPUTS, *ACCESS])
def test_pinned_pods_are_reported_until_the_last_is_replaced(kind, strategy, remedy, edit, missing):
    world = pinned(kind, strategy)
    assert_reports(world.edit(**edit), missing)
    start_rollout(world)
    replace_pod(world, f"{world.name}-1")
    assert_reports(world.next_plan(), missing)
    assert_reports(world.next_plan(), remedy)
    finish_rollout(world)
    assert condition(world.next_plan(), "Reconciled").status == "True"


@pytest.mark.parametrize(
    ("edit", "status"), [(RESTART, "True"), ({"version": "v2.55.1"}, "True"), ({"version": "v3.5.0"}, "Unknown")]
)
def test_pinned_pods_count_only_if_the_configuration_may_not_work_in_them(edit, status):
    world = pinned(version="v2.55.0")
    world.put(service_monitor("m", spec={"fallbackScrapeProtocol": "PrometheusText0.0.4"}))
    start_rollout(world, **edit)
    assert condition(world.next_plan(), "Reconciled").status == status


def test_pods_that_cannot_be_read_are_not_assumed_to_work():
    async def forbidden(*_):
        raise Forbidden(403, "Forbidden", "cannot get pods")

    world = pinned()
    start_rollout(world, **RESTART)
    world.world.lookup.live = forbidden
    assert_reports(world.next_plan(), "could not read the pods")


def test_a_volume_that_holds_the_rollout_keeps_its_reason():
    world = Deployed()
    world.put(TOKEN_MONITOR)
    assert condition(world.edit(**PAGER), "Reconciled").status == "True"
    assert_reports(test_wal_repair.plan(world, test_wal_repair.FULL), "secrets/pager", "VolumeFull")
    world.delete_pvc()
    assert_reports(world.next_plan(), "secrets/pager", "PVCTerminating")
    assert "pager/token" in config_text(world.next_plan(), "prometheus-x")


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize("recorded", [False, True])
@pytest.mark.parametrize(("edit", "missing"), ACCESS)
def test_new_access_waits_for_the_window_and_is_reported(kind, recorded, edit, missing):
    world = closed(kind)
    world.edit(**edit)
    if recorded:
        world.accept()
    plan = world.next_plan()
    assert (disrupted(world, plan), condition(plan, "MaintenancePending").status) == ([], "True")
    assert_reports(plan, missing)


def test_a_monitor_that_only_the_waiting_edit_selects_is_reported():
    world = closed(serviceMonitorSelector={"matchLabels": {"team": "old"}})
    assert condition(world.edit(**RESTART, serviceMonitorSelector={}), "Reconciled").reason == "MaintenancePending"
    world.put(service_monitor("m"))
    assert_reports(world.next_plan(), "default/m is selected only")


def test_plan_names_what_the_configuration_may_need():
    assert "container proxy" in predict(SIDECAR, prepare=Deployed.accept, annotate=CLOSED).messages[-1]


def test_adopted_pods_do_not_hide_a_gap():
    """As the first reason, PodsKept would leave Reconciled True."""
    kept = Reason("PodsKept", "Keeping the pods of shard 0")
    gap = Reason(NEEDS_RESTART, "Shard 1 lacks a mount")
    assert gap_first((kept, gap)) == (gap, kept)
