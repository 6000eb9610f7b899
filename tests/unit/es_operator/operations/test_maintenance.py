"""Restarts and upgrades wait for a maintenance window. Repairs, scaling and a step in progress do not."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.plan import Apply
from es_operator.analyze import analyze
from es_operator.cluster.calls import EnableAllocation, LowerReplicas, ReplaceBrokenPod, RestartNode
from es_operator.settings.observation import ALLOCATION_SETTING
from es_operator.upgrade.observation import UpgradeObservation
from tests.support.es.observations import (
    CLOSED_WINDOW,
    OPEN_WINDOW,
    asks_for,
    condition,
    emptying,
    health,
    next_calls,
    node_set,
    outdated,
    replaced,
    running,
    spec_of,
    with_cluster,
)


def applied_versions(observed):
    applied = (s.action.object for s in analyze(observed).steps if isinstance(s.action, Apply))
    return {m["metadata"]["annotations"]["triad.dev/version"] for m in applied if m["kind"] == "StatefulSet"}


def test_restart_waits_for_the_window_and_the_status_says_until_when():
    observed = outdated(running(spec_of(**CLOSED_WINDOW)))
    plan = analyze(observed)
    pending = condition(observed, "MaintenancePending")
    assert next_calls(observed) == []
    assert pending.status == "True"
    assert "a restart of c-es-all-2, c-es-all-1, c-es-all-0" in pending.message
    assert "2023-11-15T02:00:00Z" in pending.message
    assert (plan.status["phase"], condition(observed, "Progressing").status) == ("Running", "False")
    assert {node["heldBy"] for node in plan.status["pendingNodes"]} == {"MaintenancePending"}


def test_restart_runs_in_the_window():
    assert isinstance(next_calls(outdated(running(spec_of(**OPEN_WINDOW))))[-1], RestartNode)


def test_allocation_is_enabled_again_when_the_window_closes_between_two_restarts():
    observed = outdated(running(spec_of(**CLOSED_WINDOW)), "c-es-all-0")
    assert next_calls(with_cluster(observed, settings={ALLOCATION_SETTING: "primaries"})) == [EnableAllocation(None)]


def test_version_reaches_the_template_only_in_the_window():
    for version in ("8.19.4", "9.2.4"):
        waiting = asks_for(running(), spec_of(version=version, **CLOSED_WINDOW))
        assert applied_versions(waiting) == {"8.19.0"}
        assert f"the upgrade to {version}" in condition(waiting, "MaintenancePending").message
        assert analyze(waiting).reasons == ()
        assert applied_versions(asks_for(running(), spec_of(version=version, **OPEN_WINDOW))) == {version}


def test_obstacle_to_an_upgrade_is_reported_before_the_window_but_nothing_is_prepared():
    waiting = asks_for(running(), spec_of(version="9.2.4", **CLOSED_WINDOW))
    old = with_cluster(waiting, survey=UpgradeObservation(incompatible_indices=("logs",)))
    assert condition(old, "VersionAsAsked").reason == "IndicesTooOld"
    assert next_calls(with_cluster(waiting, survey=UpgradeObservation(features="MIGRATION_NEEDED"))) == []


def test_half_finished_upgrade_continues_only_while_replicas_are_unassigned():
    observed = outdated(running(spec_of(version="8.19.4", **CLOSED_WINDOW)), "c-es-all-0")
    first, *others = observed.cluster.nodes
    observed = with_cluster(observed, nodes=(replace(first, version="8.19.0"), *others))
    assert next_calls(observed) == []
    assert isinstance(next_calls(with_cluster(observed, health=health("yellow")))[-1], RestartNode)


def test_repairs_and_scaling_do_not_wait():
    observed = outdated(running(spec_of(**CLOSED_WINDOW)), "c-es-all-2")
    crashed = replace(observed.pods[2], ready=False, failure_reason="CrashLoopBackOff")
    broken = with_cluster(replaced(observed, pods=(*observed.pods[:2], crashed)), nodes=observed.cluster.nodes[:2])
    assert next_calls(broken) == [ReplaceBrokenPod("c-es-all-2", "uid-c-es-all-2")]
    masters = node_set("m", roles=["master"])
    large = running(spec_of(masters, node_set("d", 3, roles=["data"])))
    smaller = asks_for(large, spec_of(masters, node_set("d", 2, roles=["data"]), **CLOSED_WINDOW))
    smaller = with_cluster(smaller, settings=emptying("c-es-d-2"))
    assert [type(call) for call in next_calls(smaller)] == [LowerReplicas]
