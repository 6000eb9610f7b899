"""Within three hours, the report learns that the backups are gone or cannot be read, however rare the schedule is."""

import json

import pytest

from common.features.backups.schedules.storage_checks import INTERVAL_SECONDS, MAX_UNREAD_SECONDS
from common.kube.resource import JOB
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of, name_of
from common.testing.kubernetes.pods import ProcessExit
from common.text import epoch
from tests.conformance.test_objectives import ask_for_recovery, reported, with_the_replicated_application
from tests.conformance.test_verdict import APPLICATIONS, becomes, state_loss, verdict

__all__ = ["with_the_replicated_application"]


class Storage:
    """Answers the checks."""

    schedule = "@yearly"
    failure = ""
    checks = ()

    def run_job(self, pod):
        return self._check(pod) if pod.option("action") == "check" else super().run_job(pod)

    def _check(self, pod):
        self.checks += (pod,)
        yield 1
        if self.failure:
            raise ProcessExit(json.dumps({"reason": self.failure, "message": "The storage says no"}), code=2)
        return "{}"


@pytest.fixture
def met(application):
    with open_scenario(type(application.__name__, (Storage, application), {})) as scenario:
        ask_for_recovery(scenario)
        scenario.user.submit()
        state_loss(scenario, "7d")
        becomes(scenario, "Met", "True", seconds=600)
        yield scenario


def skip(scenario, seconds):
    """Let time pass for the operator alone. No pod starts meanwhile."""
    scenario.kubernetes.loop.advance(seconds)


def checks(scenario):
    return [name for name in map(name_of, scenario.kubernetes.api.all(JOB)) if "-check-" in name]


def snapshots_succeed(scenario):
    owners = (scenario.user.cluster, *scenario.kubernetes.api.all(scenario.adapter.application.snapshot))
    return next(filter(None, (condition_of(owner, "SnapshotsSucceed") for owner in owners)))


@pytest.mark.parametrize("application", APPLICATIONS)
def test_revoked_credentials_and_deleted_backups_end_the_green_verdict(met):
    adapter = met.adapter
    taken = reported(met).read_time
    adapter.failure = "AccessDenied"
    skip(met, INTERVAL_SECONDS - 600)
    met.wait(60)
    assert (verdict(met), adapter.checks) == (("Met", "True"), ())
    assert met.wait(2500, lambda: adapter.checks)
    becomes(met, "Unknown", "Unknown")
    assert met.kubernetes.now < epoch(taken) + MAX_UNREAD_SECONDS
    met.wait(120)
    assert [check.option("taken") for check in adapter.checks] == [taken]
    failing = snapshots_succeed(met)
    assert (failing["status"], failing["reason"]) == ("False", "AccessDenied")
    assert "The storage says no" in failing["message"]

    met.kubernetes.api.delete(JOB, *checks(met))
    assert not met.wait(60, lambda: snapshots_succeed(met)["status"] != "False")
    assert len(adapter.checks) == 2

    adapter.failure = ""
    skip(met, 3400)
    becomes(met, "Met", "True", seconds=400)
    assert reported(met).read_time > taken
    assert snapshots_succeed(met)["status"] == "True"
    assert met.wait(60, lambda: not checks(met))

    adapter.failure = "SnapshotMissing"
    verdicts = set()
    skip(met, INTERVAL_SECONDS - 600)
    assert met.wait(3000, lambda: len(adapter.checks) == 4)
    met.wait(120, lambda: verdicts.add(verdict(met)))
    assert ("Unprotected", "False") in verdicts
    becomes(met, "Met", "True")
    assert reported(met).loss.seconds < 300
    assert snapshots_succeed(met)["status"] == "True"


@pytest.mark.parametrize("state", ["pause", "hibernate"])
@pytest.mark.parametrize("application", APPLICATIONS[:1])
def test_a_stopped_cluster_starts_no_job_and_is_not_green_for_long(met, state):
    met.request(state)
    met.wait(120)
    skip(met, MAX_UNREAD_SECONDS)
    met.wait(60)
    assert (reported(met).result, met.adapter.checks) == ("Warning", ())
    assert "No Job has found the backups since" in reported(met).problems[-1]
    met.lift(state)
    becomes(met, "Met", "True", seconds=600)
