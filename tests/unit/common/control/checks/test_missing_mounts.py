"""An edit that mounts what does not exist restarts no pod."""

import asyncio

import msgspec
import pytest

from common.control.plan import Apply
from common.control.reconcile.planner import compute_plan
from common.kube.errors import Forbidden
from common.kube.lookup import Lookup
from tests.support.prom.deployed import Deployed

KEY = {"name": "extra", "key": "k"}
ITEMS = {"name": "extra", "items": [{"key": "k", "path": "k"}]}


def sidecar(**fields):
    return {"containers": [{"name": "sidecar", "image": "busybox", **fields}]}


WHOLE = [
    {"secrets": ["extra"]},
    {"configMaps": ["extra"]},
    {"volumes": [{"name": "v", "secret": {"secretName": "extra"}}]},
    sidecar(envFrom=[{"configMapRef": {"name": "extra"}}]),
]
ONE_KEY = [
    {"volumes": [{"name": "v", "configMap": ITEMS}]},
    {"volumes": [{"name": "v", "projected": {"sources": [{"secret": ITEMS}]}}]},
    sidecar(env=[{"name": "A", "valueFrom": {"secretKeyRef": KEY}}]),
]


class Api:
    def __init__(self, data):
        self.data = data

    async def get_as(self, resource, namespace, name, type_):
        if name != "extra" or self.data is None:
            return None
        if isinstance(self.data, Exception):
            raise self.data
        return msgspec.json.decode(msgspec.json.encode({"data": self.data}), type=type_)


def plan_edit(edit, data=None, **spec):
    cluster = Deployed("Prometheus", **spec)
    cluster.accept()
    cluster.edit(**edit)
    cluster.world.lookup = Lookup(Api(data))
    return asyncio.run(compute_plan(cluster.operator, cluster.key, cluster.world.resource(cluster.key), cluster.world))


@pytest.mark.parametrize("edit", [*WHOLE, *ONE_KEY])
def test_previous_spec_stays_in_effect_until_the_object_exists(edit):
    plan = plan_edit(edit)
    applied = str([step.action.object for step in plan.steps if isinstance(step.action, Apply)])
    assert plan.rejects_spec
    assert "extra does not exist" in plan.reasons[0].message
    assert plan.requeue_after is not None
    assert "StatefulSet" in applied
    assert "'extra'" not in applied
    assert not plan_edit(edit, {"k": ""}).rejects_spec


@pytest.mark.parametrize("edit", ONE_KEY)
def test_missing_key_is_named(edit):
    assert "extra has no key k" in plan_edit(edit, {"other": ""}).reasons[0].message


def test_optional_and_unreadable_objects_are_accepted():
    assert not plan_edit({"volumes": [{"name": "v", "configMap": {**ITEMS, "optional": True}}]}).rejects_spec
    assert not plan_edit(WHOLE[0], Forbidden(403, "Forbidden", "")).rejects_spec


def test_mount_that_the_cluster_already_has_blocks_no_edit():
    assert not plan_edit({"replicas": 1}, secrets=["extra"]).rejects_spec
