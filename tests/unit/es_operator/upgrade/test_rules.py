"""Which version the nodes get, the checks before an upgrade, and when it can still be reverted."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Apply
from common.features.backups.schedules.observation import ObservedRun
from es_operator.analyze import analyze
from es_operator.api.snapshots import SnapshotSummary
from es_operator.api.versions import Version, parse_version
from es_operator.backup.observation import BackupObservation
from es_operator.cluster.calls import MigrateFeatures, RestartNode, SetMinimumMasters
from es_operator.cluster.elasticsearch import ClusterState
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import IMAGE_KEY, INITIAL_MASTERS_KEY, VERSION_KEY, ClusterRecord
from es_operator.membership.bootstrap import desired_config_map, initial_masters
from es_operator.membership.scaling import desired_workloads
from es_operator.settings.observation import MINIMUM_MASTERS_SETTING
from es_operator.upgrade.observation import UpgradeObservation
from es_operator.upgrade.rules import target_release
from tests.support.es.observations import (
    NOW,
    UUID,
    asks_for,
    health,
    new,
    next_calls,
    node_set,
    outdated,
    replaced,
    running,
    spec_of,
    with_cluster,
)

OF_2017 = {"client-node-replicas": 2, "master-node-replicas": 3, "data-node-replicas": 2}


def upgrade(before: str, desired: str, *node_sets: dict[str, Any], **survey: Any) -> Observation:
    """Return a healthy cluster of one version whose spec requests another."""
    observed = with_cluster(running(spec_of(*node_sets, version=before)), survey=UpgradeObservation(**survey))
    return asks_for(observed, spec_of(*node_sets, version=desired))


def on(observed: Observation, version: str, *names: str) -> Observation:
    """Make these nodes run this version."""
    assert observed.cluster is not None
    nodes = tuple(msgspec.structs.replace(n, version=version) if n.name in names else n for n in observed.cluster.nodes)
    return with_cluster(observed, nodes=nodes)


def templates(observed: Observation, version: str) -> Observation:
    """Give the StatefulSets this version."""
    parsed = parse_version(version)
    sets = tuple(msgspec.structs.replace(w, version=parsed, image=f"es:{version}") for w in observed.workloads)
    return replaced(observed, workloads=sets)


def given(observed: Observation) -> str:
    """Return the version that the templates get."""
    return str(target_release(observed).version)


def blocked_by(observed: Observation) -> str:
    """Return why the templates do not get the requested version."""
    found = target_release(observed).blocker
    assert found is None or found in analyze(observed).reasons
    return found.code if found is not None else ""


@pytest.mark.parametrize(
    ("before", "desired"), [("6.8.23", "7.17.29"), ("7.17.29", "8.19.0"), ("8.19.0", "9.2.0"), ("8.19.0", "8.19.4")]
)
def test_supported_upgrade_is_applied_to_the_templates(before: str, desired: str) -> None:
    assert (given(upgrade(before, desired)), blocked_by(upgrade(before, desired))) == (desired, "")


def test_version_jump_is_refused_with_the_upgrade_path_and_blocks_nothing_else() -> None:
    observed = asks_for(running(spec_of(version="7.17.29")), spec_of(node_set(count=4), version="9.2.0"))
    assert (given(observed), blocked_by(observed)) == ("7.17.29", "UpgradeRefused")
    plan = analyze(observed)
    (why,) = [r.message for r in plan.reasons if r.code == "UpgradeRefused"]
    assert "8.19.6 -> 9.2.0" in why
    (manifest,) = [s.action.object for s in plan.steps if isinstance(s.action, Apply) and _is_stateful_set(s.action)]
    assert manifest["spec"]["replicas"] == 4
    assert manifest["spec"]["template"]["spec"]["containers"][0]["image"].endswith(":7.17.29")


def _is_stateful_set(action: Apply) -> bool:
    return bool(action.object["kind"] == "StatefulSet")


def test_version_can_be_reverted_before_any_node_starts_on_it() -> None:
    edited = outdated(templates(running(), "9.2.0"))
    assert (given(edited), blocked_by(edited)) == ("8.19.0", "")


def test_later_downgrade_is_refused_and_stops_the_rollout() -> None:
    begun = outdated(templates(running(), "9.2.0"), "c-es-all-0", "c-es-all-1")
    observed = on(begun, "9.2.0", "c-es-all-2")
    assert (given(observed), blocked_by(observed)) == ("9.2.0", "DowngradeRefused")
    assert next_calls(observed) == []
    assert "Set the version to 9.2.0 to continue" in analyze(observed).reasons[0].message


def test_node_that_fails_on_the_new_version_counts_as_started() -> None:
    """A node marks its volume before it joins. A starting pod will do so; one that cannot pull its image will not."""
    observed = outdated(templates(running(), "9.2.0"), "c-es-all-0", "c-es-all-1")
    assert observed.cluster is not None
    away = with_cluster(observed, nodes=observed.cluster.nodes[:2])
    assert blocked_by(away) == "DowngradeRefused"
    *others, last = away.pods
    starts = msgspec.structs.replace(last, started=False, ready=False, created=NOW - 60)
    assert blocked_by(replaced(away, pods=(*others, starts))) == "DowngradeRefused"
    for never in ({"failure_reason": "ImagePullBackOff"}, {"created": NOW - 3600}):
        assert blocked_by(replaced(away, pods=(*others, msgspec.structs.replace(starts, **never)))) == ""


def test_downgrade_error_reveals_an_unobserved_upgrade() -> None:
    """The node started on the newer version and died while the operator was down, and the edit was then reverted."""
    error = "cannot downgrade a node from version [8.19.4] to version [8.19.0]"
    observed = running()
    assert observed.cluster is not None
    ends = tuple(
        msgspec.structs.replace(p, exit_error=error, ready=False) if p.name.endswith("2") else p for p in observed.pods
    )
    observed = with_cluster(replaced(observed, pods=ends), nodes=observed.cluster.nodes[:2])
    assert (given(observed), blocked_by(observed)) == ("8.19.4", "DowngradeRefused")


def test_started_version_is_recorded_with_its_image() -> None:
    data = desired_config_map(running(), target_release(running()))["data"]
    assert (data[VERSION_KEY], data[IMAGE_KEY]) == ("8.19.0", "docker.elastic.co/elasticsearch/elasticsearch:8.19.0")
    assert VERSION_KEY not in desired_config_map(new(), target_release(new()))["data"], (
        "the version can change freely before any node starts"
    )


def test_refused_version_keeps_the_running_image() -> None:
    spec = spec_of(version="7.17.29", image="mine/es:a")
    observed = asks_for(running(spec), spec_of(version="9.2.0", image="mine/es:b"))
    assert target_release(observed).image == "mine/es:a"
    without_sets = replaced(observed, workloads=(), record=ClusterRecord((), UUID, Version(7, 17, 29), "mine/es:a"))
    assert target_release(without_sets).image == "mine/es:a"


@pytest.mark.parametrize(("desired", "then"), [("8.19.4", ("8.19.4", "")), ("9.2.0", ("7.17.29", "UpgradeRefused"))])
def test_unformed_cluster_upgrades_immediately_but_skips_no_major(desired: str, then: Any) -> None:
    """Nodes that started on 7 may have formed a cluster unobserved, and have marked their volumes in any case."""
    started = replaced(new(spec_of(version=desired)), record=ClusterRecord(("c-es-all-0",), "", Version(7, 17, 29)))
    assert (given(started), blocked_by(started)) == then


def test_version_jump_during_bootstrap_is_refused() -> None:
    """The pods are still pulling the older image, and the newer version would not start on their volumes."""
    observed = outdated(templates(upgrade("6.8.23", "8.19.0"), "8.19.0"))
    assert (given(observed), blocked_by(observed)) == ("6.8.23", "UpgradeRefused")


@pytest.mark.parametrize(
    ("survey", "reason", "expected"),
    [
        ({"incompatible_indices": ("logs-2019", "logs-2020")}, "IndicesTooOld", "logs-2019, logs-2020"),
        ({"deprecated": ("logs: field names are off",)}, "DeprecationsCritical", "field names are off"),
        ({"features": "IN_PROGRESS"}, "UpgradeWaits", "system indices"),
        ({"features": "ERROR"}, "FeatureMigrationFailed", "_migration/system_features"),
    ],
)
def test_major_upgrade_blockers_are_reported(survey: dict[str, Any], reason: str, expected: str) -> None:
    observed = upgrade("7.17.29", "8.19.0", **survey)
    assert (given(observed), blocked_by(observed)) == ("7.17.29", reason)
    assert expected in analyze(observed).reasons[-1].message


@pytest.mark.parametrize(("index", "rollover"), [(".ds-ilm-history-5-2024.01.01-000001", True), ("logs-2019", False)])
def test_old_backing_index_needs_a_rollover_first(index: str, rollover: bool) -> None:
    """A data stream's write index cannot be deleted, and a write block on it stops the stream."""
    message = analyze(upgrade("8.19.0", "9.2.0", incompatible_indices=(index,))).reasons[-1].message
    assert index in message
    assert ("POST <data stream>/_rollover" in message) == rollover


