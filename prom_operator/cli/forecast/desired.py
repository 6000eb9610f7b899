"""Builds the objects that the operator derives from a spec, for a comparison of two specs. Pure."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from msgspec.structs import replace

from common.sdk import Manifest, Plan, Refused, SpecFinding
from common.sdk.classes import edit_id
from prom_operator.alertmanager import files as alertmanager_files
from prom_operator.alertmanager import pod as alertmanager
from prom_operator.alertmanager.rules import apply as apply_alertmanager
from prom_operator.config.errors import Skipped
from prom_operator.prometheus import files as prometheus_files
from prom_operator.prometheus import objects as prometheus
from prom_operator.prometheus.rules import apply as apply_prometheus
from prom_operator.server import names
from prom_operator.server.calls import PatchAdoptedStatefulSet
from prom_operator.server.defaults.size_limit import size_limit
from prom_operator.server.observation import Workload, requested_bytes
from prom_operator.server.volumes.rules import replaced_pvcs
from prom_operator.thanos_ruler import files as ruler_files
from prom_operator.thanos_ruler import pod as ruler
from prom_operator.thanos_ruler.rules import apply as apply_ruler


class Builder(NamedTuple):
    """The operator's functions for one kind of server."""

    files: Callable[[Any], Any]
    stateful_sets: Callable[[Any, Any], Iterable[Manifest]]
    apply: Callable[[Any], Plan]


BUILDERS = {
    **dict.fromkeys(names.BY_KIND, Builder(prometheus_files.build_files, prometheus.stateful_sets, apply_prometheus)),
    names.ALERTMANAGER.kind.key: Builder(
        alertmanager_files.build_files, lambda o, files: [alertmanager.stateful_set(o, files)], apply_alertmanager
    ),
    names.RULER.kind.key: Builder(
        ruler_files.build_files, lambda o, files: [ruler.stateful_set(o, files)], apply_ruler
    ),
}


@dataclasses.dataclass(frozen=True)
class Desired:
    """What one spec asks for."""

    observed: Workload
    stateful_sets: dict[str, Manifest]
    files_digest: str
    skipped: tuple[Skipped, ...]
    findings: tuple[SpecFinding, ...]


def build_desired(observed: Workload) -> Desired:
    """Build the objects. Raises Refused if the spec is invalid."""
    if observed.version is None:
        raise Refused("InvalidSpec", "spec.version is not a version", field="spec.version")
    builder = BUILDERS[observed.key.kind]
    files = builder.files(observed)
    stateful_sets = {m["metadata"]["name"]: m for m in builder.stateful_sets(observed, files)}
    return Desired(observed, stateful_sets, files.digest, files.skipped, getattr(files, "findings", ()))


def with_final_size_limit(observed: Workload) -> Workload:
    """Return the observation with the size limit that applies once the PVCs are expanded or replaced."""
    requested = requested_bytes(observed.pvc_template) or 0
    replaced = replaced_pvcs(observed)
    expanded = {pvc.uid for pvc in observed.claims if pvc.storage_class not in observed.storage_classes.fixed}
    sizes = [
        requested if pvc.uid in replaced or (pvc.uid in expanded and pvc.requested < requested) else pvc.requested
        for pvc in observed.claims
    ]
    return replace(observed, size_limit=size_limit(observed, sizes))


def without_pending_templates(applied: Desired) -> Desired:
    """Omit the StatefulSets that an accepted spec has not reached yet, so that the live ones are their baseline."""
    live = {shard.name: shard.template_digest for shard in applied.observed.shards}
    reached = {
        name: manifest
        for name, manifest in applied.stateful_sets.items()
        if manifest["metadata"]["annotations"][names.TEMPLATE_ANNOTATION] == live.get(name)
    }
    return dataclasses.replace(applied, stateful_sets=reached)


def keeps_adopted_pods(name: str, before: Desired | None, after: Desired) -> bool:
    """Whether a StatefulSet of prometheus-operator keeps its pod template.

    The digest that it records depends on the operator's settings, so both specs are digested here.
    """
    digest = None if before is None else _adoption_digest(name, before.observed)
    return digest is not None and digest == _adoption_digest(name, after.observed)


def _adoption_digest(name: str, observed: Workload) -> str | None:
    """Return what the operator would record on adopting the StatefulSet for this spec; None if it cannot keep it."""
    generation = edit_id(observed.meta)
    shards = tuple(
        # No StatefulSet has -1 replicas, so there is always a step.
        replace(s, adoption=replace(s.adoption, valid_for=generation), desired=-1) if s.adoption else s
        for s in observed.shards
    )
    calls = (step.action for step in BUILDERS[observed.key.kind].apply(replace(observed, shards=shards)).steps)
    return next(
        (call.note for call in calls if isinstance(call, PatchAdoptedStatefulSet) and call.stateful_set == name), None
    )
