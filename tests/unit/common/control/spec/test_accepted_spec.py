import os

import pytest

from common.control.operator import oldest_resource
from common.control.plan import Reason
from common.control.reporting.status import build_status
from common.control.spec import accepted_spec
from tests.support.vault.builders import accepted, key_of, plan_of, resource, world_with
from tests.support.vault.operator import FOREIGN, OPERATOR, VAULT

THREE = accepted(VAULT, {"size": 3})


def replicas(plan):
    return [s.action.object["spec"]["replicas"] for s in plan.steps if s.action.object["kind"] == "StatefulSet"]


@pytest.mark.parametrize(("size", "code"), [(4, "EvenSize"), ("many", "InvalidSpec")])
async def test_a_rejected_edit_is_planned_with_the_last_accepted_spec(size, code):
    plan = await plan_of(resource(VAULT, {"size": size}, THREE))
    assert replicas(plan) == [3]
    assert plan.rejects_spec
    assert plan.reasons[0].code == code


async def test_pausing_works_even_if_the_rest_of_the_spec_cannot_be_decoded():
    assert (await plan_of(resource(VAULT, {"size": "many", "paused": True}, THREE))).steps == ()


def test_a_paused_spec_is_not_recorded_because_it_is_not_validated():
    assert accepted_spec.spec_to_store(resource(VAULT, {"size": 4, "paused": True}, THREE)) is None


def test_an_oversized_spec_removes_its_predecessor_so_that_no_fallback_undoes_it():
    assert accepted_spec.spec_to_store(resource(VAULT, {"restartPolicy": os.urandom(100_000).hex()}, THREE)) == ""


@pytest.mark.parametrize("stored", ["not base64!", "AAAA", "eJyLjgUAARUAuQ=="])
async def test_a_corrupt_record_is_not_used_as_a_fallback(stored):
    plan = await plan_of(resource(VAULT, {"size": 4}, {accepted_spec.FIELD: stored}))
    assert (plan.refused, plan.steps) == (True, ())


@pytest.mark.parametrize(("annotated", "expected"), [(3, [3]), (5, [])], ids=["recorded", "forged"])
async def test_an_annotation_is_a_fallback_only_if_the_status_vouches_for_it(annotated, expected):
    def encoded(size):
        return accepted_spec.spec_to_store(resource(FOREIGN, {"size": size}))

    status = accepted_spec.status_with_spec(resource(FOREIGN), {}, encoded(3), 0)
    edited = resource(
        FOREIGN, {"size": 4}, status, annotations={accepted_spec.ACCEPTED_SPEC_ANNOTATION: encoded(annotated)}
    )
    assert replicas(await plan_of(edited)) == expected


async def test_steps_and_other_controllers_get_the_spec_in_effect():
    edited = resource(VAULT, {"size": 4}, THREE)
    world = world_with(edited)
    plan = await plan_of(edited, world)
    assert world.resource(key_of(edited)).spec.size == 3
    after_restart = world_with(resource(VAULT, {"size": 4}, build_status(OPERATOR, edited, plan, 0)))
    assert oldest_resource(after_restart, [VAULT], "a", "db")[1].spec.size == 3


@pytest.mark.parametrize(("generation", "age", "expected"), [(2, 59, [3]), (2, 60, [5]), (3, 0, [5])])
async def test_a_rejection_by_the_api_server_lasts_until_its_timeout_or_the_next_edit(generation, age, expected):
    edited = resource(VAULT, {"size": 5}, THREE, generation=generation)
    world = world_with(edited, age=age)
    world.rejections[key_of(edited)] = accepted_spec.Rejection("new", 2, Reason("X", "no"), world.now - age + 60)
    assert replicas(await plan_of(edited, world)) == expected


async def test_health_is_unknown_without_an_accepted_spec():
    healthy = {"replicas": 3, "conditions": [{"type": "Available", "status": "True", "reason": "Ready"}]}
    edited = resource(VAULT, {"size": "many"}, healthy)
    status = build_status(OPERATOR, edited, await plan_of(edited), 0)
    assert "replicas" not in status
    assert {c["type"]: c["status"] for c in status["conditions"]} == {"Accepted": "False", "Available": "Unknown"}
