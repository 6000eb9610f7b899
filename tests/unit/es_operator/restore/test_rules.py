"""spec.restoreFrom restores a snapshot into a new cluster exactly once."""

from __future__ import annotations

import json
from typing import Any

import pytest

from common.control.plan import Refused, Step
from es_operator.analyze import analyze
from es_operator.api.v1_restore import KIND
from es_operator.api.versions import parse_version
from es_operator.cluster.calls import CreateRestore
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import TlsConfig
from es_operator.restore.observation import Inventory, SnapshotContents
from es_operator.restore.rules import initial_restore_steps
from es_operator.restore.selection import select
from es_operator.tls.observation import TlsObservation
from tests.support.es.observations import new, node_set, replaced, running

BUCKET = {"bucket": "old"}
SCHEDULE = {"name": "nightly", "schedule": "@daily", "destination": {"bucket": "mine"}}


def spec(asked: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {"version": "8.19.0", "nodeSets": [node_set()], "restoreFrom": asked, **more}


def first(observed: Observation) -> Step:
    return analyze(observed).steps[0]


def source(asked: dict[str, Any], **more: Any) -> dict[str, Any]:
    call = first(new(spec(asked, **more))).action
    assert isinstance(call, CreateRestore)
    manifest = json.loads(call.manifest)
    assert manifest["kind"] == KIND.resource.kind and manifest["spec"]["clusterName"] == "c"
    found: dict[str, Any] = manifest["spec"]["source"]
    return found


def test_restore_is_created_first_and_only_once() -> None:
    asked = spec({"destination": BUCKET})
    assert isinstance(first(new(asked)).action, CreateRestore)
    begun = running(asked)
    for observed in (begun, replaced(begun, workloads=(), pods=()), replaced(begun, record=None)):
        assert not [step for step in analyze(observed).steps if isinstance(step.action, CreateRestore)]


def test_new_clusters_own_snapshots_are_excluded() -> None:
    found = source({}, snapshots=[SCHEDULE])
    assert found["destination"]["bucket"] == "mine"


def test_explicit_source_is_not_changed() -> None:
    assert source({"snapshotName": "by-hand"}) == {"snapshotName": "by-hand"}
    assert source({"clusterName": "other", "key": "k"}) == {"clusterName": "other", "key": "k"}


def test_restore_without_a_source_is_rejected() -> None:
    with pytest.raises(Refused, match="restoreFrom"):
        analyze(new(spec({})))


def test_selection_is_passed_to_the_restore() -> None:
    selection = {"indices": ["-logs-*"], "includeGlobalState": True, "featureStates": ["kibana"]}
    call = first(new(spec({"snapshotName": "one", **selection}))).action
    assert isinstance(call, CreateRestore)
    assert json.loads(call.manifest)["spec"] == {"clusterName": "c", "source": {"snapshotName": "one"}, **selection}


def test_feature_states_are_rejected_where_the_version_has_none() -> None:
    with pytest.raises(Refused, match=r"restoreFrom\.featureStates"):
        analyze(new(spec({"destination": BUCKET, "featureStates": ["kibana"]}, version="7.10.2")))


@pytest.mark.parametrize("choice", [{}, {"includeGlobalState": True}, {"includeGlobalState": False}])
def test_choice_of_the_global_state_reaches_the_restore_under_the_security_plugin_of_opensearch(choice) -> None:
    asked = spec({"destination": BUCKET, **choice}, version="2.19.6", distribution="opensearch")
    (step,) = initial_restore_steps(new(asked, tls=TlsObservation(config=TlsConfig(secured=True))))
    assert json.loads(step.action.manifest)["spec"].get("includeGlobalState") == choice.get("includeGlobalState")


@pytest.mark.parametrize(
    ("asked", "version", "features"),
    [
        ({}, "8.19.0", ["all"]),
        ({"featureStates": ["none"]}, "8.19.0", ["none"]),
        ({"indices": ["a"]}, "8.19.0", None),
        ({}, "7.11.0", None),
    ],
)
def test_a_recovery_replaces_the_system_indices_that_the_new_nodes_created(asked, version, features):
    call = first(new(spec({"destination": BUCKET, **asked}, version=version))).action
    assert json.loads(call.manifest)["spec"].get("featureStates") == features
    snapshot = SnapshotContents(
        indices=(".security-7", ".gone"), features={"security": (".security-7",), "gone": (".gone",)}
    )
    live = Inventory(features={"security": frozenset({".security-7"})})
    restored = select(snapshot, live, parse_version(version), asked.get("indices", ()), features or ()).features
    assert restored == (("security",) if features == ["all"] else ())
