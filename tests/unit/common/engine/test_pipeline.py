"""The states of the pipeline, with an application that has one of everything."""

import pytest
from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.key import Key
from common.control.outcome import wait
from common.control.plan import Apply, Condition, Event, Plan, Reason, Refused, Step
from common.engine.application import Application, Cluster, State
from common.engine.pipeline import plan_cluster
from common.features.backups.schedules.observation import ObservedSnapshots
from common.features.hibernation.operations import hibernation_operation
from common.features.volumes.observation import Volumes
from common.operations.gate import Gate
from common.operations.settings import Hibernation, Operations
from common.operations.window import Window, defer
from tests.support.declared_backups import CRON_JOB, declared_backups

INVALID = Refused.at("InvalidSpec", "spec.size", "must be at least 1")
RESTART = Operation(OperationType.RESTART, "a restart of db-0")


def work(name, kind="ConfigMap", **fields):
    spec = {"replicas": 3}
    return Plan((Step(Apply({"kind": kind, "metadata": {"name": name}, "spec": spec}), name),), **fields)


class Database(Application):
    def __init__(self, *, paused=False, invalid=False, pods=("db-0",), results=(), preparation=None, **settings):
        operations = Operations(**settings)
        super().__init__(Cluster(key=Key("Db", "ns", "db"), now=0.0, paused=paused, operations=operations, pods=pods))
        self.cluster = replace(self.cluster, backups=declared_backups())
        self.invalid = invalid
        self.results = results
        self.preparation = preparation

    def validate(self):
        if self.invalid:
            raise INVALID

    def safeguards(self, state):
        return work("renewal") if state is State.REJECTED and self.cluster.pods else None

    def prepare(self):
        return self.preparation

    def base_gate(self, *, is_valid):
        settings = self.cluster.operations
        stop = hibernation_operation(settings.hibernation, (), persistent=True)
        return Gate.of([stop, RESTART], paused=self.cluster.paused, window=settings.window)

    def rules(self):
        for result in self.results:
            if isinstance(result, Refused):
                raise result
            yield result

    def objects(self, state, decision):
        return work("members", "StatefulSet")

    def independent_rules(self, state):
        yield work("independent", events=(Event("Normal", "Noticed", ""),), annotations={"record": "1"})

    def volumes(self):
        return Volumes(groups=())

    def full_gate(self, work):
        return self.base_gate(is_valid=True)

    def health(self, outcome):
        if outcome.state is State.REJECTED and not self.cluster.pods:
            return None
        conditions = (Condition("Available", "True", "Serving"), Condition("Progressing", "False", "Settled"))
        return Plan(conditions=conditions, metrics={"members": 1.0})

    def findings(self, outcome, health):
        yield Plan(metrics={"certificate_expiry": 1.0})


def applied(plan):
    return {step.action.object["metadata"]["name"]: step.action.object["spec"] for step in plan.steps}


def reasons(plan):
    return {condition.type: condition.reason for condition in plan.conditions}


def test_the_first_rule_acts_between_the_objects_and_the_schedules():
    plan = plan_cluster(Database(results=[None, work("first"), work("second")]))
    assert list(applied(plan)) == ["members", "first", CRON_JOB, "independent"]


def test_what_any_rule_reports_reaches_the_status():
    plan = plan_cluster(Database(results=[Plan(conditions=(Condition("Replicated", "False", "Lagging"),))]))
    assert reasons(plan)["Replicated"] == "Lagging"
    assert (plan.events[0].reason, plan.annotations["record"]) == ("Noticed", "1")


def test_later_rules_run_while_earlier_ones_wait_for_a_window():
    results = [defer("a vacuum"), wait("MembersDown", ""), defer("more")]
    plan = plan_cluster(Database(results=results, window=Window(is_closed=True, changes_at=60.0)))
    assert [reason.code for reason in plan.reasons] == ["MembersDown"]
    assert plan.conditions[-1].message.startswith("Pending: a vacuum; a restart of db-0. ")


