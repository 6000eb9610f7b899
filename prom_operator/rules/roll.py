"""Pods of one shard after those of another."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from common.control.plan import Reason
from prom_operator.names import TEMPLATE
from prom_operator.servers.seen import ServersSeen

Manifest = dict[str, Any]


def one_shard_at_a_time(seen: ServersSeen, wanted: Sequence[Manifest]) -> tuple[list[Manifest], Reason | None]:
    """The StatefulSets that may be applied now, and why others wait.

    Each StatefulSet restarts one pod after the other, and waits until it is ready; but each by itself. With ten shards,
    a change of the image would restart ten servers at once, and what they scrape is scraped by nobody
    (prometheus-operator #2967). So the next shard is changed when all that have the new template are at rest. A shard
    that is not well has nothing to lose, and goes first: the change may be what mends it.
    """
    changing = [m for m in wanted if not rolled(seen, [m])]
    live = {shard.name: shard for shard in seen.shards if shard.number < seen.shard_count or not seen.retains_shards}
    rolling = [s.name for s in live.values() if not s.at_rest and s.name not in _names(changing)]
    first = min(_names(changing), key=lambda name: (live[name].at_rest, live[name].number), default="")
    waiting = _names(changing) - (set() if rolling else {first})
    if not waiting:
        return list(wanted), None
    ahead = rolling[0] if rolling else first
    message = f"{', '.join(sorted(waiting))}: changed when all pods of {ahead} are ready again"
    return [m for m in wanted if m["metadata"]["name"] not in waiting], Reason("RollingShards", message)


def rolled(seen: ServersSeen, wanted: Iterable[Manifest]) -> bool:
    """Whether each of these StatefulSets that is there has the template that is wanted."""
    templates = {m["metadata"]["name"]: m["metadata"]["annotations"][TEMPLATE] for m in wanted}
    return all(shard.template == templates.get(shard.name, shard.template) for shard in seen.shards)


def _names(manifests: Iterable[Manifest]) -> set[str]:
    return {m["metadata"]["name"] for m in manifests}