def test_system_indices_are_migrated_first() -> None:
    assert next_calls(upgrade("7.17.29", "8.19.0", features="MIGRATION_NEEDED")) == [MigrateFeatures()]


def test_upgrade_waits_for_all_nodes_on_one_version_and_for_snapshots() -> None:
    observed = upgrade("7.17.29", "8.19.0")
    assert observed.cluster is not None
    assert blocked_by(on(observed, "7.16.0", "c-es-all-1")) == "UpgradeRefused", "7.16 must be upgraded to 7.17 first"
    assert blocked_by(with_cluster(observed, nodes=observed.cluster.nodes[:2])) == "UpgradeWaits"
    assert blocked_by(with_cluster(observed, health=health("red"))) == "UpgradeWaits"
    assert blocked_by(with_cluster(observed, health=health("yellow"))) == ""
    assert blocked_by(with_cluster(observed, snapshots=("nightly",))) == "UpgradeWaits"
    assert blocked_by(replaced(observed, cluster=None)) == "UpgradeWaits"


def test_pre_upgrade_snapshot_is_taken_last_and_waited_for() -> None:
    nightly = {"name": "nightly", "schedule": "@daily", "destination": {"bucket": "backups"}}
    before, after = (spec_of(version=version, snapshots=[nightly]) for version in ("7.17.29", "8.19.0"))
    observed = asks_for(with_cluster(running(before), survey=UpgradeObservation()), after)
    name = "c-before-8-19-0-1-1"
    assert (given(observed), blocked_by(observed)) == ("7.17.29", "UpgradeWaits")
    assert name in [a.object["metadata"]["name"] for s in analyze(observed).steps if isinstance(a := s.action, Apply)]
    runs: ObservedRun[SnapshotSummary] = ObservedRun(name=name, started=1.0)
    assert blocked_by(replaced(observed, snapshots=BackupObservation(runs=(runs,)))) == "UpgradeWaits"
    taken = msgspec.structs.replace(runs, ended=2.0, succeeded=True)
    assert given(replaced(observed, snapshots=BackupObservation(runs=(taken,)))) == "8.19.0"
    first = asks_for(with_cluster(running(before), survey=UpgradeObservation(incompatible_indices=("a",))), after)
    assert (blocked_by(first), [s for s in analyze(first).steps if name in str(s)]) == ("IndicesTooOld", [])


