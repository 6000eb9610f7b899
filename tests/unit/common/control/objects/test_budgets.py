"""A budget that spans several StatefulSets, next to another that selects only some of them."""

import msgspec
import pytest

from common.control.key import Key
from common.control.objects.budgets import with_one_budget_per_pod
from common.control.operator import World
from common.control.plan import Apply, Delete, Plan, Step
from common.kube.objects import RawObject, StatefulSet
from common.kube.resource import DISRUPTION_BUDGET, STATEFUL_SET
from common.workload import names
from common.workload.label_selector import selects
from common.workload.manifests import disruption_budget
from es_operator.operator import OPERATOR

KEY = Key(OPERATOR.kinds[0].key, "default", "db")
LABELS = {names.KIND_LABEL: KEY.kind, names.INSTANCE_LABEL: "db"}
APPLY = Step(Apply(disruption_budget({"name": "db", "namespace": "default"}, LABELS, 1)), "Applying")


def put(world, resource, view, name, spec):
    manifest = {"metadata": {"name": name, "namespace": "default", "labels": LABELS}, "spec": spec}
    world.store(resource).put(msgspec.json.decode(msgspec.json.encode(manifest), type=view))


def steps_beside(selector, *more):
    """The other budget has a copy of the cluster's labels."""
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=float)
    for name in ("masters", "data"):
        template = {"metadata": {"labels": {**LABELS, "set": name}}}
        put(world, STATEFUL_SET, StatefulSet, name, {"replicas": 2, "template": template})
    put(world, DISRUPTION_BUDGET, RawObject, "theirs", {"selector": selector})
    return with_one_budget_per_pod(Plan((APPLY, *more)), KEY, world).steps


def test_the_stateful_sets_that_the_other_budget_omits_stay_protected():
    (step,) = steps_beside({"matchLabels": {"set": "masters"}})
    selector = step.action.object["spec"]["selector"]
    pods = ("masters-0", "masters-1", "data-0", "data-1")
    selected = [pod for pod in pods if selects(selector, {**LABELS, "statefulset.kubernetes.io/pod-name": pod})]
    assert selected == ["data-0", "data-1"]


@pytest.mark.parametrize("selector", [None, {"matchLabels": {"set": "other"}}])
def test_a_budget_for_other_pods_changes_nothing(selector):
    assert steps_beside(selector) == (APPLY,)


def test_a_budget_that_the_plan_deletes_does_not_count():
    delete = Step(Delete("policy/v1", "PodDisruptionBudget", "default", "theirs", "uid"), "Deleting the chart's budget")
    assert steps_beside({}) == ()
    assert steps_beside({}, delete) == (APPLY, delete)
