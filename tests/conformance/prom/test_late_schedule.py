"""A Prometheus that has started before its schedule arrived gets its history, and keeps what it has scraped."""

import pytest

from common.kube.resource import CRON_JOB, JOB, PVC
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of, name_of
from prom_operator.cli import APPLICATION
from tests.conformance.classes.team import CLASS, Team
from tests.conformance.classes.test_copies import start_with_schedule
from tests.conformance.prom.adapter import SNAPSHOT
from tests.conformance.prom.test_recovery import Recoverable, back_up_and_lose

RESTORE_FROM = "triad.dev/restore-from"


class Lost:
    """The server has stored a snapshot, and is gone with its schedule."""

    def __init__(self, scenario):
        self.scenario = scenario
        self.user = scenario.user
        self.adapter = scenario.adapter
        self.api = scenario.adapter.api
        self.user.submit()
        scenario.settle()
        back_up_and_lose(scenario)
        self.history = frozenset().union(*self.adapter.scraped.values())
        self.adapter.scraped.clear()
        for found in self.api.all(APPLICATION.snapshot):
            self.api.delete(APPLICATION.snapshot, name_of(found))

    def add_schedule(self, name="db", **destination):
        spec = {**SNAPSHOT, "schedule": "@yearly", "destination": SNAPSHOT["destination"] | destination}
        self.api.create({"metadata": {"name": name}, "spec": spec}, APPLICATION.snapshot)

    def start(self):
        self.scenario.request("recover")
        self.scenario.settle()
        assert not any(self.history & pod.volume.data for pod in self.adapter.members())

    @property
    def condition(self):
        return condition_of(self.user.cluster, "EarlierBackupsIgnored")

    def expect(self, text):
        assert self.scenario.wait(900, lambda: text in str(self.condition)), self.condition

    def expect_history(self):
        pods = {pod.uid for pod in self.adapter.members()}
        self.expect("NotStartedEmpty")
        self.scenario.settle()
        assert {pod.uid for pod in self.adapter.members()} == pods
        for pod in self.adapter.members():
            assert self.history | self.adapter.scraped[pod.name] <= pod.volume.data
        assert all("--ancestry" in str(cron_job) for cron_job in self.api.all(CRON_JOB))


@pytest.fixture
def lost():
    with open_scenario(Recoverable) as scenario:
        yield Lost(scenario)


def test_schedule_with_the_history_arrives_hours_after_another(lost):
    lost.user.annotate(RESTORE_FROM, "optional")
    lost.add_schedule("elsewhere", prefix="elsewhere")
    lost.start()
    lost.expect("NoEarlierBackups")
    lost.scenario.wait(4000)
    lost.add_schedule()
    lost.expect_history()


def test_server_gets_its_history_only_once_it_asks(lost):
    lost.start()
    lost.add_schedule()
    lost.expect("EarlierBackupsExist")
    lost.scenario.wait(120)
    assert not lost.api.all(APPLICATION.restore)
    lost.user.annotate(RESTORE_FROM, "optional")
    lost.user.submit()
    lost.expect_history()


def test_failed_attempt_is_reported_and_can_be_repeated(lost):
    lost.adapter.jobs.backfill_failure = "VolumeTooSmall"
    lost.start()
    lost.user.annotate(RESTORE_FROM, "optional")
    lost.user.submit()
    lost.add_schedule()
    lost.expect("To retry, delete it")
    assert lost.condition["status"] == "True"
    lost.adapter.jobs.backfill_failure = ""
    lost.api.delete(APPLICATION.restore, name_of(lost.api.all(APPLICATION.restore)[0]))
    lost.expect_history()


def test_later_schedule_without_backups_is_searched_once(lost):
    lost.user.annotate(RESTORE_FROM, "optional")
    lost.add_schedule("first", prefix="first")
    lost.start()
    lost.add_schedule("second", prefix="second")
    lost.expect("backups/second")
    lost.scenario.settle()
    concluded = lost.condition
    lost.scenario.wait(300)
    assert (lost.condition, concluded["reason"]) == (concluded, "NoEarlierBackups")
    assert not [job for job in lost.api.all(JOB) if "-search-" in name_of(job)]


def test_class_arrives_after_the_server_has_started(monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", "default")
    with open_scenario(Recoverable) as scenario:
        team = Team("prometheus", scenario)
        team.api.delete(APPLICATION.snapshot, "db")
        start_with_schedule(team)
        jobs = scenario.adapter.jobs
        assert scenario.wait(900, lambda: jobs.listed)
        history = jobs.bucket[jobs.listed[-1].key]
        team.api.delete(team.user.resource, "db")
        scenario.hold()
        for pvc in team.api.all(PVC):
            team.api.delete(PVC, name_of(pvc))
        scenario.hold()
        scenario.adapter.scraped.clear()
        team.start(None, **team.whole_spec)
        members = scenario.adapter.members()
        assert not any(history & pod.volume.data for pod in members)

        team.user.annotate("triad.dev/class", CLASS)
        scenario.request("recover")
        assert scenario.wait(900, lambda: team.condition("EarlierBackupsIgnored") == "False NotStartedEmpty")
        assert history
        assert all(history <= pod.volume.data for pod in members)
