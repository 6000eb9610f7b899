"""The links that all configuration kinds share: a server selects the object, and the operator accepts it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING

import msgspec

from common.sdk import CustomResource, Key
from common.sdk.control import Diagnosis, Link
from common.sdk.doctor import Unreadable
from common.sdk.resources import decode
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.cli.why.inspection import Inspection, Server
from prom_operator.diagnosis.selection import SELECTING_KINDS, SELECTION, diagnose_selection
from prom_operator.server.selection.bindings import binding_state, decode_bindings
from prom_operator.server.selection.selectors import SELECTABLE_KINDS
lazy from prom_operator.cli.why.monitors import diagnose as diagnose_monitor
lazy from prom_operator.cli.why.routes import diagnose_route
lazy from prom_operator.cli.why.rules import diagnose as diagnose_rule

if TYPE_CHECKING:
    from common.sdk.cli import Object

CONFIGURATION = Link("Configuration")
SERVER = Link("Server")
KINDS = {kind.resource.kind: kind for kind in (*SELECTABLE_KINDS, V1ALPHA1)}

Chain = Callable[[Inspection, CustomResource, Server], Iterable[Diagnosis]]
"""The links of one kind on one server that selects the object. It may raise Unreadable."""


def diagnose_object(inspection: Inspection, stored: Object, chain: Chain | None = None) -> Iterator[Diagnosis]:
    """Follow the chain of an object on each server that selects it. `chain` replaces that of its kind."""
    kind = stored["kind"]
    found = decode(KINDS[kind], stored)
    if found.problem is not None:
        yield CONFIGURATION.failed(
            found.problem.code, found.problem.message, "Correct the object.", found.problem.field
        )
        return
    found.spec_json = msgspec.json.encode(stored.get("spec", {}))  # with the fields that decoding ignores
    servers, selection = select(inspection, found)
    yield from selection
    for server in servers:
        if (skipped := _skipped(found, server)) is not None:
            yield skipped
            continue
        try:
            yield from (chain or _chain_of(kind))(inspection, found, server)
        except Unreadable as error:
            yield SERVER.not_checked(str(error))


def _chain_of(kind: str) -> Chain:
    """Only the chain that is used gets imported."""
    if kind == "AlertmanagerConfig":
        return diagnose_route
    return diagnose_rule if kind == "PrometheusRule" else diagnose_monitor


def select(inspection: Inspection, found: CustomResource) -> tuple[list[Server], list[Diagnosis]]:
    """Return the servers that select an object, and the first link of its chain."""
    kinds = SELECTING_KINDS[found.kind.resource.kind]
    labels = inspection.namespace_labels(found.metadata.namespace)
    servers, selection = diagnose_selection(found, inspection.servers(*kinds), labels)
    if not servers and (hidden := [kind for kind in kinds if kind in inspection.unlisted]):
        message = f"You may not list the {' and '.join(hidden)} resources of other namespaces, and one may select it"
        notes = (msgspec.structs.replace(gap, result="note") for gap in selection if gap.is_problem)
        return [], [*notes, SELECTION.not_checked(message, "Read the object's events and status.bindings.")]
    return servers, selection


def _skipped(found: CustomResource, server: Server) -> Diagnosis | None:
    key = Key(server.cluster.kind.key, server.ref.namespace, server.ref.name)
    bindings = decode_bindings(msgspec.json.encode(found.status))
    state = binding_state(key, bindings)
    if state is None or state.accepted:
        return None
    message = f"The operator skips it for {server.ref}: {state.message}"
    return CONFIGURATION.failed(state.reason, message, "Correct the object, or what it references.")
