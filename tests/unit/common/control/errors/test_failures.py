"""The conditions of a plan whose steps failed."""

import json

import pytest

from common.control.errors.failures import Failure, failure_of, summarize, with_failures
from common.control.plan import Condition, Plan
from common.kube.errors import error_from_response
from prom_operator.server.status import PODS_KEPT

DENIED = Failure("Forbidden", "Cannot write Service db: exceeded quota", "Raise it.", denied=True)
MESSAGE = "Cannot write Service db: exceeded quota. Raise it."


def test_progress_names_the_failure_instead_of_what_it_waits_for():
    plan = with_failures(Plan(conditions=(Condition("Progressing", "True", "Creating", "Waiting for db-0"),)), [DENIED])
    assert plan.conditions == (
        Condition("Progressing", "True", "Creating", MESSAGE),
        Condition("Accepted", "False", "Forbidden", MESSAGE),
    )


@pytest.mark.parametrize(
    ("reason", "provisional", "status"), [("Applied", False, "False"), (PODS_KEPT, False, "True"), ("", True, "True")]
)
def test_reconciled_is_false_unless_an_adoption_depends_on_it(reason, provisional, status):
    plan = Plan(conditions=(Condition("Reconciled", "True", reason),), provisional=provisional)
    reconciled, accepted = with_failures(plan, [DENIED]).conditions
    assert (reconciled.status, accepted.status) == (status, "False")


def test_denial_comes_first_and_a_remedy_is_given_once():
    others = [Failure("RequestFailed", f"Cannot write Secret {number}", "Wait.") for number in range(5)]
    summary = summarize([*others, DENIED])
    assert summary.code == "Forbidden"
    assert summary.message.startswith(DENIED.message)
    assert summary.message.endswith("Cannot write Secret 2. The events list 2 more. Raise it. Wait.")


@pytest.mark.parametrize("secret", [False, True])
@pytest.mark.parametrize(
    ("cause", "denied"),
    [
        (
            "cannot set blockOwnerDeletion in this case because cannot find RESTMapping for APIVersion a/v1 Kind B",
            False,
        ),
        ("status unknown for quota: team, resources: secrets", False),
        ("cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on", True),
    ],
)
def test_api_server_that_has_not_seen_a_new_crd_or_quota_does_not_stall_the_resource(cause, denied, secret):
    body = json.dumps({"code": 403, "reason": "Forbidden", "message": f'secrets "db" is forbidden: {cause}'})
    failure = failure_of(error_from_response(403, body.encode(), secret=secret))
    assert (failure.denied, failure.transient) == (denied, not denied)
    assert cause in failure.message
