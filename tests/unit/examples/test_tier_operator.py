from common.sdk import plan_manifests
from deploy.examples.tier_operator import OPERATOR

TIER = {"apiVersion": "sample.triad.dev/v1", "kind": "Tier", "metadata": {"name": "gold"}, "spec": {"priority": 5}}


def test_a_new_tier_gets_both_objects():
    plan = plan_manifests(OPERATOR, TIER)
    assert [step.action.object["kind"] for step in plan.steps] == ["PriorityClass", "LimitRange"]
    assert plan.status == {"priorityClass": ""}


def test_a_cluster_scoped_object_is_found_by_its_labels():
    created = plan_manifests(OPERATOR, TIER).steps[0].action.object
    assert "ownerReferences" not in created["metadata"]
    assert plan_manifests(OPERATOR, TIER, created).status == {"priorityClass": "default-gold"}
