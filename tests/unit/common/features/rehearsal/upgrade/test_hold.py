"""Which spec is in effect, given what a cluster runs and which rehearsals exist."""

import asyncio

import msgspec
import pytest

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Plan, Reason, refused_plan
from common.control.spec import accepted_spec
from common.kube.objects import StatefulSet
from common.kube.resource import STATEFUL_SET
from common.resources.decode import decode
from common.workload.names import standard_labels
from etcd_operator.api import v1, v1_rehearsal
from etcd_operator.operator import OPERATOR

KEY = Key(v1.KIND.key, "shop", "db")
META = {"namespace": "shop", "name": "db", "uid": "original"}
OLD = {"version": "3.6.16"}
NEW = {"version": "3.7.2"}
CHECK = {"image": "example.com/check"}


def world_with(edit=NEW, *, accepted=OLD, deployed=OLD, status=None):
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 1e9, hold=OPERATOR.hold)
    world.enqueue = lambda key: None
    stored = accepted_spec.spec_to_store(decode(v1.KIND, {"metadata": META, "spec": accepted}))
    spec = {"rehearsal": {"beforeUpgrade": True, "check": CHECK}, **edit}
    cluster = {"metadata": META, "spec": spec, "status": {"lastAcceptedSpec": stored, **(status or {})}}
    world.custom[KEY.kind].put(decode(v1.KIND, cluster))
    own = standard_labels(OPERATOR.name, "etcd", KEY.kind, "db")
    meta = {**META, "labels": own, "annotations": {"triad.dev/etcd-version": deployed["version"]}}
    world.store(STATEFUL_SET).put(msgspec.convert({"metadata": meta}, StatefulSet))
    return world


def add_rehearsal(world, spec=None, status=None):
    rehearsal = {
        "metadata": {"namespace": "shop", "name": "manual", "uid": "rehearsal"},
        "spec": {"clusterName": "db", "template": NEW, "check": CHECK, **(spec or {})},
        "status": {
            "phase": "Succeeded",
            "clusterUID": "original",
            "fromVersion": "3.6.16",
            "toVersion": "3.7.2",
            **(status or {}),
        },
    }
    world.custom[v1_rehearsal.KIND.key].put(decode(v1_rehearsal.KIND, rehearsal))


def version(world):
    return {"version": world.resource(KEY).spec.version}


def plan(world, refused=""):
    async def analyze(resource):
        return refused_plan(Reason("InvalidSpec", "no")) if resource.spec.version == refused else Plan()

    return asyncio.run(world.hold.plan(KEY, world.custom[KEY.kind].get("shop", "db"), analyze))


def calls(planned):
    return [type(step.action).__name__ for step in planned.steps]


@pytest.mark.parametrize(
    ("spec", "status", "expected"),
    [
        ({}, {}, NEW),
        ({"template": {**NEW, "size": 5, "etcd": {}}}, {}, NEW),
        ({"template": {**NEW, "resources": {"limits": {"memory": "9Gi"}}}}, {}, OLD),
        ({"template": {"version": "3.7.3"}}, {}, OLD),
        ({"members": 1}, {}, OLD),
        ({}, {"toVersion": "3.6.16"}, OLD),
        ({"check": None}, {}, OLD),
        ({"check": {**CHECK, "args": ["--quick"]}}, {}, OLD),
        ({}, {"clusterUID": "namesake"}, OLD),
        ({}, {"fromVersion": "3.6.15"}, OLD),
        ({}, {"phase": "Failed"}, OLD),
    ],
)
def test_a_pass_counts_for_the_same_cluster_start_edit_and_check(spec, status, expected):
    world = world_with()
    add_rehearsal(world, spec, status)
    assert version(world) == expected
    assert calls(plan(world)) == (["CreateRehearsal"] if expected == OLD else [])


def test_a_running_manual_rehearsal_is_awaited():
    world = world_with()
    add_rehearsal(world, status={"phase": "Applying"})
    assert version(world) == OLD
    assert calls(plan(world)) == []


def test_a_passed_upgrade_is_recorded_only_once_it_has_begun():
    world = world_with()
    add_rehearsal(world)
    assert b"3.6.16" in plan(world).accepted_json
    assert plan(world_with(deployed=NEW)).accepted_json == b""


@pytest.mark.parametrize("edit", [NEW, OLD])
def test_a_version_that_was_accepted_before_the_option_is_not_deployed(edit):
    assert version(world_with(edit, accepted=NEW)) == OLD


def test_a_cluster_that_has_never_started_is_not_held():
    assert version(world_with(status={"operations": [{"type": "Create", "state": "Running"}]})) == NEW


def test_a_missing_crd_or_role_holds_the_upgrade():
    world = world_with()
    world.custom[v1_rehearsal.KIND.key].forbidden.add(None)
    planned = plan(world)
    assert version(world) == OLD
    assert calls(planned) == []
    assert "Apply the CRDs and the RBAC" in planned.reasons[0].message


def test_a_paused_or_rejected_edit_is_not_rehearsed():
    assert calls(plan(world_with({**NEW, "paused": True}))) == []
    rejected = plan(world_with(), refused="3.7.2")
    assert rejected.rejects_spec
    assert calls(rejected) == []


def test_without_the_option_the_plan_is_unchanged():
    assert plan(world_with({**NEW, "rehearsal": None})) == Plan()
