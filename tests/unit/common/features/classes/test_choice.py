"""Which class a cluster gets."""

import asyncio

import pytest

from common.control.key import Key
from common.control.operator import World
from common.keys import core_keys, user_keys
from common.resources.class_record import ClassRecord
from common.resources.decode import decode, with_class_record
from etcd_operator.api import v1, v1_class
from etcd_operator.operator import OPERATOR

KEY = Key(v1.KIND.key, "team", "db")
VERSION = {"version": "3.6.16"}
EARLY = "2026-01-01T00:00:00Z"
LATE = "2026-01-03T00:00:00Z"


def etcd_class(name, created=EARLY, **spec):
    metadata = {"name": name, "creationTimestamp": created}
    return decode(v1_class.KIND, {"metadata": metadata, "spec": {"default": True, "defaults": VERSION, **spec}})


def cluster(annotations=None, **spec):
    metadata = {"namespace": "team", "name": "db", "creationTimestamp": "2026-01-02T00:00:00Z"}
    return decode(v1.KIND, {"metadata": metadata | {"annotations": annotations or {}}, "spec": spec})


def choice(resource, *classes, forbidden=False):
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    for found in classes:
        world.custom[v1_class.KIND.key].put(found)
    if forbidden:
        world.custom[v1_class.KIND.key].forbidden.add(None)
    return asyncio.run(OPERATOR.classes.choice(KEY, resource, world))


def test_the_newest_default_class_that_selects_the_namespace_wins():
    elsewhere = {"matchLabels": {"kubernetes.io/metadata.name": "other"}}
    classes = (
        etcd_class("old"),
        etcd_class("new", "2026-01-01T12:00:00Z"),
        etcd_class("elsewhere", LATE, namespaceSelector=elsewhere),
        etcd_class("plain", LATE, default=False),
    )
    assert choice(cluster(), *classes).record.name == "new"


@pytest.mark.parametrize(
    "resource",
    [
        pytest.param(cluster(className="", **VERSION), id="declines"),
        pytest.param(cluster(importFrom={"endpoints": ["http://old:2379"]}, **VERSION), id="adopts"),
        pytest.param(cluster({core_keys.INVENTORY: "{}"}, **VERSION), id="imported"),
        pytest.param(cluster({core_keys.RESTORE_UID: "u"}, **VERSION), id="restored"),
        pytest.param(cluster({user_keys.COPY_OF: "original"}, **VERSION), id="copy"),
    ],
)
def test_only_a_new_cluster_gets_the_default_class(resource):
    assert choice(cluster(**VERSION), etcd_class("standard")).record is not None
    assert choice(resource, etcd_class("standard")).record is None


def test_a_later_default_class_reaches_a_resource_that_has_not_started():
    assert choice(cluster(**VERSION), etcd_class("standard", LATE)).record.name == "standard"
    assert choice(cluster(), etcd_class("standard", LATE)).record.name == "standard"


def test_a_new_cluster_waits_for_an_invalid_default_class_of_its_namespace():
    invalid = {"defaults": {"verison": "3.6.16"}}
    elsewhere = {"matchLabels": {"kubernetes.io/metadata.name": "other"}}
    assert choice(cluster(**VERSION), etcd_class("standard", **invalid)).obstacle.code == "ClassInvalid"
    assert not choice(cluster(**VERSION), etcd_class("standard", **invalid, namespaceSelector=elsewhere)).is_waiting


def test_unknown_namespace_labels_are_not_taken_for_none():
    without_label = {"matchExpressions": [{"key": "restricted", "operator": "DoesNotExist"}]}
    found = choice(cluster(**VERSION), etcd_class("standard", namespaceSelector=without_label))
    assert (found.is_waiting, found.obstacle.code) == (True, "ClassUnreadable")


def test_without_rights_to_classes_only_a_cluster_that_names_one_waits():
    assert not choice(cluster(**VERSION), forbidden=True).is_waiting
    assert choice(cluster(className="standard"), forbidden=True).obstacle.code == "ClassUnreadable"


def test_a_paused_cluster_takes_new_limits_but_no_revision():
    paused = with_class_record(cluster(paused=True), ClassRecord(name="standard", revision="old", defaults=VERSION))
    found = choice(paused, etcd_class("standard", limits={"minSize": 3}))
    assert (found.record.revision, found.record.limits.min_size) == ("old", 3)
    assert found.pending_revision
