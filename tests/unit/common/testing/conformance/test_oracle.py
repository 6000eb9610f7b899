"""Each check fails for an application that is broken on purpose, in a pair that the intact one passes."""

import dataclasses

import pytest
from msgspec.structs import replace

from common.cli.registered.forecast import Forecaster
from common.control.admission import OperationStatus
from common.control.admission import OperationType as Type
from common.control.plan import Delete, Step
from common.control.reconcile.live_checks import LiveChecks
from common.engine.forecast.result import Forecast
from common.operations import table
from common.testing.conformance.suite import check_pair
from common.testing.conformance.violations import Check, Violation
from tests.conformance.minimal import Peers


def violated(adapter, pair):
    with pytest.raises(Violation) as raised:
        check_pair(adapter, pair)
    return raised.value.check


def tampered(*, observation=lambda observed: observed, plan=lambda observed, plan: plan):
    """Return an adapter whose operator changes the cluster's observation before its rules, or their plan."""

    class Tampered(Peers):
        def operator(self):
            intact = super().operator()

            def analyze(observed):
                if observed.key.kind != self.app.kind.key or not self.user.requests:
                    return intact.analyze(observed)
                return plan(observed, intact.analyze(observation(observed)))

            return dataclasses.replace(intact, analyze=analyze)

    return Tampered


def ignoring(**fields):
    return tampered(observation=lambda o: replace(o, resource=replace(o.resource, spec=replace(o.spec, **fields))))


def deleting(kind, objects):
    def plan(observed, plan):
        steps = [Step(Delete("v1", kind, "default", one.name, one.uid), "Deleting") for one in objects(observed) if one]
        return replace(plan, steps=(*plan.steps, *steps))

    return tampered(plan=plan)


def reporting(*types):
    operations = tuple(OperationStatus(type=type_, state="Running", message=type_) for type_ in types)
    return tampered(plan=lambda observed, plan: replace(plan, operations=operations))


class KeepsDataInMemory(Peers):
    def stop(self, pod):
        pod.volume.data = frozenset()


class CannotRunTheNewVersion(Peers):
    def is_ready(self, pod):
        return super().is_ready(pod) and self.version_of(pod) == self.versions[0]


class RestoresInPlaceUnnoticed(Peers):
    def running_restores(self):
        return [pod.name for pod in self.kubernetes.pods.values() if pod.container["name"] == "restore"]


class LosesItsDestination(Peers):
    def request_snapshot(self, user):
        name = super().request_snapshot(user)
        self.api.set_status(self.application.snapshot, name, {"phase": "Failed", "message": "No destination"})


def wakes_up(observed):
    state = observed.operations.hibernation
    woken = replace(state, requested=state.requested and any(member.pod for member in observed.members))
    return replace(observed, operations=replace(observed.operations, hibernation=woken))


BROKEN = [
    (Check.WRITE_LOST, KeepsDataInMemory, "hibernate.during.growth"),
    (Check.VOLUME_DELETED, deleting("PersistentVolumeClaim", lambda o: [o.members[0].pvc]), "growth.during.scale-down"),
    (Check.TWO_DOWN, deleting("Pod", lambda o: [member.pod for member in o.members]), "growth.during.restart"),
    (Check.STOP_IN_RESTORE, RestoresInPlaceUnnoticed, "restart.during.restore"),
    (Check.TWO_RESTORES, RestoresInPlaceUnnoticed, "restore.with.restore"),
    (Check.PAUSED, ignoring(paused=False), "scale-up.during.pause"),
    (Check.HIBERNATED, tampered(observation=wakes_up), "hibernate.during.hibernate"),
    (Check.FALSE_READY, ignoring(version="1.0"), "growth.during.upgrade"),
    (Check.STUCK, CannotRunTheNewVersion, "growth.during.upgrade"),
    (Check.RUN_FAILED, LosesItsDestination, "growth.during.snapshot"),
    (Check.UNREPORTED, reporting(), "growth.during.restart"),
    (Check.UNREPORTED, reporting(), "growth.during.growth"),
    (Check.UNREPORTED, reporting("Restart"), "growth.during.scale-down"),
    (Check.UNKNOWN_OPERATION, reporting("Vacuum"), "growth.during.growth"),
    (Check.UNKNOWN_OPERATION, reporting("Import"), "growth.during.growth"),
    (Check.STILL_REPORTED, reporting("VolumeGrowth"), "growth.during.growth"),
]
MISSING_WAITS = [
    (Check.STOP_IN_SNAPSHOT, Type.HIBERNATE, Type.SNAPSHOT, "hibernate.during.snapshot"),
    (Check.STOP_IN_SNAPSHOT, Type.SCALE_DOWN, Type.SNAPSHOT, "scale-down.during.snapshot"),
    (Check.STOP_IN_SNAPSHOT, Type.RESTART, Type.SNAPSHOT, "restart.during.snapshot"),
    (Check.CLOSED_WINDOW, Type.RESTART, Type.CLOSED_WINDOW, "close-window.during.restart"),
    (Check.CLOSED_WINDOW, Type.VOLUME_MOVE, Type.CLOSED_WINDOW, "move.during.close-window"),
    (Check.MIXED_VERSIONS, Type.HIBERNATE, Type.UPGRADE, "hibernate.during.upgrade"),
    (Check.SNAPSHOT_FAILED, Type.SNAPSHOT, Type.RESUME, "growth.during.resume"),
]


@pytest.mark.parametrize("pair", sorted({case[-1] for case in (*BROKEN, *MISSING_WAITS)}))
def test_the_intact_application_passes(pair):
    check_pair(Peers, pair)


@pytest.mark.parametrize(("check", "adapter", "pair"), BROKEN)
def test_a_broken_application_fails(check, adapter, pair):
    assert violated(adapter, pair) is check


@pytest.mark.parametrize(("check", "waiting", "other", "pair"), MISSING_WAITS)
def test_a_missing_row_of_the_table_fails(check, waiting, other, pair, monkeypatch):
    rows = tuple(row for row in table.ROWS if waiting not in row.waiting or other not in row.others)
    monkeypatch.setattr(table, "ROWS", rows)
    assert violated(Peers, pair) is check


def test_a_missing_live_read_of_the_pvcs_fails(monkeypatch):
    check_pair(Peers, "hibernate.during.delete-pvc")
    monkeypatch.setattr(LiveChecks, "begin", lambda self, key: None)
    assert violated(Peers, "hibernate.during.delete-pvc") is Check.TERMINATING_PVC


@pytest.mark.parametrize("action", ["restart", "scale-down"])
def test_an_incomplete_forecast_fails(action, monkeypatch):
    async def forecast(self, edit):
        return Forecast(removed=("db-2",))

    monkeypatch.setattr(Forecaster, "forecast", forecast)
    assert violated(Peers, f"growth.during.{action}") is Check.UNPREDICTED


def test_an_exception_applies_only_to_its_subject():
    class Excused(RestoresInPlaceUnnoticed):
        def tolerates(self, check, subject):
            return "It holds no restored data" if subject == "db-2" else ""

    with pytest.raises(Violation, match="db-1 stops for Restart"):
        check_pair(Excused, "restart.during.restore")


def test_an_exception_in_a_rule_fails_although_the_controller_would_retry():
    with pytest.raises(KeyError, match="absent"):
        check_pair(tampered(plan=lambda observed, plan: observed.state["absent"]), "growth.during.growth")
