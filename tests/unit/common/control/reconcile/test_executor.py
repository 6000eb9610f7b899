"""An object is deleted for recreation only if the API server would accept its successor."""

from __future__ import annotations

from typing import Any

import pytest

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Delete, Step
from common.control.reconcile.executor import Executor
from common.kube.errors import ApiError, Forbidden, Invalid
from tests.toy.operator import OPERATOR

SUCCESSOR = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db", "namespace": "ns"}, "spec": {}}
DELETE = Delete("apps/v1", "StatefulSet", "ns", "db", "u", "7", "Orphan", SUCCESSOR)


class Server:
    """Fails dry runs with the given error and records requests. The StatefulSets `db` and `db-anew` already exist."""

    def __init__(self, refused: ApiError | None = None) -> None:
        self.refused = refused
        self.requests: list[str] = []

    async def apply(self, manifest: Any, field_manager: str, *, dry_run: bool) -> bytes:
        assert dry_run
        name = manifest["metadata"]["name"]
        if name in ("db", "db-anew"):
            raise Invalid(422, "Invalid", f'StatefulSet.apps "{name}" is invalid: spec: Forbidden: updates to …')
        self.requests.append("dry run")
        if self.refused is not None:
            message = self.refused.message.replace("NAME", name)
            raise type(self.refused)(self.refused.status, self.refused.reason, message)
        return b""

    async def delete(self, *_: Any, uid: str, **_more: Any) -> bool:
        self.requests.append(f"delete {uid}")
        return True


async def execute(server: Any, delete: Delete) -> tuple[Step, ...]:
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    executor = Executor(OPERATOR, world, server, None, lambda *_: None)
    return await executor.execute(Key("Box.toy", "ns", "db"), (Step(delete, "Recreating StatefulSet db"),))


async def test_the_dry_run_precedes_the_deletion() -> None:
    server = Server()
    assert await execute(server, DELETE)
    assert server.requests == ["dry run", "delete u"]


async def test_a_rejected_successor_prevents_the_deletion_and_is_reported() -> None:
    message = 'StatefulSet.apps "NAME" is invalid: spec.volumeClaimTemplates: Invalid value'
    server = Server(Invalid(422, "Invalid", message))
    with pytest.raises(Invalid, match='"db" is invalid'):
        await execute(server, DELETE)
    assert server.requests == ["dry run"]


@pytest.mark.parametrize(
    "refused",
    [
        Forbidden(403, "Forbidden", "exceeded quota: q, requested: count/statefulsets.apps=1, used: 1, limited: 1"),
        Invalid(400, "BadRequest", 'admission webhook "w" does not support dry run'),
    ],
)
async def test_an_error_specific_to_the_dry_run_does_not_prevent_the_deletion(refused: ApiError) -> None:
    server = Server(refused)
    await execute(server, DELETE)
    assert server.requests == ["dry run", "delete u"]
