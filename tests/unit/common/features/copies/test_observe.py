"""Which restores create a copy, and of what."""

import asyncio

import pytest

from common.control.operator import World
from common.features.copies.observe import observe_new_copy
from common.resources.decode import decode
from etcd_operator.api import v1, v1_restore, v1_snapshot

SPEC = {"version": "3.6.16"}


def at(prefix):
    return {"bucket": "backups", "prefix": prefix}


def with_schedule(prefix):
    return SPEC | {"snapshots": [{"name": "hourly", "schedule": "@hourly", "destination": at(prefix)}]}


def resource(kind, name, spec, namespace="team"):
    return decode(kind, {"metadata": {"name": name, "namespace": namespace}, "spec": spec})


def original(target, source, *existing, template=SPEC, **fields):
    world = World((v1.KIND, v1_snapshot.KIND, v1_restore.KIND), (), clock=lambda: 0.0)
    restore = resource(v1_restore.KIND, "r", {"clusterName": target, "source": source, "template": template, **fields})
    for found in (restore, *existing):
        assert found.problem is None
        world.custom[found.kind.key].put(found)
    copy = asyncio.run(observe_new_copy(restore, world, {}))
    return copy and copy.original


@pytest.mark.parametrize(
    ("target", "prefix", "expected"),
    [
        ("old", "team/db", "db"),
        ("db", "team/db", None),
        ("db", "team/db/uid-1", None),
        ("db", "team/db2", "db2"),
        ("db", "lost-namespace/db", None),
        ("old", "archive", "archive"),
    ],
)
def test_the_prefix_names_a_cluster_that_is_gone(target, prefix, expected):
    assert original(target, {"destination": at(prefix)}) == expected


def test_without_a_source_a_cluster_gets_its_own_backups():
    assert original("db", {}, template=with_schedule("main")) is None


@pytest.mark.parametrize(("target", "expected"), [("old", "db"), ("db", None)])
def test_a_snapshot_resource_names_its_cluster(target, expected):
    snapshot = resource(v1_snapshot.KIND, "nightly", {"clusterName": "db"})
    assert original(target, {"snapshotName": "nightly"}, snapshot) == expected


def test_a_template_that_continues_a_prefix_recovers_it_unless_its_writer_exists():
    source = {"destination": at("main")}
    assert original("new", source, template=with_schedule("main")) is None
    assert (
        original("new", source, resource(v1.KIND, "db", with_schedule("main")), template=with_schedule("main")) == "db"
    )


def test_a_namesake_that_runs_in_another_namespace_is_an_original():
    assert original("db", {"destination": at("prod/db")}, resource(v1.KIND, "db", SPEC, "prod")) == "prod/db"


def test_the_user_can_decide():
    assert original("old", {"destination": at("team/db")}, copyOf="") is None
    assert original("db", {"destination": at("team/db")}, copyOf="db") == "db"
