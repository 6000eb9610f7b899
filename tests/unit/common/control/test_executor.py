"""An object that is made anew goes only when the API server would take the next one."""

from __future__ import annotations

from typing import Any

import pytest

from common.control.executor import Executor
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Delete, Step
from common.kube.errors import ApiError, Forbidden, Invalid
from tests.toy.operator import OPERATOR

NEXT = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db", "namespace": "ns"}, "spec": {}}
GONE = Delete("apps/v1", "StatefulSet", "ns", "db", "u", "7", "Orphan", NEXT)


class Server:
    """It says this to a rehearsal, and keeps what was asked of it. It has a `db` and, of somebody else, a `db-anew`."""

    def __init__(self, refused: ApiError | None = None) -> None:
        self.refused = refused
        self.asked: list[str] = []

    async def apply(self, manifest: Any, field_manager: str, *, dry_run: bool) -> bytes:
        assert dry_run
        name = manifest["metadata"]["name"]
        if name in ("db", "db-anew"):
            raise Invalid(422, "Invalid", f'StatefulSet.apps "{name}" is invalid: spec: Forbidden: updates to …')
        self.asked.append("rehearse")
        if self.refused is not None:
            message = self.refused.message.replace("NAME", name)
            raise type(self.refused)(self.refused.status, self.refused.reason, message)
        return b""

    async def delete(self, *_: Any, uid: str, **_more: Any) -> bool:
        self.asked.append(f"delete {uid}")
        return True


async def carried_out(server: Any, delete: Delete) -> tuple[Step, ...]:
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    hands = Executor(OPERATOR, world, server, None, lambda *_: None)
    return await hands.execute(Key("Box.toy", "ns", "db"), (Step(delete, "made anew"),))


async def test_it_is_asked_first_and_deleted_then() -> None:
    server = Server()
    assert await carried_out(server, GONE)
    assert server.asked == ["rehearse", "delete u"]


async def test_one_whose_successor_would_be_refused_stays_and_the_reason_is_told() -> None:
    said = 'StatefulSet.apps "NAME" is invalid: spec.volumeClaimTemplates: Invalid value'
    server = Server(Invalid(422, "Invalid", said))
    with pytest.raises(Invalid, match='"db" is invalid'):
        await carried_out(server, GONE)
    assert server.asked == ["rehearse"]


@pytest.mark.parametrize(
    "refused",
    [
        Forbidden(403, "Forbidden", "exceeded quota: q, requested: count/statefulsets.apps=1, used: 1, limited: 1"),
        Invalid(400, "BadRequest", 'admission webhook "w" does not support dry run'),
    ],
)
async def test_what_is_wrong_with_the_rehearsal_alone_holds_nothing_up(refused: ApiError) -> None:
    server = Server(refused)
    await carried_out(server, GONE)
    assert server.asked == ["rehearse", "delete u"]
