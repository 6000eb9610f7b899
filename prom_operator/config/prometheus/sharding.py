"""Distribute targets across shards: by a hash of their address, optionally within their zone."""

from __future__ import annotations

from collections.abc import Sequence

from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.relabeling import Step, keep

DEFAULT_ZONE_LABEL = "zone"
_ZONE = "topology_kubernetes_io_zone"


def steps(context: PrometheusContext, source: str = "__address__") -> list[Step]:
    """Keep the targets that belong to this shard.

    A target's own `__tmp_hash` overrides `source`, and its own `__tmp_topology` overrides its zone. A target with
    `__tmp_disable_sharding` is on every shard.
    """
    zones = len(context.zones)
    modulus, shard = (max(1, context.shards // zones), "$(INZONE_SHARD)") if zones else (context.shards, "$(SHARD)")
    return [
        *([] if context.agent else _active_shards(context.shards)),
        *(_own_zone("pod" if context.pods_have_zones else "node") if zones else []),
        _default("__tmp_hash", [source], "(.+);"),
        {"source_labels": ["__tmp_hash"], "target_label": "__tmp_hash", "modulus": modulus, "action": "hashmod"},
        _keep_own("__tmp_hash", shard),
    ]


def optional_steps(own: Sequence[Step], context: PrometheusContext) -> list[Step]:
    """Return the sharding steps, unless there is only one shard or the user already shards with `hashmod`."""
    return [] if context.shards == 1 or any(step.get("action") == "hashmod" for step in own) else steps(context)


def zone_label(context: PrometheusContext) -> dict[str, str]:
    """Return the external label with the zone of the shard, if there is one."""
    strategy = context.spec.sharding_strategy
    if not context.zones or strategy is None or strategy.topology is None:
        return {}
    name = strategy.topology.external_label_name
    return {} if name == "" else {name or DEFAULT_ZONE_LABEL: "$(TOPOLOGY_ZONE)"}


def _active_shards(shards: int) -> list[Step]:
    """A shard that is retained after a scale-down scrapes nothing, not even targets that are on every shard."""
    return [
        {"target_label": "__tmp_current_shard", "replacement": "$(SHARD)", "action": "replace"},
        keep(["__tmp_current_shard"], "|".join(map(str, range(shards)))),
    ]


def _own_zone(labeled: str) -> list[Step]:
    label = [f"__meta_kubernetes_{labeled}_label_{_ZONE}", f"__meta_kubernetes_{labeled}_labelpresent_{_ZONE}"]
    return [
        _default("__tmp_topology", ["__meta_kubernetes_endpointslice_endpoint_zone"], "(.+);"),
        _default("__tmp_topology", label, "(.+);true;"),
        _keep_own("__tmp_topology", "$(TOPOLOGY_ZONE)"),
    ]


def _default(target: str, source: list[str], regex: str) -> Step:
    """Set a label that is still empty."""
    labels = [*source, target]
    return {"source_labels": labels, "target_label": target, "regex": regex, "replacement": "$1", "action": "replace"}


def _keep_own(label: str, variable: str) -> Step:
    return {"source_labels": [label, "__tmp_disable_sharding"], "regex": f"{variable};|.+;.+", "action": "keep"}
