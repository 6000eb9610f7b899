"""The `status.bindings` of monitors and rules, in prometheus-operator's format.

Only resources that were ever skipped, without effect or partly ignored get a binding, which saves thousands of writes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from msgspec import Struct

from common.sdk import Key
from common.sdk.workload import decode_or
from prom_operator.config.errors import ResourceRef
from prom_operator.server.names import SELECTING_RESOURCES


class BindingState(NamedTuple):
    """Whether a server accepts a resource, and why all or a part of it has no effect."""

    accepted: bool
    reason: str = ""
    message: str = ""


class BindingCondition(Struct, frozen=True, rename="camel"):
    """A condition of a binding. The only type is Accepted."""

    type: str = ""
    status: str = ""
    reason: str = ""
    message: str = ""


class Binding(Struct, frozen=True):
    """The entry that one server writes to the status of a selected resource."""

    group: str = ""
    resource: str = ""
    namespace: str = ""
    name: str = ""
    conditions: tuple[BindingCondition, ...] = ()


class _Status(Struct, frozen=True):
    bindings: tuple[Binding, ...] = ()


def decode_bindings(status: bytes) -> tuple[Binding, ...]:
    """Return the bindings of a raw status, or none if it cannot be decoded."""
    return decode_or(status, _Status()).bindings


def binding_state(key: Key, bindings: Iterable[Binding]) -> BindingState | None:
    """Return the state that the server `key` has reported, if any."""
    own = (SELECTING_RESOURCES[key.kind].plural, key.namespace, key.name)
    for binding in bindings:
        if (binding.resource, binding.namespace, binding.name) == own:
            result = next((c for c in binding.conditions if c.type == "Accepted"), BindingCondition())
            return BindingState(result.status == "True", result.reason, result.message)
    return None


def with_binding(
    key: Key, state: BindingState | None, bindings: Iterable[dict[str, object]], generation: int, now: str
) -> list[dict[str, object]]:
    """Return the bindings with the entry of the server `key` replaced, or removed if `state` is None."""
    resource = SELECTING_RESOURCES[key.kind]
    identity = {"group": resource.group, "resource": resource.plural, "namespace": key.namespace, "name": key.name}
    others = [item for item in bindings if not identity.items() <= item.items()]
    return others if state is None else [*others, {**identity, "conditions": [_condition(state, generation, now)]}]


def _condition(state: BindingState, generation: int, now: str) -> dict[str, object]:
    result = {"reason": state.reason, "message": state.message} if state.reason else {}
    status = "True" if state.accepted else "False"
    return {"type": "Accepted", "status": status, "observedGeneration": generation, "lastTransitionTime": now, **result}


def binding_changes(
    reported: Mapping[ResourceRef, BindingState],
    problem: Mapping[ResourceRef, BindingState],
    selected: Iterable[ResourceRef],
) -> Iterator[tuple[ResourceRef, BindingState | None]]:
    """Yield the bindings that differ from those already `reported`. None removes a binding."""
    for ref, state in problem.items():
        if reported.get(ref) != state:
            yield ref, state
    # A resource that cannot be decoded is only in `problem`.
    existing = {*selected, *problem} if reported else set()
    for ref, state in reported.items():
        if ref not in existing:
            yield ref, None
        elif ref not in problem and state != BindingState(True):
            yield ref, BindingState(True)
