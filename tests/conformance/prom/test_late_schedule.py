"""A Prometheus that has started before its schedule arrived gets its history, and keeps what it has scraped."""

import pytest
from msgspec.structs import replace

from common.kube.resource import CRON_JOB, JOB, PVC
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of, name_of
from prom_operator.cli import APPLICATION
from tests.conformance.classes.backed_up import apply_class, offer_secrets
from tests.conformance.classes.team import CLASS, Team
from tests.conformance.classes.test_copies import start_with_schedule
from tests.conformance.prom.adapter import SNAPSHOT
from tests.conformance.prom.test_recovery import Recoverable, back_up_and_lose
from tests.conformance.test_objectives import reported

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


def create_restore(lost, seed, name="seed"):
    source = {"destination": SNAPSHOT["destination"] | {"prefix": seed.prefix}, "keys": [seed.key]}
    spec = {"prometheusName": "db", "template": lost.user.manifest["spec"], "source": source}
    lost.api.create({"metadata": {"name": name}, "spec": spec}, APPLICATION.restore)


def apply_restore(lost, seed, name="seed"):
    create_restore(lost, seed, name)
    assert lost.scenario.wait(600, lambda: any(pod.ready for pod in lost.adapter.members()))
    lost.scenario.wait(30)


def store_and_lose(lost, prefix):
    """Return the samples of a last snapshot."""
    jobs = lost.adapter.jobs
    spec = SNAPSHOT | {"destination": SNAPSHOT["destination"] | {"prefix": prefix}}
    lost.api.create({"metadata": {"name": "last"}, "spec": spec}, APPLICATION.snapshot)
    lost.scenario.wait(120)
    assert jobs.listed[-1].prefix == prefix
    lose(lost)
    return jobs.bucket[jobs.listed[-1].key]


def lose(lost):
    for resources in ((APPLICATION.restore, lost.user.resource, APPLICATION.snapshot), (JOB, PVC)):
        for resource in resources:
            for found in lost.api.all(resource):
                lost.api.delete(resource, name_of(found))
        lost.scenario.hold()
    lost.adapter.scraped.clear()


@pytest.fixture
def seed(lost):
    """A PrometheusRestore has started a server from this snapshot, and that server is lost too."""
    seed = lost.adapter.jobs.listed[-1]
    apply_restore(lost, seed)
    lost.add_schedule(prefix="own")
    lost.expect("NotStartedEmpty")
    lost.history = store_and_lose(lost, "own")
    assert lost.history - lost.adapter.jobs.bucket[seed.key]
    return seed


def test_restore_that_stays_in_git_gets_the_own_history_from_a_later_schedule(lost, seed):
    for _ in range(2):
        apply_restore(lost, seed)
        lost.add_schedule(prefix="own")
        lost.expect_history()
        assert len(lost.api.all(APPLICATION.restore)) == 2
        assert not [job for job in lost.api.all(JOB) if "-search-" in name_of(job)]
        lost.history = store_and_lose(lost, "own")


def test_schedule_arrives_while_the_source_is_being_restored(lost, seed):
    create_restore(lost, seed)
    assert lost.scenario.wait(60, lambda: lost.api.all(PVC))
    lost.add_schedule(prefix="own")
    assert lost.scenario.wait(600, lambda: any(pod.ready for pod in lost.adapter.members()))
    lost.expect_history()


def test_history_of_a_release_that_recorded_no_request_comes_back_too(lost, seed):
    jobs = lost.adapter.jobs
    jobs.branches = {replace(one, ancestry=replace(one.ancestry, request="")) for one in jobs.branches}
    apply_restore(lost, seed)
    lost.add_schedule(prefix="own")
    lost.expect_history()


def test_restore_that_stays_in_git_gets_the_own_history_from_a_class(monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", "default")
    with open_scenario(Recoverable) as scenario:
        lost = Lost(scenario)
        jobs = lost.adapter.jobs
        seed = jobs.listed[-1]
        team = Team("prometheus", scenario)
        offer_secrets(team)
        apply_class(team, [{"name": "yearly", "schedule": "@yearly"}])

        def apply():
            apply_restore(lost, seed)
            lost.api.patch(lost.user.resource, "db", {"metadata": {"annotations": {"triad.dev/class": CLASS}}})

        apply()
        assert scenario.wait(900, lambda: jobs.listed[-1].prefix != seed.prefix)
        lost.history = jobs.bucket[jobs.listed[-1].key]
        assert lost.history - jobs.bucket[seed.key]
        lose(lost)
        apply()
        lost.expect_history()


def test_server_is_not_backed_up_while_its_history_cannot_be_added(lost, seed):
    lost.adapter.jobs.backfill_failure = "VolumeTooSmall"
    apply_restore(lost, seed)
    lost.add_schedule(prefix="own")
    lost.expect("To retry, delete it")
    lost.scenario.wait(120)
    assert reported(lost.scenario).result == "Unknown"
    lost.adapter.jobs.backfill_failure = ""
    (failed,) = (one for one in lost.api.all(APPLICATION.restore) if one["status"]["phase"] == "Failed")
    lost.api.delete(APPLICATION.restore, name_of(failed))
    lost.expect_history()
    entry = reported(lost.scenario)
    (problem,) = entry.problems
    assert (entry.result, entry.doubt) == ("Warning", "")
    assert "Set restoreFrom" in problem  # the report cannot know that the restore stays in Git


def test_new_restore_gets_only_its_source_and_reports_the_history(lost, seed):
    apply_restore(lost, seed, "again")
    lost.add_schedule(prefix="own")
    lost.expect("BackupsLeftOut")
    assert len(lost.api.all(APPLICATION.restore)) == 1


def test_recovered_server_gets_the_newer_history_of_a_later_schedule(lost):
    lost.user.annotate(RESTORE_FROM, "optional")
    lost.add_schedule()
    lost.scenario.request("recover")
    lost.expect("NotStartedEmpty")
    lost.scenario.settle()
    lost.scenario.wait(120)
    history = store_and_lose(lost, "hourly")
    lost.add_schedule()
    lost.scenario.request("recover")
    lost.expect("NotStartedEmpty")
    lost.scenario.settle()
    assert not any(history <= pod.volume.data for pod in lost.adapter.members())
    lost.history = history
    lost.add_schedule("hourly", prefix="hourly")
    lost.expect("is adding")
    recoveries = (one["spec"]["recovery"] for one in lost.api.all(APPLICATION.restore))
    (added,) = (one["sources"] for one in recoveries if one.get("backfill"))
    assert [source["destination"]["prefix"] for source in added] == ["hourly"]
    lost.expect_history()


def test_the_download_reads_the_head_of_the_running_server(lost, seed):
    apply_restore(lost, seed)
    lost.add_schedule(prefix="own")

    def downloads():
        pods = (job["spec"]["template"]["spec"] for job in lost.api.all(JOB))
        return [one for pod in pods for one in pod.get("initContainers", ()) if "--flush-head" in one["args"]]

    assert lost.scenario.wait(900, downloads)
    download = downloads()[0]
    (mount,) = (one for one in download["volumeMounts"] if one["name"] == "target")
    assert mount["readOnly"]
    assert f"--head-of={mount['mountPath']}" in download["args"]
