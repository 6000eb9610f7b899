"""When the controller reports a failure, and what it then no longer claims."""

import json
from dataclasses import replace

import pytest
from aiohttp import web

from common.control.plan import Condition, Plan, Step, Tolerated
from common.control.reporting import failure_log
from common.control.spec import accepted_spec
from common.kube.errors import Conflict, Forbidden
from common.resources.kind import Readiness
from tests.support.kube.api_server import ApiServer, until
from tests.support.vault import operator as vault
from tests.support.vault.builders import accepted
from tests.toy.operator import Ring
from tests.unit.common.control.reconcile.test_bookkeeping import live, submit
from tests.unit.common.control.reconcile.test_controller import running_controller

VAULT = replace(vault.VAULT, readiness=Readiness())
QUOTA = Forbidden(403, "Forbidden", "exceeded quota: team")
HEALTHY = Plan((Step(Ring(1), "Ringing"),), (Condition("Available", "True", "Serving"),), {"replicas": 3})


def failing(errors, calls=None, phase="act"):
    """An operator whose call or observation raises the last of `errors`, if there is one."""

    async def fail(*_):
        if calls is not None:
            calls.append(1)
        if errors:
            raise errors[-1]

    async def succeed(*_):
        """Do nothing."""

    phases = {"observe": succeed, "act": succeed, phase: fail}
    return replace(vault.OPERATOR, kinds=(VAULT,), analyze=lambda _: HEALTHY, **phases)


def conditions(api):
    found = live(api, VAULT)["status"].get("conditions", ())
    return {c["type"]: f"{c['status']} {c['reason']}" for c in found}


def message(api, type_="ReconcileFailed"):
    return next(c["message"] for c in live(api, VAULT)["status"]["conditions"] if c["type"] == type_)


async def submit_running(api, controller, world, **status):
    await submit(api, controller, world, VAULT, {"size": 3}, {**accepted(VAULT, {"size": 3}), **status})


async def test_denied_step_rejects_a_healthy_cluster_until_it_succeeds():
    api = ApiServer()
    errors = [QUOTA]
    async with running_controller(api, failing(errors)) as (controller, world):
        await submit_running(api, controller, world)
        await until(lambda: "ReconcileFailed" in conditions(api))
        assert conditions(api) == {
            "Available": "True Serving",
            **dict.fromkeys(("Accepted", "Ready"), "False Forbidden"),
            **dict.fromkeys(("ReconcileFailed", "Stalled"), "True Forbidden"),
        }
        assert message(api) == "exceeded quota: team. Raise the ResourceQuota, or free some of it."
        assert not accepted_spec.is_rejected(world.custom[VAULT.key].get("a", "db"), None)
        errors.clear()
        await until(lambda: conditions(api).get("Ready") == "True Settled")
    assert conditions(api).keys() == {"Available", "Accepted", "Ready"}


async def test_new_resource_gets_no_status_that_assumes_its_steps():
    api = ApiServer()
    async with running_controller(api, failing([QUOTA])) as (controller, world):
        await submit(api, controller, world, VAULT, {"size": 3}, {})
        await until(lambda: "ReconcileFailed" in conditions(api))
    assert live(api, VAULT)["status"].keys() == {"conditions", "observedGeneration"}
    assert "Available" not in conditions(api)


@pytest.mark.parametrize(("phase", "reason"), [("act", "StepFailed"), ("observe", "ReconcileError")])
async def test_transient_error_is_reported_only_if_it_lasts(monkeypatch, phase, reason):
    api = ApiServer()
    calls = []
    errors = [ConnectionRefusedError("no route")]
    async with running_controller(api, failing(errors, calls, phase)) as (controller, world):
        await submit_running(api, controller, world, observedGeneration=1)
        await until(lambda: len(calls) > 2)
        assert "ReconcileFailed" not in conditions(api)
        monkeypatch.setattr(failure_log, "TRANSIENT_SECONDS", 0)
        await until(lambda: "ReconcileFailed" in conditions(api))
        assert conditions(api)["Ready"] == f"False {reason}"
        assert "Stalled" not in conditions(api)
        assert "ConnectionRefusedError: no route" in message(api)
        assert live(api, VAULT)["status"]["observedGeneration"] == 1
        errors.clear()
        await until(lambda: conditions(api).get("Ready") == "True Settled")


async def test_unmet_precondition_is_reported_only_if_it_lasts(monkeypatch):
    api = ApiServer()
    calls = []
    errors = [Conflict(409, "Unmet", "the leader has no running pod")]
    async with running_controller(api, failing(errors, calls)) as (controller, world):
        await submit_running(api, controller, world)
        await until(lambda: len(calls) > 2)
        assert "ReconcileFailed" not in conditions(api)
        monkeypatch.setattr(failure_log, "TRANSIENT_SECONDS", 0)
        await until(lambda: conditions(api).get("ReconcileFailed") == "True StepFailed")
        assert message(api) == "Step Ring (Ringing) cannot run: the leader has no running pod."
        errors.clear()
        await until(lambda: conditions(api).get("Ready") == "True Settled")


async def test_restart_does_not_clear_a_lasting_failure():
    api = ApiServer()
    calls = []
    failed = {"type": "ReconcileFailed", "status": "True", "reason": "StepFailed", "message": ""}
    async with running_controller(api, failing([OSError()], calls)) as (controller, world):
        await submit_running(api, controller, world, conditions=[failed])
        await until(lambda: len(calls) > 2)
    statuses = [found["status"] for found in api.history(VAULT.resource.plural) if "status" in found]
    assert len(statuses) > 1
    assert all("ReconcileFailed" in json.dumps(status) for status in statuses)


async def test_programming_error_is_reported_without_its_text(monkeypatch):
    monkeypatch.setattr(failure_log, "TRANSIENT_SECONDS", 0)
    api = ApiServer()
    async with running_controller(api, failing([KeyError("hunter2")])) as (controller, world):
        await submit_running(api, controller, world)
        await until(lambda: "ReconcileFailed" in conditions(api) and api.objects["events"])
    assert message(api).startswith("Step Ring (Ringing) failed with KeyError. ")
    assert "hunter2" not in json.dumps([change.object for _, change in api.changes])


async def test_tolerated_denial_keeps_the_cluster_ready():
    api = ApiServer()
    error = Tolerated()
    error.__cause__ = QUOTA
    async with running_controller(api, failing([error])) as (controller, world):
        await submit_running(api, controller, world)
        await until(lambda: "RecordsIncomplete" in conditions(api))
    assert conditions(api)["Ready"] == "True Settled"
    assert "exceeded quota" in message(api, "RecordsIncomplete")


async def test_webhook_outage_before_the_status_is_reported():
    """The annotations of a healthy cluster are written just before its status."""

    def outage(written):
        if written["metadata"].get("annotations"):
            raise web.HTTPInternalServerError(text=json.dumps({"message": 'failed calling webhook "policy"'}))

    api = ApiServer()
    operator = replace(failing([]), analyze=lambda _: Plan(annotations={"recorded": "yes"}))
    async with running_controller(api, operator) as (controller, world):
        api.mutate = outage
        await submit(api, controller, world, VAULT, {"size": 3}, {})
        await until(lambda: "ReconcileFailed" in conditions(api))
    assert message(api).startswith("Cannot write Vault db: failed calling webhook")
    assert conditions(api)["Ready"] == "False RequestFailed"
