"""Predicts the effects of an edit that replace no pod: reloads, skipped resources, retention and PVCs. Pure."""

from __future__ import annotations

import math
from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Apply, Delete, JsonMapping
from common.sdk.cli import format_size
from common.sdk.forecast import DataLoss
from common.sdk.resources import user_keys
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.cli.forecast.desired import Desired
from prom_operator.config.prometheus.retention import BINARY_DEFAULT_RETENTION, DEFAULT_RETENTION
from prom_operator.config.syntax import duration_ms, size_bytes
from prom_operator.prometheus.observation import Observation
from prom_operator.prometheus.upgrade import record_v2_defaults, upgrade_changes
from prom_operator.server import names
from prom_operator.server.budgets.rules import reconcile_budgets
from prom_operator.server.conditions import listed
from prom_operator.server.observation import Workload, requested_bytes
from prom_operator.server.volumes.rules import replaced_pvcs
from prom_operator.server.volumes.usage import NEARLY_FULL


def configuration_messages(before: Desired | None, after: Desired, *, restarts: bool) -> Iterator[str]:
    """Yield what changes in the configuration."""
    old = () if before is None else before.skipped
    yield from (f"Skipped: {item}" for item in after.skipped if item not in old)
    if before is None:
        return
    if before.files_digest != after.files_digest and after.observed.pods and not restarts:
        yield "The configuration is reloaded without a restart."
    used, using = ({s.ref for s in d.observed.selected} - {s.ref for s in d.skipped} for d in (before, after))
    if using - used:
        yield f"Added to the configuration: {listed(sorted(using - used), ', ')}."
    if dropped := used - using - {item.ref for item in after.skipped}:
        yield f"No longer selected: {listed(sorted(dropped), ', ')}."
    if before.observed.shard_count != after.observed.shard_count:
        yield "Targets move between shards; their earlier samples do not."


def upgrade_messages(observed: Workload) -> Iterator[str]:
    """Yield what a new version changes without holding the upgrade, or with the user's consent."""
    if not isinstance(observed, Observation):
        return
    yield from (f"{change}." for change in upgrade_changes(observed))
    if record_v2_defaults(observed) is not None:
        yield f"The annotation {user_keys.KEEP_V2_DEFAULTS} is set, to scrape and write as Prometheus 2 does."


def storage_messages(before: Desired | None, after: Desired, *, pvcs_change: bool) -> Iterator[str]:
    """Yield which PVCs do not follow the spec. `pvcs_change` is whether the existing ones are changed in place."""
    observed = after.observed
    template = after.observed.pvc_template
    name = None if template is None else template["metadata"]["name"]
    for old in sorted(
        {claim["metadata"]["name"] for shard in observed.shards for claim in shard.claim_templates} - {name}
    ):
        yield f"The pods start with empty volumes. The PVCs {old}-* are kept, but no longer used."
    is_edited = template is not None and before is not None and before.observed.pvc_template not in (None, template)
    if is_edited and observed.claims and not pvcs_change and not replaced_pvcs(observed):
        yield "Only new PVCs follow the changed volumeClaimTemplate."


def growth_messages(before: Desired | None, after: Desired) -> Iterator[str]:
    """Yield a new limit of automatic growth. The forecast does not read how full the volumes are."""
    observed = after.observed
    limit = after.observed.operations.max_size
    changed = limit != (0 if before is None else before.observed.operations.max_size)
    if limit and changed and isinstance(observed, Observation) and observed.pvc_template is not None:
        yield f"A PVC that is over {NEARLY_FULL:.0%} full is expanded, up to {format_size(limit)}."


def defaults_messages(before: Desired | None, after: Desired) -> Iterator[str]:
    """Yield what a new server gets without asking, and a size limit that changes."""
    observed = after.observed
    is_new = before is None and not observed.shards
    if is_new and observed.defaults.volume and not observed.claims:
        requested = format_size(requested_bytes(observed.pvc_template) or 0)
        yield f"Each pod gets a PVC of {requested} from the default StorageClass, or an emptyDir if there is none."
    if observed.size_limit and (is_new or (before is not None and before.observed.size_limit != observed.size_limit)):
        limit = format_size(observed.size_limit)
        yield f"The oldest samples are deleted beyond {limit}, so that the volume does not fill up."


def budget_messages(observed: Workload) -> Iterator[str]:
    """Yield the PodDisruptionBudgets that are created or deleted."""
    scaled = tuple(replace(shard, desired=observed.spec.replicas) for shard in observed.shards)
    for step in reconcile_budgets(replace(observed, shards=scaled)).steps:
        match step.action:
            case Apply(object={"metadata": {"name": name}}) if name not in observed.budgets.own:
                yield f"PodDisruptionBudget {name} is created."
            case Delete(name=name):
                yield f"PodDisruptionBudget {name} is deleted."


def shortened_retention(before: Workload, after: Workload) -> Iterator[DataLoss]:
    """Yield a loss for each limit on the stored samples that is new or lower."""
    old = _limits(before)
    for name, (limit, text) in _limits(after).items():
        if limit < old.get(name, (math.inf, ""))[0]:
            yield DataLoss(after.names.resource.kind, after.name, f"The retention shrinks: samples {text} are deleted")


def _limits(observed: Workload) -> dict[str, tuple[float, str]]:
    """Return the retention limits. An agent keeps no samples, and Alertmanager's entries keep their expiry."""
    if isinstance(observed.spec, ThanosRulerSpec):
        section: JsonMapping = {"time": observed.spec.retention or DEFAULT_RETENTION}
    elif isinstance(observed, Observation) and not observed.is_agent:
        spec = observed.limited_spec
        time = spec.retention or ("" if spec.retention_size else DEFAULT_RETENTION)
        section = observed.retention or {"time": time, "size": spec.retention_size}
    else:
        return {}
    time = section.get("time", "")
    space = section.get("size", "")
    percentage = section.get("percentage", 0)
    if not (duration_ms(time) or size_bytes(space) or percentage or observed.names is names.RULER):
        time = BINARY_DEFAULT_RETENTION
    limits: dict[str, tuple[float, str]] = {
        "time": (duration_ms(time) or 0, f"older than {time}"),
        "size": (size_bytes(space) or 0, f"beyond {space}"),
        "percentage": (float(percentage), f"beyond {percentage:g}% of the volume"),
    }
    return {name: limit for name, limit in limits.items() if limit[0]}
