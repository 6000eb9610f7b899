"""The same manifest recovers a Prometheus, also if it is lost again during or after its recovery."""

import pytest

from common.kube.resource import JOB, PVC
from common.sdk import OperationType
from common.testing.conformance.scenario import open_scenario
from common.testing.conformance.user import User, UserAction
from common.testing.kubernetes.documents import condition_of, name_of
from tests.conformance.prom.adapter import Prometheus


class Recoverable(Prometheus):
    schedule = "@yearly"

    def actions(self):
        return super().actions() | {"recover": UserAction(User.submit, (OperationType.RESTORE,))}


def back_up_and_lose(scenario):
    """From then on, every replica that serves must have the samples of the snapshot."""
    adapter = scenario.adapter
    scenario.request("snapshot")
    scenario.settle()
    adapter.api.delete(scenario.user.resource, "db")
    scenario.hold()
    for resource in (JOB, PVC):
        for found in adapter.api.all(resource):
            adapter.api.delete(resource, name_of(found))
    scenario.hold()
    saved = adapter.jobs.bucket[adapter.jobs.listed[-1].key]
    assert saved
    for pod in adapter.scraped:
        adapter.scraped[pod] = set(saved)


@pytest.mark.parametrize("interrupted_after", [None, 2, 20])
def test_two_recoveries_bring_back_the_samples(interrupted_after):
    with open_scenario(Recoverable) as scenario:
        user = scenario.user
        api = scenario.adapter.api
        user.annotate("triad.dev/restore-from", "optional")
        user.submit()
        scenario.settle()
        for _ in range(2):
            back_up_and_lose(scenario)
            scenario.request("recover")
            if interrupted_after is not None:
                assert scenario.wait(300, lambda: api.all(PVC))
                scenario.wait(interrupted_after)
                api.delete(user.resource, "db")
                scenario.hold()
                user.submit()
            assert scenario.wait(600, scenario.oracle.check_data)
            scenario.finish()
            assert condition_of(user.cluster, "EarlierBackupsIgnored")["reason"] == "NotStartedEmpty"


def test_a_server_that_started_over_once_recovers_its_own_samples():
    with open_scenario(Recoverable) as scenario:
        user = scenario.user
        user.submit()
        scenario.settle()
        back_up_and_lose(scenario)
        scenario.adapter.scraped.clear()
        user.annotate("triad.dev/restore-from", "{empty: Once}")
        user.submit()
        scenario.settle()
        assert condition_of(user.cluster, "EarlierBackupsIgnored")["reason"] == "StartedEmpty"
        assert not condition_of(user.cluster, "RestoreFromPending")
        back_up_and_lose(scenario)
        scenario.request("recover")
        assert scenario.wait(600, scenario.oracle.check_data)
        scenario.finish()
        assert condition_of(user.cluster, "EarlierBackupsIgnored")["reason"] == "NotStartedEmpty"
