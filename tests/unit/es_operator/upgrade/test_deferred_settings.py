"""Which parts of an edit reach the pods while its version waits."""

import msgspec
import pytest
from msgspec.structs import replace

from common.control.plan import Apply
from common.kube.objects import StatefulSet
from es_operator.analyze import analyze
from es_operator.upgrade.observation import UpgradeObservation
from es_operator.workload.names import settings_file
from es_operator.workload.observe import parse_stateful_set
from tests.support.es.observations import (
    CLOSED_WINDOW,
    NEW,
    asks_for,
    condition,
    node_set,
    replaced,
    running,
    spec_of,
    with_cluster,
)


def deployed(observed):
    """Return the cluster once its StatefulSet and its ConfigMap are applied."""
    objects = {s.action.object["kind"]: s.action.object for s in analyze(observed).steps if isinstance(s.action, Apply)}
    workload = parse_stateful_set(msgspec.json.decode(msgspec.json.encode(objects["StatefulSet"]), type=StatefulSet))
    record = replace(observed.record, files=objects["ConfigMap"]["data"])
    return replaced(observed, workloads=(replace(workload, update_revision=NEW),), record=record)


def edited(*node_sets, version="9.2.4", **spec):
    before = running(spec_of(node_set(javaOptions="-Dold"), config={"old.setting": 1}, plugins=["analysis-icu"]))
    return asks_for(deployed(before), spec_of(*node_sets, version=version, **{"config": {"new.setting": 1}, **spec}))


def settings(observed):
    after = deployed(observed)
    return after.record.files[settings_file("c-es-all", after.workloads[0].config)]


def test_nothing_changes_while_a_check_fails_and_the_status_says_so():
    observed = with_cluster(edited(), survey=UpgradeObservation(incompatible_indices=("logs",)))
    assert deployed(observed).workloads == observed.workloads
    assert "config, plugins and javaOptions wait" in condition(observed, "VersionAsAsked").message


@pytest.mark.parametrize("version", ["8.19.0", "9.2.4"])
def test_settings_apply_once_the_version_is_reverted_or_applied(version):
    assert "new.setting" in settings(edited(version=version))


@pytest.mark.parametrize(
    ("failure_reason", "repairs"), [("CrashLoopBackOff (exit code 1)", True), ("Unschedulable", False)]
)
def test_settings_apply_if_they_may_repair_a_pod(failure_reason, repairs):
    observed = edited(**CLOSED_WINDOW)
    pods = (*observed.pods[:2], replace(observed.pods[2], ready=False, failure_reason=failure_reason))
    assert ("new.setting" in settings(replaced(observed, pods=pods))) == repairs


def test_deprecated_setting_is_removed_first():
    file = settings(with_cluster(edited(), survey=UpgradeObservation(deprecated=("A setting is deprecated",))))
    assert "old.setting" not in file
    assert "new.setting" not in file


def test_what_the_snapshot_needs_applies_first():
    plugins = ["repository-gcs", "https://mirror/repository-azure-9.2.4.zip"]
    observed = edited(config={"gcs.client.default.endpoint": "e"}, plugins=plugins, **CLOSED_WINDOW)
    assert "gcs.client.default.endpoint" in settings(observed)
    assert deployed(observed).workloads[0].plugins == ("analysis-icu", "repository-gcs")


def test_heap_and_roles_do_not_wait():
    observed = edited(node_set(heap="1g", javaOptions="-Dnew", roles=["master", "data"]), **CLOSED_WINDOW)
    after = deployed(observed)
    assert after.workloads[0].java_options == "-Xms1g -Xmx1g -Dold"
    assert 'node.roles: ["master","data"]' in settings(observed)
    assert deployed(after).workloads == after.workloads
