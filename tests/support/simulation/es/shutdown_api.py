"""A fake of the node shutdown API, whose module is not on Maven Central, and the invariants of writing to it.

It follows x-pack/plugin/shutdown in Elasticsearch's source: a PUT replaces any record and accepts any node ID, records
outlive their nodes, and a removal is complete while the node holds shards that cannot move but have another copy.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from es_operator.settings.observation import ALLOCATION_SETTING
from tests.support.simulation.es.elasticsearch import Elasticsearch
from tests.support.simulation.es.shards import ALL, PRIMARIES, Shard
from tests.support.simulation.es.shutdown_record import Shutdown
from tests.support.simulation.invariants import InvariantViolation

SECONDS = {"s": 1, "m": 60, "h": 3600}
STATUS_ORDER = ("COMPLETE", "NOT_STARTED", "IN_PROGRESS", "STALLED")
"""The last one among the parts of a status is the overall status."""


def respond(es: Elasticsearch, method: str, node_ids: Sequence[str], body: Any) -> tuple[int, Any]:
    """Answer a request for _nodes/shutdown or _nodes/<id>/shutdown."""
    if not es.shutdown_module:
        assert (method, list(node_ids)) == ("GET", []), "the operator uses an API that the nodes do not have"
        return 200, {"_nodes": {"total": 0, "successful": 0, "failed": 0}, "nodes": {}}  # the nodes info API answers
    if method == "GET":
        return 200, {"nodes": [_status(es, i, r) for i, r in es.shutdowns.items() if not node_ids or i in node_ids]}
    (node,) = node_ids
    if node in es.shutdowns and not es.shutdowns[node].ours:
        raise InvariantViolation(f"{method} changes the shutdown record that someone else made for {node}")
    if method == "PUT":
        return _put(es, node, body)
    if es.shutdowns.pop(node, None) is None:
        return 404, {"error": {"reason": f"node [{node}] is not currently shutting down"}}
    return 200, {"acknowledged": True}


def _put(es: Elasticsearch, node: str, body: Mapping[str, str]) -> tuple[int, Any]:
    type_ = body.get("type", "").upper()
    delay = re.fullmatch(r"(\d+)([smh])", body.get("allocation_delay", "5m"))
    if (
        not {"type", "reason"} <= body.keys() <= {"type", "reason", "allocation_delay"}
        or type_ not in ("RESTART", "REMOVE")
        or delay is None
        or ("allocation_delay" in body and type_ != "RESTART")
    ):
        return 400, {"error": {"reason": f"invalid shutdown request {body}"}}
    if type_ == "RESTART" and node in es.shutdowns and es.shutdowns[node].removes:
        raise InvariantViolation(f"a restart record replaces the removal record of {node}")
    es.shutdowns[node] = Shutdown(
        type_, body["reason"], es.now(), node in es.members, int(delay[1]) * SECONDS[delay[2]]
    )
    return 200, {"acknowledged": True}


def _status(es: Elasticsearch, node: str, record: Shutdown) -> dict[str, Any]:
    shards, explanation = _shard_migration(es, node, record)
    member = es.members.get(node)
    plugins = "IN_PROGRESS" if member is not None and es.now() < record.since + member.handover else "COMPLETE"
    return {
        "node_id": node,
        "type": record.type,
        "reason": record.reason,
        "status": max(shards, plugins, key=STATUS_ORDER.index),
        "shard_migration": {"status": shards, **({"explanation": explanation} if explanation else {})},
        "persistent_tasks": {"status": "COMPLETE"},
        "plugins": {"status": plugins},
    }


def _shard_migration(es: Elasticsearch, node: str, record: Shutdown) -> tuple[str, str]:
    if not record.removes:
        return "COMPLETE", "no shard relocation is necessary for a node restart"
    if node not in es.members and not record.seen:
        return "NOT_STARTED", "node is not currently part of the cluster"
    held = [shard for shard in es.shards if node in shard.nodes]
    if any(node in shard.moving for shard in held):
        return "IN_PROGRESS", ""
    stuck = [shard for shard in held if node in shard.started and not _can_move(es, shard, node)]
    if last := next((shard for shard in stuck if shard.started <= es.shutdowns.keys()), None):
        return "STALLED", f"shard [{last.number}] [primary] of index [{last.index}] cannot move"
    return "COMPLETE" if len(stuck) == len(held) else "IN_PROGRESS", ""


def _can_move(es: Elasticsearch, shard: Shard, source: str) -> bool:
    enabled = es.setting(ALLOCATION_SETTING) or ALL
    allocator = es.allocator
    if enabled != ALL and not (enabled == PRIMARIES and source == shard.primary):
        return False
    room = (i for i in es.members if allocator.takes(shard, es.members, i, es.excluded))
    return any(allocator.spreads(shard, es.members, i, source) for i in room)