def test_cluster_never_runs_three_versions() -> None:
    observed = on(upgrade("8.18.0", "8.19.0"), "8.17.0", "c-es-all-1")
    assert (given(observed), blocked_by(observed)) == ("8.18.0", "UpgradeWaits")


def test_patch_upgrade_skips_the_checks() -> None:
    assert blocked_by(with_cluster(upgrade("8.19.0", "8.19.4"), health=health("red"))) == ""


def test_checks_are_not_repeated_once_the_templates_are_upgraded() -> None:
    under_way = outdated(templates(upgrade("7.17.29", "8.19.0"), "8.19.0"))
    assert blocked_by(with_cluster(under_way, health=health("red"), snapshots=("nightly",))) == ""


def test_legacy_client_nodes_wait_for_data_nodes_while_the_cluster_is_unreachable() -> None:
    """One reconcile without a response must not upgrade them all ahead of the data nodes."""
    before, after = ({"elastic-search-image": f"es:{version}", **OF_2017} for version in ("8.19.0", "8.19.4"))
    observed = asks_for(running(before, "2017"), after, "2017")
    assert observed.cluster is not None
    names = [n.name for n in observed.cluster.nodes]
    for state in (observed, replaced(observed, cluster=None), replaced(observed, cluster=ClusterState(uuid=""))):
        assert clients_image(state) == "es:8.19.0"
    assert clients_image(on(observed, "8.19.4", *names)) == "es:8.19.4"
    never_formed = replaced(observed, cluster=None, record=ClusterRecord())
    assert clients_image(never_formed) == "es:8.19.4"


