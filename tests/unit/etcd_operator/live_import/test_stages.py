"""Joining a source, the cutover and the abort. The source's members are x, y and z."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from etcd_operator.analyze import analyze
from etcd_operator.cluster.calls import AddLearner, PromoteMember, RemoveMember
from etcd_operator.cluster.preconditions import unmet_precondition
from etcd_operator.cluster.state import decode_record
from etcd_operator.live_import.observation import ImportState, SourceObservation, decode_import_state
from etcd_operator.membership.observation import NOSPACE, Alarm
from etcd_operator.tls.observation import TlsObservation, desired_tls_config
from tests.support.etcd.imports import checking, importing, source_member
from tests.support.etcd.observations import applied, cluster, next_actions, reasons

CUTOVER = {"cutover": True}
ABORT = {"abort": True}
POD_NAME = "statefulset.kubernetes.io/pod-name"


def recorded(observed):
    return decode_record(applied(observed, "ConfigMap", ["db-members"])["data"])


def status(observed):
    return analyze(observed).status["import"]


def removing(ours="abc", source="xyz", **fields):
    return importing(ours, source, stage="Removing", **{"leader": "a", **fields})


@pytest.mark.parametrize(
    ("observed", "actions"),
    [
        (importing(""), ["AddLearner db-0"]),
        (importing("a", learner="a"), ["PromoteMember db-0"]),
        (importing("a", learner="a", behind="a"), []),
        (importing("a", learner="a", down="z"), []),
        (importing("ab"), ["AddLearner db-2"]),
        (importing("abc", learner="c", leader="a"), ["MoveLeader old-z"]),
        (importing("abc", learner="c", lost="c"), ["RemoveMember db-2"]),
        (importing("abc", learner="c", lost="a"), ["RemoveMember db-0"]),
        (importing("abc", learner="c", outdated="abc"), ["Delete Pod db-2"]),
        (importing("ab", "xy"), ["RemoveMember db-1"]),
        (importing("abc", learner="c", stage="Promoting"), ["PromoteMember db-2"]),
        (removing(leader="x"), ["MoveLeader db-2"]),
        (removing(), ["RemoveMember old-x"]),
        (removing(down="z"), ["RemoveMember old-z"]),
        (removing(down="c"), []),
        (removing(source="xy", down="bcx"), []),
        (replace(removing(), alarms=(Alarm(1, NOSPACE),)), []),
        (importing("abc", learner="c", stage="Aborting"), ["RemoveMember db-2"]),
        (importing("ab", stage="Aborting", leader="b"), ["MoveLeader old-z"]),
        (importing("ab", stage="Aborting", down="a"), ["RemoveMember db-0"]),
        (importing("ab", stage="Aborting", down="yz"), []),
    ],
)
def test_next_action(observed, actions):
    assert next_actions(observed) == actions


@pytest.mark.parametrize(
    ("source", "ours", "learner"), [("x", "a", "a"), ("xy", "ab", "b"), ("xyz", "abc", "c"), ("xyzvw", "abc", "")]
)
def test_source_keeps_its_majority_until_the_cutover(source, ours, learner):
    observed = importing(ours, source, learner=learner)
    assert next_actions(observed) == []
    assert status(observed)["phase"] == "ReadyForCutover"
    assert "etcdctl member remove on the source for 100" in status(observed)["message"]
    assert recorded(importing(ours, source, learner=learner, request=CUTOVER)).importing.stage == "Promoting"


def test_learner_that_has_waited_for_days_is_not_removed_for_lagging():
    observed = importing("abc", learner="c", behind="c")
    aged = tuple(replace(m, pod_seconds=1e6) for m in observed.members)
    assert next_actions(replace(observed, members=aged)) == []


@pytest.mark.parametrize(
    ("links", "problem"),
    [
        ({"unreached": (0x901,)}, "db-0 has not reached http://db-1.old.default.svc:2380"),
        ({"not_reached_by": (0x902,)}, "old-z of the source has not reached http://db-0.db.default.svc:2380"),
    ],
)
def test_no_promotion_until_every_source_member_is_linked_both_ways(links, problem):
    observed = replace(importing("a", learner="a", request=CUTOVER), source=SourceObservation(**links))
    assert (next_actions(observed), reasons(observed)) == ([], ["Joining"])
    assert problem in unmet_precondition(PromoteMember("db-0", 0x100), observed)
    overdue = replace(observed, members=tuple(replace(m, pod_seconds=100.0) for m in observed.members))
    assert reasons(overdue) == ["ImportBlocked"]
    assert problem in status(overdue)["message"]


def test_joining_member_finds_every_peer_url_but_only_its_own_name():
    observed = importing("a", learner="a", unstarted="a")
    twice = replace(observed.members[1], other_urls=("http://10.0.0.9:2380",))
    record = recorded(replace(observed, members=(observed.members[0], twice, *observed.members[2:])))
    assert len(record.initial_cluster) == 5
    assert [pod for pod in ("db-0", "db-1", "db-2") if record.may_start_empty(pod)] == ["db-0"]
    silent = replace(observed, members=(), record=record)
    assert applied(silent, "StatefulSet")["spec"]["replicas"] == 1, "the source's pods have names like ours"


def test_nothing_else_acts_on_the_cluster():
    schedule = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "backups"}}
    fields = {"version": "3.7.3", "snapshots": [schedule], "auth": {"rootPasswordSecret": {"name": "root"}}}
    observed = importing("ab", size=1, outdated="ab", **fields)
    unstarted = source_member("v", down="v", started=False)
    full = replace(observed, alarms=(Alarm(1, NOSPACE),))
    for each in (
        observed,
        full,
        replace(observed, members=(*observed.members, unstarted)),
        replace(observed, members=()),
    ):
        assert next_actions(each) == []
        assert not any(step.action.object["kind"] == "CronJob" for step in analyze(each).steps)
        assert applied(each, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["image"].endswith("3.6.16")


def test_members_that_the_source_keeps_removing_are_added_with_backoff():
    observed = importing("a")
    gone = replace(observed, members=observed.members[1:], now=100.0)
    assert recorded(gone).importing.departures == 1
    assert next_actions(gone) == ["Delete PersistentVolumeClaim data-db-0", "Delete Pod db-0"]
    again = replace(gone, import_state=replace(gone.import_state, departures=2, last_departure=90.0))
    assert next_actions(again) == []
    assert "coreos/etcd-operator" in status(again)["message"]


def test_cutover_removes_a_member_that_added_itself_again_but_no_stranger():
    observed = removing(source="x")
    returned = replace(observed.members[-1], id=0xABC, name="", started=False, alive=False)
    assert next_actions(replace(observed, members=(*observed.members[:3], returned))) == [
        f"RemoveMember {returned.url}"
    ]
    stranger = replace(observed, members=(*observed.members[:3], source_member("w")))
    assert next_actions(stranger) == []
    assert recorded(stranger).importing.stage == "Completed"


def test_abort_wins_before_the_cutover_and_is_ignored_after_it_began():
    both = {**CUTOVER, **ABORT}
    assert recorded(importing("abc", learner="c", request=both)).importing.stage == "Aborting"
    assert recorded(importing("ab", known=False, request=both)).importing.stage == "Aborting"
    assert (status(checking(request=both))["phase"], analyze(checking(request=both)).steps) == ("Aborted", ())
    late = importing("abc", learner="c", stage="Promoting", request=ABORT)
    assert next_actions(late) == ["PromoteMember db-2"]
    assert any("spec.importFrom.abort" in c.message for c in analyze(late).conditions if c.type == "FieldsNotActedOn")


def test_abort_deletes_volumes_only_once_the_source_lists_no_new_member():
    empty = importing("", stage="Aborting")
    before = importing("a", stage="Aborting")
    left = replace(empty, claims=before.claims)
    assert next_actions(replace(left, members=())) == []
    assert next_actions(left) == ["Delete PersistentVolumeClaim data-db-0"]
    assert next_actions(empty) == ["Delete StatefulSet db"]
    record = recorded(replace(empty, stateful_set=None))
    assert (record.importing, record.existing, record.cluster_id) == (ImportState(stage="Aborted"), True, 0)


@pytest.mark.parametrize(
    ("call", "observed", "blocker"),
    [
        (PromoteMember("db-2", 0x102), importing("abc", learner="c"), "keep their majority"),
        (PromoteMember("db-0", 0x100), importing("a", learner="a", stage="Aborting"), "keep their majority"),
        (AddLearner("db-0", "url"), importing("", stage="Aborting"), "aborting"),
        (RemoveMember("old-y", 0x901), importing("abc", stage="Promoting"), "not part of the cutover"),
        (RemoveMember("old-y", 0x901), removing(down="c"), "healthy voters"),
        (RemoveMember("old-x", 0x900), removing(leader="x"), "old-x is the leader"),
    ],
)
def test_call_is_checked_against_the_live_state(call, observed, blocker):
    assert blocker in unmet_precondition(call, observed)


def test_client_service_never_selects_a_learner_that_counts_as_ready():
    def selected(ours, version, **fields):
        observed = importing(ours, version=version, made=version, **fields)
        return applied(observed, "Service", ["db-client"])["spec"]["selector"].get(POD_NAME)

    assert selected("abc", "3.5.19", learner="c") is None
    assert selected("abc", "3.5.18", learner="c") == "db-0"
    assert selected("abc", "3.4.34", learner="c", down="a") == "db-1"
    assert selected("a", "3.4.34", learner="a", source="x") == "none"


def success_threshold(observed):
    (container,) = applied(observed, "StatefulSet")["spec"]["template"]["spec"]["containers"]
    return container["readinessProbe"].get("successThreshold")


def test_one_successful_probe_does_not_put_a_joining_learner_into_the_client_service():
    started = recorded(checking()).importing
    assert success_threshold(replace(importing("ab"), import_state=started)) == 2


@pytest.mark.parametrize(
    ("stored", "expected"), [('{"stage":"Removing"}', None), ('{"stage":"Removing","successThreshold":2}', 2)]
)
def test_readiness_probe_survives_an_operator_upgrade_and_the_end_of_the_import(stored, expected):
    state = replace(decode_import_state(stored), sources=removing().import_state.sources)
    assert success_threshold(replace(removing(), import_state=state)) == expected
    completed = recorded(replace(removing(source=""), import_state=state)).importing
    assert completed.stage == "Completed"
    assert success_threshold(replace(cluster(), import_state=completed)) == expected


def test_members_accept_the_names_of_the_source_only_during_the_import():
    def flags(observed):
        config = desired_tls_config("db", observed.spec.tls)
        observed = replace(observed, tls=TlsObservation(config=config))
        return " ".join(applied(observed, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["args"])

    tls = {"mode": "Secrets", "peerSecret": "peer"}
    assert "--peer-client-cert-auth=true" in flags(importing("ab", tls=tls))
    assert "allowed-hostname" not in flags(importing("ab", tls=tls))
    assert "allowed-hostname" in flags(cluster(tls=tls))


def test_cluster_is_available_only_through_a_voter_of_its_own():
    def available(observed):
        return next(c.status for c in analyze(observed).conditions if c.type == "Available")

    assert [available(o) for o in (checking(), importing("a", learner="a"), importing("a"))] == [
        "False",
        "False",
        "True",
    ]
    reported = analyze(importing("abc", learner="c")).status
    assert (reported["phase"], reported["size"], reported["readyMembers"]) == ("Creating", 2, 3)


def test_completed_or_late_import_leaves_the_cluster_to_the_usual_rules():
    late = cluster(size=5, importFrom={"endpoints": ["http://old:2379"], **CUTOVER})
    done = replace(late, import_state=ImportState(stage="Completed"))
    assert next_actions(late) == next_actions(done) == ["AddLearner db-3"]
    assert status(done)["phase"] == "Completed"
    assert analyze(done).annotations["triad.dev/etcd-import"] == 'default/db {"stage":"Completed"}'
    assert "triad.dev/etcd-import" not in analyze(late).annotations
    assert "only to a new cluster" in next(c.message for c in analyze(late).conditions if c.type == "FieldsNotActedOn")


@pytest.mark.parametrize("source", ["xyz", "xy"], ids=["whole", "a preStop hook removed a member"])
@pytest.mark.parametrize("fault", ["voter down", "learner down", "alarm", "not ready"])
def test_cutover_does_not_begin_with_a_fault(source, fault):
    down = {"voter down": "b", "learner down": "c"}.get(fault, "")
    observed = importing("abc", source, learner="c", down=down, request=CUTOVER)
    observed = replace(observed, import_state=replace(observed.import_state, revision=50))
    if fault == "alarm":
        observed = replace(observed, alarms=(Alarm(0x100, NOSPACE),))
    if fault == "not ready":
        observed = replace(observed, pods=tuple(replace(pod, ready=False) for pod in observed.pods))
    assert recorded(observed).importing.stage == "Joining"


def test_source_stays_while_the_client_service_has_no_ready_pod():
    observed = removing(leader="a")
    observed = replace(observed, pods=tuple(replace(pod, ready=False) for pod in observed.pods))
    assert next_actions(observed) == []
    assert "to become ready" in status(observed)["message"]
