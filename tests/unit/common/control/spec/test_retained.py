"""Which owners and limits contradict what a spec retains."""

import pytest

from common.control.spec.retained import Retained, outdated_owners, protect_retained, retained_by
from common.kube.objects import ObjectMeta, OwnerReference

STATEFUL_SET = OwnerReference("apps/v1", "StatefulSet", "db", "set")
POD = OwnerReference("v1", "Pod", "db-1", "pod")


@pytest.mark.parametrize(
    ("pvc", "owner", "policy", "outdated"),
    [
        ("data-db-1", STATEFUL_SET, {"whenScaled": "Delete"}, True),
        ("data-db-1", STATEFUL_SET, {"whenDeleted": "Delete"}, False),
        ("data-db-1", OwnerReference("apps/v1", "StatefulSet", "db", "predecessor"), {}, False),
        ("data-db-1", POD, {"whenDeleted": "Delete"}, True),
        ("data-db-1", POD, {"whenScaled": "Delete"}, False),
        ("db-1-ephemeral", POD, {}, False),
        ("data-db-shard-1", OwnerReference("v1", "Pod", "db-shard-1", "other"), {}, False),
    ],
)
def test_only_owners_that_the_policy_no_longer_asks_for_are_outdated(pvc, owner, policy, outdated):
    found = outdated_owners(ObjectMeta(name=pvc, owner_references=(owner,)), ObjectMeta(name="db", uid="set"), policy)
    assert list(found) == ([owner] if outdated else [])


def pod(*arguments):
    containers = [{"name": "snapshot", "args": list(arguments)}, {"name": "sidecar", "args": ["--keep=1"]}]
    return {"kind": "Pod", "metadata": {}, "spec": {"containers": containers}}


def test_limits_are_raised_or_removed_but_never_added():
    assert protect_retained(pod("--keep=2", "--x=1"), retained_by(pod("--keep=10"))) == pod("--keep=10", "--x=1")
    assert protect_retained(pod("--keep=2"), retained_by(pod("--keep=1"))) == pod("--keep=2")
    assert protect_retained(pod("--keep=2"), retained_by(pod("--max-age=60"))) == pod()


def test_workload_of_a_removed_schedule_is_unchanged():
    assert protect_retained(pod("--keep=2"), Retained()) == pod("--keep=2")
