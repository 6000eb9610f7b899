"""Labels and annotations are checked in the same way for every kind."""

from dataclasses import replace

import pytest

from common.cli.applications import applications
from common.control.annotations.check import check_metadata
from common.control.annotations.report import refuse_missed_restore
from common.keys import DECLARED
from common.resources.spelling import has_field
from common.sdk import (
    ClusterSpec,
    ClusterStatus,
    CustomResource,
    Key,
    MetadataKey,
    ObjectMeta,
    Resource,
    ValueType,
    World,
    cluster_kind,
)
from tests.support.prom.observations import Cluster, find_applied, prometheus

OWN = (MetadataKey("example.com/cache-size", ValueType.SIZE, "Size."), MetadataKey("triad.dev/own", ("on",), "Own."))
SDK = cluster_kind(Resource("example.com", "v1", "Cache", "caches"), ClusterSpec, ClusterStatus, metadata_keys=OWN)
ALL = [SDK, *(kind for app in applications() for kind in (*app.operator().kinds, *app.operator().dependents))]
KINDS = {kind.resource.kind: kind for kind in reversed(ALL)}


def check(kind, annotations=(), labels=()):
    return check_metadata(kind, ObjectMeta(name="db", annotations=dict(annotations), labels=dict(labels)))


@pytest.mark.parametrize(
    ("kind", "key", "value", "expected"),
    [
        ("Prometheus", "triad.dev/maintainance-windows", "[]", "Did you mean triad.dev/maintenance-windows?"),
        ("Prometheus", "triad.dev/hibernate", "yes", "Rename it to triad.dev/hibernated, and correct its value"),
        ("Prometheus", "traid.dev/hibernated", "true", "Did you mean triad.dev/hibernated?"),
        ("Prometheus", "triad.io/hibernated", "true", "Did you mean triad.dev/hibernated?"),
        ("Prometheus", "data.triad.dev/hibernated", "true", "Did you mean triad.dev/hibernated?"),
        ("Prometheus", "triad.dev.hibernated", "true", "Did you mean triad.dev/hibernated?"),
        ("Prometheus", "restore-from", "optional", "Did you mean triad.dev/restore-from?"),
        ("Prometheus", "triad.dev/storage-min-size", "1Gi", "Unknown annotation. Remove it, or use one of"),
        ("Prometheus", "triad.dev/storage-size", "1Gi", "an annotation that the operator sets"),
        ("Prometheus", "triad.dev/restore", "optional", "a label that the operator sets"),
        ("Prometheus", "triad.dev/storage-max-size", "200gi", "Did you mean 200Gi?"),
        ("Prometheus", "triad.dev/common-metadata", "lables: {a: b}", "Did you mean labels?"),
        ("Prometheus", "triad.dev/common-metadata", "{1: 2, labels: {3: 4}}", "keep their labels"),
        ("Alertmanager", "triad.dev/storage-max-size", "1Gi", "It applies to Prometheus, PrometheusAgent"),
        ("EtcdCluster", "triad.dev/maintenance-window", "[]", "Set spec.maintenanceWindows instead"),
        ("Prometheus", "triad.dev/restore-from", "{emtpy: Once}", "Did you mean empty?"),
        ("Prometheus", "triad.dev/restore-from", "{empty: Once, optional: true}", "excludes optional"),
        ("EtcdCluster", "triad.dev/promote-at-revision", "latest", "use a whole number"),
        ("EtcdCluster", "triad.dev/release-backups-until", "now", "use a time such as"),
        ("EtcdRestore", "triad.dev/skip-safety-snapshot", "True", "Did you mean true?"),
        ("EtcdUser", "triad.dev/rotate-credential", "1", "Did you mean triad.dev/rotate-credentials?"),
        ("ElasticsearchCluster", "triad.dev/storage-max-size", "1Gi", "Set spec.nodeSets[].storage.maxSize instead"),
        ("Cache", "triad.dev/hibernated", "true", "Set spec.hibernated instead"),
        ("Cache", "triad.dev/rebalancing", "Move", "Remove it"),
        ("Cache", "example.com/cacheSize", "1Gi", "Did you mean example.com/cache-size?"),
        ("Cache", "example.com/cache-size", "1", "Did you mean 1Gi?"),
    ],
)
def test_mistake_is_an_error_with_a_remedy(kind, key, value, expected):
    (finding,) = check(KINDS[kind], {key: value})
    assert finding.error and key in finding.field
    assert expected in finding.message


@pytest.mark.parametrize(("name", "field"), [("skip-initial-restore", "empty"), ("recover-branch", "branch")])
def test_removed_annotation_is_only_a_warning_that_names_its_replacement(name, field):
    (finding,) = check(KINDS["EtcdCluster"], {f"triad.dev/{name}": "a"})
    assert not finding.error
    assert f"restoreFrom.{field}" in finding.message


@pytest.mark.parametrize("kind", ALL, ids=lambda kind: kind.key)
def test_every_kind_reports_an_unknown_key_and_accepts_those_of_others(kind):
    others = {"run": "a", "hibernated": "1", "example.com/hibernated": "1", "example.triad.dev/mode": "1"}
    assert check(kind, {**others, "triad.dev/installation": "a/b"}, {**others, "triad.dev/kind": "A"}) == []
    assert len(check(kind, {"triad.dev/nothing": ""}, {"triad.dev/nothing": ""})) == 2


def test_label_in_place_of_an_annotation():
    (finding,) = check(KINDS["Prometheus"], labels={"triad.dev/hibernated": "true"})
    assert finding.message.endswith("Set triad.dev/hibernated in metadata.annotations instead")


def test_setting_that_reaches_a_monitor_is_only_a_warning():
    (finding,) = check(KINDS["ServiceMonitor"], {"triad.dev/rotate-authority": "1"})
    assert not finding.error


def test_application_declares_its_own_keys():
    assert check(SDK, {"triad.dev/own": "on"}) == []
    assert check(replace(SDK, metadata_keys=()), {"triad.dev/own": "on"})


@pytest.mark.parametrize("name", ["restore-mode", "restore"])
def test_undeclared_key_of_an_sdk_application_is_a_warning_and_refuses_nothing(name):
    meta = ObjectMeta(name="db", annotations={f"triad.dev/{name}": "fast"})
    assert [finding.error for finding in check_metadata(SDK, meta)] == [False]
    resource = CustomResource(metadata=meta, kind=SDK, spec=ClusterSpec(version="1"), status={})
    refuse_missed_restore(Key(SDK.key, "", "db"), resource, World([SDK], [], clock=float))


def test_every_named_field_exists():
    fields = {field for declared in DECLARED.values() for field in declared.fields}
    assert [field for field in fields if not any(has_field(kind.spec, field) for kind in ALL)] == []


def test_running_cluster_stays_managed_and_reports_the_mistake_until_it_is_fixed():
    cluster = Cluster()
    cluster.put(prometheus())
    cluster.settle()
    edited = prometheus(replicas=2)
    cluster.put(edited | {"metadata": edited["metadata"] | {"annotations": {"triad.dev/restoreFrom": "optional"}}})
    planned = cluster.settle()
    assert not planned.rejects_spec
    assert find_applied(planned, "StatefulSet", "prometheus-p")["spec"]["replicas"] == 2
    assert [c.status for c in planned.conditions if c.type == "AnnotationsValid"] == ["False"]
    cluster.put(prometheus(replicas=2))
    assert "AnnotationsValid" not in [c.type for c in cluster.settle().conditions]
