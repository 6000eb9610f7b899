"""Skipping a blocking rule by name, and what stays blocked."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from es_operator.analyze import analyze
from es_operator.backup.observation import BackupObservation
from es_operator.cluster.calls import EnableAllocation, RestartNode
from es_operator.cluster.observation import Observation
from es_operator.rollout.overrides import NEVER_SKIPPED, SKIP_ANNOTATION, SKIPPABLE
from es_operator.settings.observation import ALLOCATION_SETTING, EXCLUDE_SETTING
from es_operator.workload.observation import Pvc
from tests.support.es.observations import (
    NOW,
    asks_for,
    copies,
    health,
    next_calls,
    node_set,
    outdated,
    replaced,
    running,
    spec_of,
    waits_for,
    with_cluster,
)
from tests.unit.es_operator.upgrade.test_rules import blocked_by, given, on, templates, upgrade

EVERYTHING = ",".join(SKIPPABLE | NEVER_SKIPPED)
SETS = (node_set("m", 3, roles=["master"]), node_set("d", 3, roles=["data"]))
D0 = "c-es-d-0"
D1 = "c-es-d-1"
D2 = "c-es-d-2"
M1 = "c-es-m-1"
M2 = "c-es-m-2"


def skipping(observed: Observation, names: str) -> Observation:
    return replaced(observed, meta=replace(observed.meta, annotations={SKIP_ANNOTATION: names}))


def rolling(*names: str, **cluster: Any) -> Observation:
    return with_cluster(outdated(running(spec_of(*SETS)), *(names or (D0,))), **cluster)


def with_pod(observed: Observation, name: str, **changes: Any) -> Observation:
    return replaced(observed, pods=tuple(replace(p, **changes) if p.name == name else p for p in observed.pods))


def down(observed: Observation, name: str, failure_reason: str = "Unschedulable") -> Observation:
    assert observed.cluster is not None
    observed = with_cluster(observed, nodes=tuple(n for n in observed.cluster.nodes if n.name != name))
    return with_pod(observed, name, ready=False, failure_reason=failure_reason, created=NOW - 30)


def restarted(observed: Observation) -> list[str]:
    return [call.pod for call in next_calls(observed) if isinstance(call, RestartNode)]


def condition(observed: Observation) -> Any:
    return next((c for c in analyze(observed).conditions if c.type == "RulesSkipped"), None)


BLOCKED_RESTARTS = {
    "Red": rolling(health=health("red")),
    "Recovering": rolling(health=health("yellow", initializing_shards=1)),
    "AllocationDisabled": rolling(settings={ALLOCATION_SETTING: "none"}),
    "SnapshotRuns": rolling(snapshots=("nightly",)),
    "NodesMissing": down(rolling(), D2),
    "PodsNotReady": with_pod(rolling(), D2, ready=False),
    "LastShardCopy": rolling(health=health("yellow"), copies=copies("logs", D0, "")),
    "ExcludedByHand": rolling(settings={EXCLUDE_SETTING: D0}, copies=copies("logs", D0, D1)),
}


@pytest.mark.parametrize("rule", BLOCKED_RESTARTS)
def test_only_its_own_name_skips_a_restart_rule(rule: str) -> None:
    observed = BLOCKED_RESTARTS[rule]
    plan = analyze(observed)
    assert plan.status["pendingNodes"][0]["heldBy"] == rule
    assert f"add {rule} to the annotation {SKIP_ANNOTATION}" in plan.reasons[0].message
    assert waits_for(skipping(observed, ",".join(SKIPPABLE - {rule}))) == rule
    assert restarted(skipping(observed, rule)) == [D0]


def test_a_master_can_be_upgraded_ahead_of_a_blocked_node() -> None:
    blocked = with_cluster(upgrade("8.19.0", "8.19.4", *SETS), health=health("yellow"), copies=copies("logs", D0, ""))
    observed = outdated(templates(blocked, "8.19.4"), D0, M2)
    assert (restarted(observed), restarted(skipping(observed, "OthersFirst"))) == ([], [M2])


def test_allocation_that_the_user_disabled_is_not_overwritten() -> None:
    calls = next_calls(skipping(BLOCKED_RESTARTS["AllocationDisabled"], "AllocationDisabled"))
    assert not any(isinstance(call, EnableAllocation) for call in calls)


def test_a_bad_edit_stops_although_missing_nodes_are_skipped() -> None:
    observed = skipping(down(down(rolling(), D2), D1, "CrashLoopBackOff"), EVERYTHING)
    assert waits_for(observed) == "NodesMissing"
    assert "at most spec.maxUnavailable (1)" in analyze(observed).reasons[0].message


def test_a_starting_node_is_waited_for_next_to_a_missing_one() -> None:
    observed = asks_for(down(down(rolling(), D2), D1, failure_reason=""), spec_of(*SETS, maxUnavailable=2))
    assert waits_for(skipping(observed, EVERYTHING)) == "NodesStart"


@pytest.mark.parametrize("observed", [down(rolling(M1), M2), with_pod(rolling(M1), M2, ready=False)])
def test_no_skipped_rule_costs_the_quorum(observed: Observation) -> None:
    assert waits_for(skipping(observed, EVERYTHING)) == "MastersMissing"


def test_a_master_restarts_while_a_data_node_is_missing() -> None:
    assert restarted(skipping(down(rolling(M1), D2), "NodesMissing")) == [M1]


def test_a_pod_whose_volume_would_go_is_never_restarted() -> None:
    pvc = Pvc(name=f"data-{D0}", uid="u", node=D0, terminating=True)
    observed = skipping(replaced(rolling(), claims=(pvc,)), EVERYTHING)
    assert (restarted(observed), analyze(observed).reasons[0].code) == ([], "PVCTerminating")
    assert SKIP_ANNOTATION not in analyze(observed).reasons[0].message


def without_snapshot() -> Observation:
    nightly = {"name": "nightly", "schedule": "@daily", "destination": {"bucket": "backups"}}
    observed = asks_for(upgrade("8.18.0", "8.19.0"), spec_of(snapshots=[nightly]))
    return replaced(observed, snapshots=BackupObservation())


BLOCKED_UPGRADES = {
    "UpgradeRefused": upgrade("9.1.10", "9.2.0"),
    "DeprecationsCritical": upgrade("7.17.29", "8.19.0", deprecated=("Java 11 is required",)),
    "FeatureMigrationFailed": upgrade("7.17.29", "8.19.0", features="ERROR"),
    "MigrationChecks": upgrade("7.17.29", "8.19.0", migration_error="/_migration/deprecations: 500"),
    "Red": with_cluster(upgrade("8.18.0", "8.19.0"), health=health("red")),
    "SnapshotRuns": with_cluster(upgrade("8.18.0", "8.19.0"), snapshots=("nightly",)),
    "NodesMissing": down(upgrade("8.18.0", "8.19.0", *SETS), D2),
    "PreUpgradeSnapshot": without_snapshot(),
}


@pytest.mark.parametrize("rule", BLOCKED_UPGRADES)
def test_an_upgrade_check_is_skipped_by_its_name_or_its_reason(rule: str) -> None:
    observed = BLOCKED_UPGRADES[rule]
    reason = blocked_by(observed)
    assert f"add {rule} to the annotation" in analyze(observed).reasons[-1].message
    assert blocked_by(skipping(observed, ",".join(SKIPPABLE - {rule, reason}))) == reason
    assert given(skipping(observed, rule)) == given(skipping(observed, reason)) == str(observed.version)


def test_the_checks_after_a_skipped_one_still_run() -> None:
    observed = upgrade("7.17.28", "8.5.0", deprecated=("Java 11 is required",))
    assert blocked_by(skipping(observed, "UpgradeRefused")) == "DeprecationsCritical"


def test_the_next_major_that_the_operator_does_not_know_can_be_allowed() -> None:
    observed = upgrade("9.40.0", "10.0.0")
    assert (blocked_by(observed), given(skipping(observed, "UpgradeRefused"))) == ("UpgradeRefused", "10.0.0")


@pytest.mark.parametrize(
    ("observed", "reason"),
    [
        (upgrade("9.2.0", "8.19.0"), "DowngradeRefused"),
        (upgrade("7.17.29", "9.2.0"), "UpgradeRefused"),
        (upgrade("8.19.0", "9.0.8"), "UpgradeRefused"),
        (upgrade("7.17.29", "8.19.0", incompatible_indices=("logs",)), "IndicesTooOld"),
        (upgrade("7.17.29", "8.19.0", error="/_all/_settings: 429"), "UpgradeWaits"),
        (on(upgrade("8.18.0", "8.19.0"), "8.17.0", "c-es-all-1"), "UpgradeWaits"),
    ],
)
def test_a_version_that_could_not_run_stays_refused(observed: Observation, reason: str) -> None:
    assert blocked_by(skipping(observed, EVERYTHING)) == reason
    assert SKIP_ANNOTATION not in analyze(observed).reasons[-1].message


def test_skipped_rules_are_reported_even_while_nothing_is_blocked() -> None:
    assert condition(running()) is condition(skipping(running(), " , ")) is None
    found = condition(skipping(running(), "SnapshotRuns, Red"))
    assert (found.status, found.reason) == ("True", "SkippedByAnnotation")
    assert found.message.startswith("Skipping Red, SnapshotRuns until")


@pytest.mark.parametrize(
    ("names", "status", "reason", "text"),
    [
        ("red", "False", "RuleUnknown", "No rule is named 'red'."),
        ("Red,*", "True", "RuleUnknown", "No rule is named '*'."),
        ("DowngradeRefused", "False", "RuleNotSkippable", "DowngradeRefused cannot be skipped."),
        ("x" * 100_000, "False", "RuleUnknown", "No rule is named 'xxx"),
    ],
    ids=["lowercase", "wildcard", "never", "long"],
)
def test_other_names_are_reported_with_the_valid_ones(names: str, status: str, reason: str, text: str) -> None:
    found = condition(skipping(running(), names))
    assert (found.status, found.reason) == (status, reason)
    assert text in found.message
    assert all(name in found.message for name in SKIPPABLE)
    assert len(found.message) < 1000
