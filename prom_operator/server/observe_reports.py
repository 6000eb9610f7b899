"""Add the checks of the pods, the ignored fields and the budgets to the observation of any kind of server."""

from __future__ import annotations

from functools import lru_cache

import msgspec
from msgspec.structs import replace

from common.sdk import CustomResource, Key, Kind, World
from common.sdk.control import json_in_effect
from common.sdk.rehearsal import is_rehearsal_copy
from prom_operator.api.ignored import ignored_fields
from prom_operator.server.budgets.observe import observe_budgets
from prom_operator.server.effects.observe import EffectChecks
from prom_operator.server.full_disks.observation import ROOM_APPLICATION
from prom_operator.server.full_disks.observe import WriteChecks
from prom_operator.server.observation import Workload
from prom_operator.server.observe import Observe
from prom_operator.server.observe_managed_pods import MANAGED_PODS
from prom_operator.server.reloads.observe import ReloadChecks
from prom_operator.server.volumes.observe_jobs import observe_jobs

SPEC_CACHE_SIZE = 1024


def with_reports(observe: Observe) -> Observe:
    """Extend `observe` with the ignored fields of the spec in effect, and what the background checks have found."""
    checks = ReloadChecks()
    writes = WriteChecks()
    effects = EffectChecks()

    async def observe_all(key: Key, resource: CustomResource, world: World) -> Workload:
        if not is_rehearsal_copy(resource.metadata):
            MANAGED_PODS.record(key, world)
        observed = await observe(key, resource, world)
        always = _ignored_fields(json_in_effect(resource), resource.kind)
        explained = {text.partition(" (")[0] for text in observed.ignored_fields}
        tls = observed.spec.web is not None and observed.spec.web.tls_config is not None
        out_of_space = tuple(pod.name for pod in observed.all_pods if pod.out_of_space)
        pod_writes = writes.observe(observed, world, tls=tls)
        measured = bool(out_of_space) or any(item.has_failed for item in pod_writes or ())
        return replace(
            observed,
            ignored_fields=(*(path for path in always if path not in explained), *observed.ignored_fields),
            budgets=observe_budgets(observed, world),
            reloads=checks.observe(key, world, tls=tls),
            effects=effects.observe(observed, world),
            writes=pod_writes,
            out_of_space=out_of_space,
            room_jobs=observe_jobs(key, world, ROOM_APPLICATION, with_pods=measured),
        )

    return observe_all


@lru_cache(SPEC_CACHE_SIZE)
def _ignored_fields(spec: bytes, kind: Kind) -> tuple[str, ...]:
    return ignored_fields(msgspec.json.decode(spec or b"{}"), kind.spec)
