"""An object is deleted for recreation only if the API server would accept its successor."""

import pytest

from common.control.key import Key
from common.control.objects.storage import GrowClaim
from common.control.operator import World
from common.control.plan import Apply, Delete, Step
from common.control.reconcile.executor import Executor, independent_pvc_changes
from common.kube.errors import Conflict, Forbidden, Invalid
from common.kube.resource import STATEFUL_SET
from common.testing.kubernetes.documents import is_terminating
from tests.support.kube.in_memory import api_with, client_of
from tests.toy.operator import OPERATOR


def stateful_set(name, **spec):
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name, "namespace": "ns"}, "spec": spec}


def new_api():
    """A dry run under either of these names would be rejected, because `serviceName` is immutable."""
    return api_with(*((STATEFUL_SET, stateful_set(name, serviceName="old")) for name in ("db", "db-anew")))


def is_deleted(api):
    return is_terminating(api.require(STATEFUL_SET, "db", "ns"))


async def recreate(api, **spec):
    meta = api.require(STATEFUL_SET, "db", "ns")["metadata"]
    successor = stateful_set("db", serviceName="new", **spec)
    delete = Delete("apps/v1", "StatefulSet", "ns", "db", meta["uid"], meta["resourceVersion"], "Orphan", successor)
    return await execute(api, delete)


async def execute(api, delete):
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    executor = Executor(OPERATOR, world, client_of(api), None, lambda *_: None)
    return await executor.execute(Key("Box.toy", "ns", "db"), (Step(delete, "Recreating StatefulSet db"),))


async def test_the_dry_run_precedes_the_deletion():
    api = new_api()
    deleted_at_dry_run = []

    def admit(successor):
        deleted_at_dry_run.append(is_deleted(api))
        return successor

    api.policies.append(admit)
    assert await recreate(api)
    assert deleted_at_dry_run == [False]
    assert is_deleted(api)
    assert len(api.all(STATEFUL_SET, "ns")) == 2


async def test_a_newer_object_of_the_same_name_is_not_deleted():
    api = new_api()
    with pytest.raises(Conflict):
        await execute(api, Delete("apps/v1", "StatefulSet", "ns", "db", "uid-of-its-predecessor"))
    assert not is_deleted(api)


async def test_a_rejected_successor_prevents_the_deletion_and_is_reported():
    api = new_api()
    with pytest.raises(Invalid, match=r'"db" is invalid: .*`selector` does not match'):
        await recreate(api, selector={"matchLabels": {"app": "other"}})
    assert not is_deleted(api)


@pytest.mark.parametrize(
    "error",
    [
        Forbidden(403, "Forbidden", "exceeded quota: q, requested: count/statefulsets.apps=1, used: 1, limited: 1"),
        Invalid(400, "BadRequest", 'admission webhook "w" does not support dry run'),
    ],
)
async def test_an_error_specific_to_the_dry_run_does_not_prevent_the_deletion(error):
    def reject(_):
        raise error

    api = new_api()
    api.policies.append(reject)
    await recreate(api)
    assert is_deleted(api)


@pytest.mark.parametrize("is_record", [False, True])
def test_an_expansion_depends_only_on_a_record_that_precedes_it(is_record):
    expansion = Step(GrowClaim("data-db-0", "uid", "2Gi"), "Expanding")
    steps = [Step(Apply(stateful_set("db")), "Applying", alone=is_record), expansion]
    assert independent_pvc_changes(steps) == ([] if is_record else [expansion])