def clients_image(observed: Observation) -> str:
    (manifest,) = [o for o in desired_workloads(observed, target_release(observed)) if o["kind"] == "Deployment"]
    return str(manifest["spec"]["template"]["spec"]["containers"][0]["image"])


# From 6 to 7, master election changes.


def test_single_6_master_is_listed_as_an_initial_master() -> None:
    one = (node_set("m", 1, roles=["master"]), node_set("d", 2, roles=["data"]))
    observed = upgrade("6.8.23", "7.17.29", *one)
    assert initial_masters(observed) == ("c-es-m-0",)
    data = desired_config_map(observed, target_release(observed))["data"]
    assert data[INITIAL_MASTERS_KEY] == "c-es-m-0"
    restarts = replaced(
        observed,
        cluster=ClusterState(uuid=""),
        record=ClusterRecord(("c-es-m-0",), UUID, Version(7, 17, 29)),
        reported_uuid=UUID,
    )
    assert initial_masters(restarts) == ("c-es-m-0",), "until it is elected"
    over = on(restarts_over(restarts, observed), "7.17.29", "c-es-m-0", "c-es-d-0", "c-es-d-1")
    assert initial_masters(over) == ()


def restarts_over(observed: Observation, before: Observation) -> Observation:
    return replaced(observed, cluster=before.cluster)


def test_three_masters_need_no_list() -> None:
    assert initial_masters(upgrade("6.8.23", "7.17.29")) == ()


def test_minimum_masters_is_kept_until_the_last_6_node_is_gone() -> None:
    """8 does not start while the setting is present."""
    observed = with_cluster(templates(upgrade("6.8.23", "7.17.29"), "7.17.29"), settings={MINIMUM_MASTERS_SETTING: "2"})
    mixed = on(observed, "7.17.29", "c-es-all-1", "c-es-all-2")
    assert SetMinimumMasters(None) not in next_calls(mixed)
    assert next_calls(on(mixed, "7.17.29", "c-es-all-0")) == [SetMinimumMasters(None)]


def test_pods_prevent_a_downgrade_without_a_record_or_a_master() -> None:
    observed = asks_for(outdated(running(spec_of(version="9.2.4"))), spec_of(version="7.17.29"))
    pods = tuple(msgspec.structs.replace(p, version=Version(9, 2, 4)) for p in observed.pods)
    observed = replaced(observed, pods=pods, record=None, cluster=None, reported_uuid="u")
    assert target_release(observed).version == Version(9, 2, 4)


def upgrade_with_edit(**run: Any) -> Observation:
    """An upgrade with a schedule, whose pods are outdated by the same edit. `run` describes the snapshot Job."""
    nightly = {"name": "nightly", "schedule": "@daily", "destination": {"bucket": "backups"}}
    before, after = (spec_of(version=version, snapshots=[nightly]) for version in ("8.18.8", "8.19.5"))
    runs = (ObservedRun(name="c-before-8-19-5-1-1", started=1.0, **run),) if run else ()
    return outdated(asks_for(running(before, snapshots=BackupObservation(runs=runs)), after))


def test_restarts_wait_for_the_snapshot_before_an_upgrade() -> None:
    plan = analyze(upgrade_with_edit())
    assert {node["heldBy"] for node in plan.status["pendingNodes"]} == {"UpgradeWaits"}
    assert "c-before-8-19-5-1-1" in [
        a.object["metadata"]["name"] for s in plan.steps if isinstance(a := s.action, Apply)
    ]
    assert next_calls(upgrade_with_edit(complaint="")) == []


def test_restarts_wait_for_the_migration_of_system_indices() -> None:
    assert next_calls(outdated(upgrade("7.17.29", "8.19.0", features="MIGRATION_NEEDED"))) == [MigrateFeatures()]
    assert next_calls(outdated(upgrade("7.17.29", "8.19.0", features="IN_PROGRESS"))) == []


def test_restarts_do_not_wait_for_a_snapshot_that_may_need_them() -> None:
    pending = upgrade_with_edit()
    with_ca = tuple(msgspec.structs.replace(w, s3_access='{"cas":{"s3":"1"}}') for w in pending.workloads)
    for observed in (
        upgrade_with_edit(ended=2.0, reason="SnapshotFailed"),
        upgrade_with_edit(complaint="Unschedulable"),
        replaced(pending, workloads=with_ca),
    ):
        assert isinstance(next_calls(observed)[-1], RestartNode)
