"""Which stage an import is in, whose member list counts, and which objects are in its way."""

from __future__ import annotations

import msgspec
import pytest
from msgspec.structs import replace

from common.kube.lookup import Lookup
from common.kube.objects import RawObject
from common.kube.resource import CONFIG_MAP, PVC, SERVICE
from etcd_operator.api import v1
from etcd_operator.cluster.state import ClusterRecord, encode_record
from etcd_operator.live_import.observation import IMPORT_ANNOTATION, ImportState
from etcd_operator.live_import.observe import _identity_problem, current_import_state
from etcd_operator.live_import.observe_setup import find_conflicts, find_manager
from etcd_operator.live_import.observe_source import SourceReport, may_dial, search_names
from tests.support.etcd.imports import checking
from tests.support.etcd.observations import META, spec
from tests.support.etcd.resources import Cluster

REQUEST = {"endpoints": ["http://old:2379"]}


def stage(*, record=None, annotation="", is_new=False, owner="default/db", **request):
    meta = replace(META, annotations={IMPORT_ANNOTATION: f'{owner} {{"stage":"{annotation}"}}'} if annotation else {})
    stored = (
        None if record is None else ClusterRecord((), True, importing=ImportState(stage=record) if record else None)
    )
    state = current_import_state(spec(importFrom={**REQUEST, **request}), meta, stored, is_new=is_new)
    return state and state.stage


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({"is_new": True}, "Checking"),
        ({"record": ""}, None),
        ({"record": "", "annotation": "Joining"}, None),
        ({"record": "Removing", "annotation": "Completed"}, "Removing"),
        ({"annotation": "Removing"}, "Removing"),
        ({"annotation": "Removing", "is_new": True}, "Checking"),
        ({"annotation": "Completed", "is_new": True}, "Completed"),
        ({"annotation": "Completed", "record": ""}, "Completed"),
        ({"annotation": "Completed", "is_new": True, "owner": "other/db"}, "Checking"),
        ({"annotation": "damaged"}, "Unknown"),
        ({}, "Unknown"),
        ({"record": "Aborted", "abort": True}, "Aborted"),
        ({"record": "Aborted"}, "Checking"),
    ],
)
def test_stage_survives_the_loss_of_either_copy(given, expected):
    assert stage(**given) == expected


@pytest.mark.parametrize(("cluster_id", "revision", "same"), [(7, 50, True), (8, 50, False), (7, 1, False)])
def test_recreated_source_is_not_mistaken_for_the_original(cluster_id, revision, same):
    state = ImportState(stage="Joining", cluster_id=7, revision=50)
    found = SourceReport(cluster_id=cluster_id, revision=revision)
    assert (_identity_problem(state, found, checking().spec.import_from) == "") is same


class Objects:
    """Stands in for the API server's reads of single objects."""

    def __init__(self, kind, name, manager="Helm", **fields):
        metadata = {"name": name, "labels": {"app.kubernetes.io/managed-by": manager}}
        self._found = {(kind, name): msgspec.json.encode({"metadata": metadata, **fields})}

    async def get_as(self, kind, _namespace, name, type_):
        found = self._found.get((kind, name))
        return found and msgspec.json.decode(found, type=type_)


@pytest.mark.parametrize(
    ("objects", "conflict"),
    [
        (Objects(PVC, "data-db-2"), "PersistentVolumeClaim data-db-2 already exists"),
        (Objects(SERVICE, "db"), "Service db already exists"),
        (Objects(SERVICE, "db", "etcd-operator"), ""),
        (Objects(SERVICE, "old", spec={"selector": {"app": "etcd"}}), "Service old would also select the new pods"),
        (Objects(SERVICE, "old", spec={"selector": {"app": "etcd", "etcd_cluster": "old"}}), ""),
        (Objects(SERVICE, "old", spec={}), ""),
    ],
)
async def test_objects_of_the_source_are_never_adopted(objects, conflict):
    observed = checking()
    found = "".join(await find_conflicts(observed, observed.spec.import_from, Lookup(objects)))
    assert found.startswith(conflict)
    assert bool(found) == bool(conflict)


@pytest.mark.parametrize(("cluster_id", "manager"), [(7, "default/old"), (8, "")])
def test_source_that_another_resource_manages_is_recognized(cluster_id, manager):
    there = Cluster()
    observed = checking()
    there.add(v1.KIND, "old", {"version": "3.6.16"})
    data = encode_record(ClusterRecord((("member-1", observed.members[0].url),), True, cluster_id))
    manifest = {"metadata": {"name": "old-members", "namespace": "default"}, "data": data}
    there.world.store(CONFIG_MAP).put(msgspec.json.decode(msgspec.json.encode(manifest), type=RawObject))
    assert find_manager(observed, there.world) == manager


def test_short_names_are_completed_as_in_the_namespace_of_the_cluster():
    assert search_names("etcd", "shop") == ["etcd.shop.svc"]
    assert search_names("etcd-0.etcd", "shop") == ["etcd-0.etcd.shop.svc", "etcd-0.etcd"]
    for host in ("etcd.other.svc", "10.0.0.1", "fd00::1"):
        assert search_names(host, "shop") == [host]


def test_local_addresses_that_a_member_advertises_are_skipped():
    addresses = ("10.0.0.1", "127.0.0.1", "::ffff:127.0.0.1", "::", "fe80::1")
    assert [a for a in addresses if may_dial(a, advertised=True)] == ["10.0.0.1"]
    assert may_dial("127.0.0.1", advertised=False)
