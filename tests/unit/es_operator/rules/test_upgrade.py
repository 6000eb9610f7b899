"""Which version the nodes get, what comes before, and what can still be taken back."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Apply
from common.snapshot.observation import ObservedRun
from es_operator.analyze import analyze
from es_operator.api.snapshots import SnapshotSummary
from es_operator.api.versions import Version, parse_version
from es_operator.observation.backup import BackupObservation
from es_operator.observation.calls import MigrateFeatures, SetMinimumMasters
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import ClusterState
from es_operator.observation.settings import MINIMUM_MASTERS_SETTING
from es_operator.observation.state import IMAGE_KEY, INITIAL_MASTERS_KEY, VERSION_KEY, ClusterRecord
from es_operator.observation.upgrade import UpgradeObservation
from es_operator.rules.bootstrap import desired_config_map, initial_masters
from es_operator.rules.scaling import desired_workloads
from es_operator.rules.upgrade import target_release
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


def upgrade(before: str, wanted: str, *node_sets: dict[str, Any], **survey: Any) -> Observation:
    """A healthy cluster of one version whose resource asks for another."""
    observed = with_cluster(running(spec_of(*node_sets, version=before)), survey=UpgradeObservation(**survey))
    return asks_for(observed, spec_of(*node_sets, version=wanted))


def on(observed: Observation, version: str, *names: str) -> Observation:
    """These nodes run this version."""
    assert observed.cluster is not None
    nodes = tuple(msgspec.structs.replace(n, version=version) if n.name in names else n for n in observed.cluster.nodes)
    return with_cluster(observed, nodes=nodes)


def templates(observed: Observation, version: str) -> Observation:
    """The StatefulSets say this version already."""
    made = parse_version(version)
    sets = tuple(msgspec.structs.replace(w, version=made, image=f"es:{version}") for w in observed.workloads)
    return replaced(observed, workloads=sets)


def given(observed: Observation) -> str:
    """The version that the templates get."""
    return str(target_release(observed).version)


def held(observed: Observation) -> str:
    """Why it is not the one that is asked for."""
    found = target_release(observed).blocker
    assert found is None or found in analyze(observed).reasons
    return found.code if found is not None else ""


@pytest.mark.parametrize(
    ("before", "wanted"), [("6.8.23", "7.17.29"), ("7.17.29", "8.19.0"), ("8.19.0", "9.2.0"), ("8.19.0", "8.19.4")]
)
def test_the_next_rung_is_given_to_the_templates(before: str, wanted: str) -> None:
    assert (given(upgrade(before, wanted)), held(upgrade(before, wanted))) == (wanted, "")


def test_a_jump_is_refused_with_the_rungs_and_nothing_else_waits_for_it() -> None:
    observed = asks_for(running(spec_of(version="7.17.29")), spec_of(node_set(count=4), version="9.2.0"))
    assert (given(observed), held(observed)) == ("7.17.29", "UpgradeRefused")
    plan = analyze(observed)
    (why,) = [r.message for r in plan.reasons if r.code == "UpgradeRefused"]
    assert "8.19.6 -> 9.2.0" in why
    (made,) = [s.action.object for s in plan.steps if isinstance(s.action, Apply) and _is_stateful_set(s.action)]
    assert made["spec"]["replicas"] == 4
    assert made["spec"]["template"]["spec"]["containers"][0]["image"].endswith(":7.17.29")


def _is_stateful_set(action: Apply) -> bool:
    return bool(action.object["kind"] == "StatefulSet")


def test_before_any_node_has_started_on_it_a_version_can_be_taken_back() -> None:
    edited = outdated(templates(running(), "9.2.0"))
    assert (given(edited), held(edited)) == ("8.19.0", "")


def test_afterwards_it_never_goes_back_and_no_further_node_follows() -> None:
    begun = outdated(templates(running(), "9.2.0"), "c-es-all-0", "c-es-all-1")
    observed = on(begun, "9.2.0", "c-es-all-2")
    assert (given(observed), held(observed)) == ("9.2.0", "DowngradeRefused")
    assert next_calls(observed) == []
    assert "set the version to 9.2.0 to go on" in analyze(observed).reasons[0].message


def test_a_node_that_fails_on_the_new_version_has_started_on_it_all_the_same() -> None:
    """It marks its volume before it joins. One that just starts will; an image that cannot be pulled never does."""
    observed = outdated(templates(running(), "9.2.0"), "c-es-all-0", "c-es-all-1")
    assert observed.cluster is not None
    away = with_cluster(observed, nodes=observed.cluster.nodes[:2])
    assert held(away) == "DowngradeRefused"
    *others, last = away.pods
    starts = msgspec.structs.replace(last, started=False, ready=False, created=NOW - 60)
    assert held(replaced(away, pods=(*others, starts))) == "DowngradeRefused"
    for never in ({"trouble": "ImagePullBackOff"}, {"created": NOW - 3600}):
        assert held(replaced(away, pods=(*others, msgspec.structs.replace(starts, **never)))) == ""


def test_a_node_that_ends_over_newer_data_tells_what_nobody_saw() -> None:
    """It started on the newer version and died while no operator looked, and then the edit was taken back."""
    told = "cannot downgrade a node from version [8.19.4] to version [8.19.0]"
    observed = running()
    assert observed.cluster is not None
    ends = tuple(
        msgspec.structs.replace(p, said=told, ready=False) if p.name.endswith("2") else p for p in observed.pods
    )
    observed = with_cluster(replaced(observed, pods=ends), nodes=observed.cluster.nodes[:2])
    assert (given(observed), held(observed)) == ("8.19.4", "DowngradeRefused")


def test_what_nodes_have_started_on_is_written_down_with_its_image() -> None:
    data = desired_config_map(running(), target_release(running()))["data"]
    assert (data[VERSION_KEY], data[IMAGE_KEY]) == ("8.19.0", "docker.elastic.co/elasticsearch/elasticsearch:8.19.0")
    assert VERSION_KEY not in desired_config_map(new(), target_release(new()))["data"], (
        "an edit in the first minute is free"
    )


def test_a_refused_version_leaves_the_image_that_ran() -> None:
    spec = spec_of(version="7.17.29", image="mine/es:a")
    observed = asks_for(running(spec), spec_of(version="9.2.0", image="mine/es:b"))
    assert target_release(observed).image == "mine/es:a"
    without_sets = replaced(observed, workloads=(), record=ClusterRecord((), UUID, Version(7, 17, 29), "mine/es:a"))
    assert target_release(without_sets).image == "mine/es:a"


@pytest.mark.parametrize(("wanted", "then"), [("8.19.4", ("8.19.4", "")), ("9.2.0", ("7.17.29", "UpgradeRefused"))])
def test_a_cluster_that_never_formed_goes_on_at_once_but_over_no_major_version(wanted: str, then: Any) -> None:
    """Nodes of 7 that started may have formed one while nobody looked, and have written their version anyway."""
    started = replaced(new(spec_of(version=wanted)), record=ClusterRecord(("c-es-all-0",), "", Version(7, 17, 29)))
    assert (given(started), held(started)) == then


def test_a_jump_that_was_asked_for_while_the_cluster_formed_is_refused_too() -> None:
    """Its nodes pulled the older image yet. The templates had the newer one by then, which ends over their volumes."""
    observed = outdated(templates(upgrade("6.8.23", "8.19.0"), "8.19.0"))
    assert (given(observed), held(observed)) == ("6.8.23", "UpgradeRefused")


@pytest.mark.parametrize(
    ("survey", "reason", "says"),
    [
        ({"incompatible_indices": ("logs-2019", "logs-2020")}, "IndicesTooOld", "logs-2019, logs-2020"),
        ({"deprecated": ("logs: field names are off",)}, "DeprecationsCritical", "field names are off"),
        ({"features": "IN_PROGRESS"}, "UpgradeWaits", "own indices"),
        ({"features": "ERROR"}, "FeatureMigrationFailed", "_migration/system_features"),
    ],
)
def test_what_stands_in_the_way_of_a_major_version_is_named(survey: dict[str, Any], reason: str, says: str) -> None:
    observed = upgrade("7.17.29", "8.19.0", **survey)
    assert (given(observed), held(observed)) == ("7.17.29", reason)
    assert says in analyze(observed).reasons[-1].message


def test_elasticsearchs_own_indices_are_brought_into_their_new_form_first() -> None:
    assert next_calls(upgrade("7.17.29", "8.19.0", features="MIGRATION_NEEDED")) == [MigrateFeatures()]


def test_an_upgrade_waits_until_all_are_there_on_one_version_and_no_snapshot_runs() -> None:
    observed = upgrade("7.17.29", "8.19.0")
    assert observed.cluster is not None
    assert held(on(observed, "7.16.0", "c-es-all-1")) == "UpgradeRefused", "7.16 must go to 7.17 first"
    assert held(with_cluster(observed, nodes=observed.cluster.nodes[:2])) == "UpgradeWaits"
    assert held(with_cluster(observed, health=health("red"))) == "UpgradeWaits"
    assert held(with_cluster(observed, health=health("yellow"))) == ""
    assert held(with_cluster(observed, snapshots=("nightly",))) == "UpgradeWaits"
    assert held(replaced(observed, cluster=None)) == "UpgradeWaits"


def test_last_of_all_a_snapshot_is_taken_and_waited_for() -> None:
    nightly = {"name": "nightly", "schedule": "@daily", "destination": {"bucket": "backups"}}
    before, after = (spec_of(version=version, snapshots=[nightly]) for version in ("7.17.29", "8.19.0"))
    observed = asks_for(with_cluster(running(before), survey=UpgradeObservation()), after)
    name = "c-before-8-19-0-1-1"
    assert (given(observed), held(observed)) == ("7.17.29", "UpgradeWaits")
    assert name in [a.object["metadata"]["name"] for s in analyze(observed).steps if isinstance(a := s.action, Apply)]
    runs: ObservedRun[SnapshotSummary] = ObservedRun(name=name, started=1.0)
    assert held(replaced(observed, snapshots=BackupObservation(runs=(runs,)))) == "UpgradeWaits"
    taken = msgspec.structs.replace(runs, ended=2.0, succeeded=True)
    assert given(replaced(observed, snapshots=BackupObservation(runs=(taken,)))) == "8.19.0"
    first = asks_for(with_cluster(running(before), survey=UpgradeObservation(incompatible_indices=("a",))), after)
    assert (held(first), [s for s in analyze(first).steps if name in str(s)]) == ("IndicesTooOld", [])


def test_three_versions_never_meet() -> None:
    observed = on(upgrade("8.18.0", "8.19.0"), "8.17.0", "c-es-all-1")
    assert (given(observed), held(observed)) == ("8.18.0", "UpgradeWaits")


def test_a_patch_release_waits_for_nothing_as_it_may_be_the_cure() -> None:
    assert held(with_cluster(upgrade("8.19.0", "8.19.4"), health=health("red"))) == ""


def test_what_was_checked_is_not_checked_again_once_the_templates_say_it() -> None:
    under_way = outdated(templates(upgrade("7.17.29", "8.19.0"), "8.19.0"))
    assert held(with_cluster(under_way, health=health("red"), snapshots=("nightly",))) == ""


def test_clients_of_2017_wait_for_the_data_nodes_also_while_nobody_answers() -> None:
    """One look that got no answer gave all of them the new version, before any data node had it."""
    before, after = ({"elastic-search-image": f"es:{version}", **OF_2017} for version in ("8.19.0", "8.19.4"))
    observed = asks_for(running(before, "2017"), after, "2017")
    assert observed.cluster is not None
    names = [n.name for n in observed.cluster.nodes]
    for look in (observed, replaced(observed, cluster=None), replaced(observed, cluster=ClusterState(uuid=""))):
        assert clients_image(look) == "es:8.19.0"
    assert clients_image(on(observed, "8.19.4", *names)) == "es:8.19.4"
    never_formed = replaced(observed, cluster=None, record=ClusterRecord())
    assert clients_image(never_formed) == "es:8.19.4"


def clients_image(observed: Observation) -> str:
    (made,) = [o for o in desired_workloads(observed, target_release(observed)) if o["kind"] == "Deployment"]
    return str(made["spec"]["template"]["spec"]["containers"][0]["image"])


# From 6 to 7: who elects the master changes.


def test_a_single_master_of_6_is_told_that_it_may_vote_for_itself() -> None:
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


def test_three_masters_work_it_out_themselves() -> None:
    assert initial_masters(upgrade("6.8.23", "7.17.29")) == ()


def test_the_number_of_masters_that_must_agree_is_kept_until_the_last_of_6_is_gone() -> None:
    """8 does not start where the setting is left."""
    observed = with_cluster(templates(upgrade("6.8.23", "7.17.29"), "7.17.29"), settings={MINIMUM_MASTERS_SETTING: "2"})
    mixed = on(observed, "7.17.29", "c-es-all-1", "c-es-all-2")
    assert SetMinimumMasters(None) not in next_calls(mixed)
    assert next_calls(on(mixed, "7.17.29", "c-es-all-0")) == [SetMinimumMasters(None)]


def test_without_record_and_master_the_pods_tell_that_there_is_no_way_back() -> None:
    observed = asks_for(outdated(running(spec_of(version="9.2.4"))), spec_of(version="7.17.29"))
    pods = tuple(msgspec.structs.replace(p, version=Version(9, 2, 4)) for p in observed.pods)
    observed = replaced(observed, pods=pods, record=None, cluster=None, reported_uuid="u")
    assert target_release(observed).version == Version(9, 2, 4)
