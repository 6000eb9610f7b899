"""The steps that apply the files, the Service and the StatefulSets of any kind of server."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from common.sdk import SECRET, STATEFUL_SET, Delete, Manifest, Plan, Step, apply_all
from common.sdk.control import REQUEUE_SOON_SECONDS
from common.sdk.engine import combine
from common.sdk.workload import schedule_refreshes
from prom_operator.server.calls import RefreshPods
from prom_operator.server.observation import Workload
from prom_operator.server.rollout.adoption import Adoption, drop_stale_keys, replace_adopted
from prom_operator.server.rollout.corrections import (
    Uncorrected,
    defer_corrections,
    plan_adoption_across_upgrade,
    with_deferral,
)
from prom_operator.server.rollout.rules import has_desired_template
from prom_operator.server.workload.objects import governing_service, requeue_for_ownership


def apply_objects(
    observed: Workload,
    adoption: Adoption,
    *,
    files: Sequence[Manifest],
    digest: str,
    servers: Iterable[Manifest],
    stateful_sets: Sequence[Manifest],
    other_secrets: Iterable[str] = (),
) -> Plan:
    """Apply the `files`, whose digest is `digest`, then the `servers`, and delete what is no longer used.

    `stateful_sets` includes those that are not applied yet. `other_secrets` are mounted, but written by the user.
    """
    mounted = {(f["kind"], f["metadata"]["name"]) for f in files} | {(SECRET.kind, name) for name in other_secrets}
    refresh, requeue_after = _refresh_pods(observed, digest)
    creating = "" if observed.shards else "Creating the servers"
    steps = (
        *apply_all(files, creating or "Writing the configuration"),
        *apply_all(servers, creating or "Applying the spec"),
        *adoption.steps,
        *drop_stale_keys(observed, files),
        *_delete_unused(observed, mounted, stateful_sets),
        *refresh,
    )
    return Plan(steps, reasons=adoption.reasons, requeue_after=requeue_for_ownership(observed, requeue_after))


def apply_unsharded(
    observed: Workload,
    desired: Manifest,
    uncorrected: Uncorrected,
    report: Plan,
    *,
    files: Sequence[Manifest],
    web_files: Sequence[Manifest],
    other_inputs: object,
    digest: str,
    service: str,
) -> Plan:
    """Apply a server that has one StatefulSet, and the Service from the template `service`.

    `report` has the conditions, metrics and last steps. Adopted pods cannot use the `web_files`, and are replaced when
    `other_inputs` changes.
    """
    deferred = defer_corrections(observed, [desired], uncorrected)
    stateful_sets = deferred or [desired]
    adoption = plan_adoption_across_upgrade(observed, stateful_sets, uncorrected, files, other_inputs)
    if (plan := replace_adopted(observed, adoption)) is not None:
        return plan
    servers = list(governing_service(observed, service))
    if not adoption.kept:
        files = [*files, *web_files]
        servers = [*servers, *stateful_sets]
    plan = apply_objects(observed, adoption, files=files, digest=digest, servers=servers, stateful_sets=stateful_sets)
    return combine(plan, replace(report, conditions=with_deferral(report.conditions, deferred)))


def _delete_unused(
    observed: Workload, mounted: set[tuple[str, str]], stateful_sets: Sequence[Manifest]
) -> Iterator[Step]:
    """Delete surplus shards, and files that no pod mounts any longer.

    Files stay until every pod has the desired template, because an older pod needs them to restart. A retained shard
    keeps its template, so it keeps the files too.
    """
    extra = [shard for shard in observed.shards if shard.number >= observed.shard_count]
    if extra and observed.retains_shards:
        return
    for shard in extra:
        delete = Delete(STATEFUL_SET.api_version, STATEFUL_SET.kind, observed.meta.namespace, shard.name, shard.uid)
        yield Step(delete, f"Deleting surplus shard {shard.name}: spec.shards is {observed.shard_count}")
    if not has_desired_template(observed, stateful_sets) or not observed.replaced:
        return
    for item in observed.owned:
        if (item.kind, item.name) not in mounted:
            delete = Delete(item.api_version, item.kind, observed.meta.namespace, item.name, item.uid)
            yield Step(delete, f"Deleting unused {item.kind} {item.name}")


def _refresh_pods(observed: Workload, digest: str) -> tuple[list[Step], float | None]:
    """Return the steps that refresh the pods' files, whose digest is `digest`, and the delay until the next ones."""
    due, later = schedule_refreshes(
        ((pod.name, pod.uid, pod.last_refresh) for pod in observed.pods), digest, observed.now
    )
    why = "Refreshing the configuration that the pods mount"
    steps = [Step(RefreshPods(tuple(pods), refresh), why, quiet=True) for refresh, pods in due.items()]
    # Without a delay, the last refresh would be repeated until the watch reports it.
    return steps, min((delay or REQUEUE_SOON_SECONDS for delay in later), default=None)
