"""What a cluster inherits from its record, and who can write that."""

import json

import pytest

from common.control.operator import standard_status
from common.control.reporting.class_status import record_patch
from common.control.spec import accepted_spec
from common.keys import user_keys
from common.resources.class_merge import merge_defaults
from common.resources.class_meta import edit_id
from common.resources.class_record import ClassRecord, encode_record
from common.resources.decode import decode, with_class_record
from es_operator.api import v1 as es
from etcd_operator.api import v1 as etcd
from prom_operator.api import v1 as prom

OWN = object()
ISSUER = {"mode": "CertManager", "issuerRef": {"name": "company"}}
NODES = [{"name": "hot", "count": 3, "heap": "2g"}, {"name": "cold", "count": 1}]
EVERYWHERE = {"serviceMonitorNamespaceSelector": {}}
NARROW = {"serviceMonitorSelector": {"matchLabels": {"tier": "platform"}}}
SCHEDULE = {"name": "hourly", "destination": {"bucket": "platform"}, "retention": {"count": 24}}
MERGES = {
    "a cluster without schedules does not wait for a restore": (
        etcd,
        {"snapshots": [{"name": "hourly"}], "restoreFrom": {"optional": True}},
        {"snapshots": []},
        {"snapshots": []},
    ),
    "a schedule without a destination changes its namesake": (
        etcd,
        {"snapshots": [SCHEDULE, {"name": "daily"}], "restoreFrom": {"optional": True}},
        {"snapshots": [{"name": "hourly", "retention": {"maxAge": "90d"}}]},
        {
            "snapshots": [SCHEDULE | {"retention": {"maxAge": "90d"}}, {"name": "daily"}],
            "restoreFrom": {"optional": True},
        },
    ),
    "a schedule with its own destination inherits no retention": (
        etcd,
        {"snapshots": [SCHEDULE, {"name": "daily"}]},
        {"snapshots": [{"name": "hourly", "destination": {"bucket": "own"}}]},
        OWN,
    ),
    "mappings merge by key": (
        etcd,
        {"storage": {"size": "9Gi", "maxSize": "20Gi"}},
        {"storage": {"size": "1Gi"}},
        {"storage": {"size": "1Gi", "maxSize": "20Gi"}},
    ),
    "null is unset": (etcd, {"size": 5}, {"size": None}, {"size": 5}),
    "an empty mapping sets nothing": (
        etcd,
        {"etcd": {"logLevel": "warn"}},
        {"etcd": {}},
        {"etcd": {"logLevel": "warn"}},
    ),
    "false is a value": (es, {"allowMmap": True}, {"allowMmap": False}, OWN),
    "a list is replaced": (es, {"plugins": ["a"]}, {"plugins": ["b"]}, OWN),
    "an empty list turns the default off": (etcd, {"snapshots": [{"name": "a"}]}, {"snapshots": []}, OWN),
    "a node set inherits from its namesake": (
        es,
        {"nodeSets": NODES},
        {"nodeSets": [{"name": "hot", "count": 5}, {"name": "new"}]},
        {"nodeSets": [{"name": "hot", "count": 5, "heap": "2g"}, {"name": "new"}]},
    ),
    "an empty selector selects everything": (prom, NARROW, {"serviceMonitorSelector": {}}, OWN),
    "a check is not mixed": (etcd, {"rehearsal": {"check": {"a": 1}}}, {"rehearsal": {"check": {"b": 1}}}, OWN),
    "an image does not overrule the version": (etcd, {"image": "etcd:v3.5.1"}, {"version": "3.6.16"}, OWN),
    "an emptyDir does not overrule a PVC": (
        prom,
        {"storage": {"emptyDir": {}}},
        {"storage": {"volumeClaimTemplate": {}}},
        OWN,
    ),
    "the user cannot widen the class's selector": (prom, NARROW | EVERYWHERE, {"serviceMonitorSelector": {}}, OWN),
    "the class does not complete the user's": (prom, NARROW, EVERYWHERE, OWN),
    "the issuer signs no names of the user": (
        etcd,
        {"tls": ISSUER},
        {"clusterDomain": "bank.example"},
        {"clusterDomain": "bank.example", "tls": {"mode": "CertManager"}},
    ),
}
RECORD = ClassRecord(name="standard", revision="a", defaults={"version": "3.6.16", "size": 5}, sequence=1)