def test_nothing_else_runs_during_a_preparation():
    plan = plan_cluster(Database(preparation=work("search"), results=[work("rule")]))
    assert list(applied(plan)) == ["search"]


@pytest.mark.parametrize("invalid", [False, True])
def test_a_paused_cluster_is_neither_changed_nor_rejected(invalid):
    plan = plan_cluster(Database(paused=True, invalid=invalid, results=[work("rule")]))
    assert (plan.steps, plan.rejects_spec) == ((), False)
    assert reasons(plan) == {"Available": "Serving", "Progressing": "Paused", "SnapshotsSucceed": "NoneYet"}


@pytest.mark.parametrize("invalid", [False, True])
def test_a_pause_does_not_stop_the_backups(invalid):
    """An accepted spec can fail a check later, as when one of its Secrets is deleted."""
    database = Database(paused=True, invalid=invalid)
    backups = declared_backups(snapshots=ObservedSnapshots(resumable=frozenset({CRON_JOB})))
    database.cluster = replace(database.cluster, backups=backups)
    assert list(applied(plan_cluster(database))) == [CRON_JOB]


@pytest.mark.parametrize("database", [Database(invalid=True), Database(results=[INVALID])], ids=["check", "rule"])
def test_a_rejected_cluster_keeps_its_safeguards_and_its_health(database):
    plan = plan_cluster(database)
    assert list(applied(plan)) == ["renewal"]
    assert reasons(plan) == {
        "Available": "Serving",
        "Progressing": "InvalidSpec",
        "Accepted": "InvalidSpec",
        "SnapshotsSucceed": "NoneYet",
    }
    assert plan.operations[0].message == "A restart of db-0 waits for a valid spec"


def test_a_new_cluster_with_an_invalid_spec_is_refused():
    with pytest.raises(Refused, match="must be at least 1"):
        plan_cluster(Database(invalid=True, pods=()))


def test_no_rule_runs_while_the_pods_stop():
    plan = plan_cluster(Database(hibernation=Hibernation(requested=True), results=[work("rule")]))
    specs = applied(plan)
    assert (specs["members"]["replicas"], specs[CRON_JOB]["suspend"], "rule" in specs) == (0, True, False)
    assert reasons(plan)["Hibernated"] == "Hibernating"


def test_a_hibernated_cluster_raises_no_alert():
    plan = plan_cluster(Database(hibernation=Hibernation(requested=True, stopped=True), pods=()))
    assert set(plan.metrics) == {"cluster_hibernated"}
    assert set(reasons(plan).values()) == {"Hibernated"}


@pytest.mark.parametrize(("paused", "expected"), [(False, []), (True, ["Paused"])])
def test_a_hibernated_cluster_is_not_reported_as_waiting_for_its_members(paused, expected):
    database = Database(paused=paused, hibernation=Hibernation(requested=True, stopped=True), pods=())
    database.explain = lambda outcome: [Reason("WaitingForMembers", "db-0 has no pod")]
    assert [reason.code for reason in plan_cluster(database).reasons] == expected


@pytest.mark.parametrize(("may_resume", "replicas"), [(True, 3), (False, 0)])
def test_the_pods_start_once_the_application_allows_it(may_resume, replicas):
    database = Database(hibernation=Hibernation(stopped=True), pods=())
    database.may_resume = lambda: may_resume
    plan = plan_cluster(database)
    assert (applied(plan)["members"]["replicas"], reasons(plan)["Hibernated"]) == (replicas, "Resuming")


def test_a_paused_cluster_stays_hibernated_although_the_spec_resumes_it():
    plan = plan_cluster(Database(paused=True, hibernation=Hibernation(stopped=True), pods=()))
    assert plan.steps == ()
    assert reasons(plan) == {"Available": "Hibernated", "Progressing": "Paused", "Hibernated": "Hibernated"}
