"""Keep the pod templates of 0.1.0 until the next rollout, so that upgrading the operator restarts no pod.

0.1.0 ignored some fields and built some pods differently. Each kind can rewrite a spec into one for which today's
builders return the template of 0.1.0. Corrections to pods that could not start are not deferred.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence

from msgspec.structs import replace

from common.sdk import Condition, Manifest
from common.sdk.classes import edit_id
from common.sdk.workload import find_container
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.server.names import CORRECTED_ANNOTATION
from prom_operator.server.observation import ServerSpec, Workload
from prom_operator.server.rollout.adoption import Adoption, plan_adoption
from prom_operator.server.rollout.rules import has_desired_template
from prom_operator.server.status import PODS_KEPT

Uncorrected = Callable[[], Sequence[Manifest]]
"""Builds the StatefulSets with the templates of 0.1.0. It is called only while a template differs."""
_RELEASED_RELOADER = "quay.io/prometheus-operator/prometheus-config-reloader:v0.85.0"


def uncorrected_spec(spec: ServerSpec) -> ServerSpec:
    """Undo the corrections that all kinds share. The user's patches of a container are merged over ours."""
    init = [] if isinstance(spec, ThanosRulerSpec) else [{"name": "init-config-reloader", "image": _RELEASED_RELOADER}]
    containers = [{"name": "config-reloader", "image": _RELEASED_RELOADER}, *spec.containers]
    return replace(spec, scheduler_name="", containers=containers, init_containers=[*init, *spec.init_containers])


def defer_corrections(observed: Workload, desired: Sequence[Manifest], uncorrected: Uncorrected) -> list[Manifest]:
    """Return the StatefulSets to apply in place of `desired`, or nothing if no correction is deferred.

    They record the corrected digest. Any edit that changes it ends the deferral, even one that 0.1.0 would ignore.
    """
    digests = {m["metadata"]["name"]: m["metadata"]["annotations"][CORRECTED_ANNOTATION] for m in desired}
    unedited = all(s.corrected_digest in ("", digests[s.name]) for s in observed.shards if s.name in digests)
    if not unedited or any(item.adopted for item in observed.running) or _is_running(observed, desired):
        return []
    previous = list(uncorrected())
    if not _is_running(observed, previous):
        return []
    for manifest in previous:
        manifest["metadata"]["annotations"][CORRECTED_ANNOTATION] = digests[manifest["metadata"]["name"]]
    return previous


def _is_running(observed: Workload, manifests: Sequence[Manifest]) -> bool:
    """Whether these templates are in use. While the only StatefulSet is recreated, the pods' reloader image tells."""
    if observed.shards:
        return has_desired_template(observed, manifests)
    reloader = find_container(manifests[0]["spec"]["template"], "config-reloader")
    return all(pod.reloader_image == reloader.get("image") for pod in observed.pods)


def with_deferral(conditions: Iterable[Condition], deferred: Sequence[Manifest]) -> tuple[Condition, ...]:
    """Return the conditions. Reconciled says whether corrections are deferred."""
    suffix = "; the pods keep the template of operator 0.1.0 until their next rollout" if deferred else ""
    return tuple(replace(c, message=c.message + suffix) if c.type == "Reconciled" else c for c in conditions)


def plan_adoption_across_upgrade(
    observed: Workload, desired: Sequence[Manifest], uncorrected: Uncorrected, files: Sequence[Manifest], extra: object
) -> Adoption:
    """Plan the adoption, and also keep the pods that 0.1.0 kept for this spec under the digest of its own template."""
    adoption = plan_adoption(observed, desired, files, extra)
    unedited = observed.carried_out and any(condition.reason == PODS_KEPT for condition in observed.reported)
    if not adoption.replaced or not unedited:
        return adoption
    kept = plan_adoption(observed, uncorrected(), files, extra).kept
    generation = edit_id(observed.meta)
    shards = (
        replace(s, adoption=replace(s.adoption, valid_for=generation)) if s.adoption and s.name in kept else s
        for s in observed.shards
    )
    return plan_adoption(replace(observed, shards=tuple(shards)), desired, files, extra)