@pytest.mark.parametrize(("api", "defaults", "own", "expected"), MERGES.values(), ids=MERGES)
def test_merge(api, defaults, own, expected):
    assert merge_defaults(api.KIND.classes, defaults, own) == (own if expected is OWN else expected)


def stored(api, record, spec, **metadata):
    manifest = {"metadata": {"name": "db", "generation": 2, **metadata}, "spec": spec}
    return manifest | {"status": record_patch(decode(api.KIND, manifest), record, standard_status)}


@pytest.mark.parametrize("api", [etcd, prom])
def test_the_record_counts_only_in_the_status(api):
    genuine = stored(api, RECORD, {})
    assert decode(api.KIND, genuine).spec.version == "3.6.16"
    annotations = dict.fromkeys(("triad.dev/class-record", "triad.dev/class-origin"), encode_record(RECORD))
    forged = {"metadata": {"name": "db", "annotations": annotations}, "spec": genuine["status"]}
    assert b"3.6.16" not in decode(api.KIND, forged).spec_json
    assert decode(api.KIND, forged).class_record is None


def test_the_record_of_another_class_is_not_merged():
    assert decode(etcd.KIND, stored(etcd, RECORD, {"className": "other"})).problem.code == "AwaitingClass"
    assert decode(etcd.KIND, stored(etcd, RECORD, {"className": "", "version": "3.6.8"})).spec.size == 3


def test_a_new_cluster_still_has_no_status_with_its_record():
    assert decode(etcd.KIND, stored(etcd, RECORD, {})).status == {}


def test_annotations_are_inherited_unless_the_resource_has_its_own():
    defaults = {user_keys.RESTORE_FROM: "optional", user_keys.REBALANCING: "Move"}
    manifest = stored(
        prom,
        ClassRecord(name="a", revision="a", annotations=defaults),
        {},
        annotations={user_keys.REBALANCING: "Report"},
    )
    assert decode(prom.KIND, manifest).metadata.annotations == defaults | {user_keys.REBALANCING: "Report"}


def test_a_new_revision_outdates_the_verdict_on_the_previous_one():
    manifest = stored(etcd, RECORD, {})
    rejection = {"type": "Accepted", "status": "False", "reason": "InvalidSpec", "observedGeneration": 2}
    manifest["status"] |= {"observedGeneration": 2, "conditions": [rejection]}
    before = decode(etcd.KIND, manifest)
    after = with_class_record(before, ClassRecord(name="standard", revision="b", defaults=RECORD.defaults, sequence=2))
    assert (accepted_spec.is_rejected(before, None), accepted_spec.is_rejected(after, None)) == (True, False)
    assert after.status["observedGeneration"] == 1
    assert edit_id(before.metadata) != edit_id(after.metadata)


LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
CREATED = {"fieldsV1": {"f:spec": {".": {}, "f:scrapeInterval": {}}}}
WRITTEN = {"fieldsV1": {"f:spec": {"f:scrapeInterval": {}}}}
OTHER_FIELD = {"fieldsV1": {"f:spec": {"f:replicas": {}}}}
CLIENT_SIDE = {"fieldsV1": CREATED["fieldsV1"] | {"f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}}}
APPLIED = {LAST_APPLIED: json.dumps({"spec": {"scrapeInterval": "30s"}})}
NOT_APPLIED = {LAST_APPLIED: json.dumps({"spec": {}})}


@pytest.mark.parametrize(
    ("value", "metadata", "effective"),
    [
        ("30s", {"managedFields": [OTHER_FIELD]}, "1m"),
        ("30s", {"managedFields": [CLIENT_SIDE], "annotations": NOT_APPLIED}, "1m"),
        ("30s", {}, "30s"),
        ("30s", {"managedFields": [CREATED]}, "30s"),
        ("15s", {"managedFields": [CREATED]}, "15s"),
        ("30s", {"managedFields": [WRITTEN]}, "30s"),
        ("30s", {"managedFields": [CLIENT_SIDE], "annotations": APPLIED}, "30s"),
        ("30s", {"managedFields": [CLIENT_SIDE, WRITTEN], "annotations": NOT_APPLIED}, "30s"),
    ],
)
def test_the_class_replaces_only_a_value_that_the_crd_is_known_to_have_filled_in(value, metadata, effective):
    record = ClassRecord(
        name="a", revision="a", defaults={"scrapeInterval": "1m"}, crd_defaults={"scrapeInterval": "30s"}
    )
    assert (
        decode(prom.KIND, stored(prom, record, {"scrapeInterval": value}, **metadata)).spec.scrape_interval == effective
    )
