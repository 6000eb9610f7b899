"""Reads what a forecast starts from, with whatever the user's rights and network allow."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from functools import partial

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk import PVC, STATEFUL_SET, CustomResource, Refused, World, format_names
from common.sdk.control import accepted_fallback, is_paused, stored_spec
from common.sdk.forecast import Edit, Template, Templates, predict_resizes
from common.sdk.kube import DEPLOYMENT, read_revisions
from common.sdk.resize import Resizes
from common.sdk.volumes import planned_moves
from es_operator.api.snapshots import IndexSchedule
from es_operator.cli.forecast.model import empty_disks, joined_node
from es_operator.cli.forecast.templates import desired_templates
from es_operator.cluster.elasticsearch import ClusterState, Health
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe import (
    observe_security,
    used_memory,
    with_cluster_state,
    with_imbalance,
    with_volume_classes,
)
from es_operator.cluster.state import KeystoreState, SecureSettingsState
from es_operator.cluster.validation import validate
from es_operator.keystore.act import stored_entries
from es_operator.keystore.act_file import SEED_ENTRY
from es_operator.keystore.objects import secure_settings_entries
from es_operator.keystore.rules import s3_plugin_is_bundled
from es_operator.repositories.needs import s3_destinations
from es_operator.repositories.observe import with_repositories
from es_operator.rollout.resize import RESIZE
from es_operator.volumes.move_progress import is_stable
from es_operator.workload.groups import groups

EDITED = "edited"
"""Stands in for a revision or digest that differs from the current one."""


class Start(Struct, frozen=True, kw_only=True):
    """A cluster at the moment of an edit."""

    observed: Observation
    """The live cluster with the edited spec."""
    templates: Templates
    schedules: tuple[IndexSchedule, ...] = ()
    """The snapshot schedules before the edit."""
    pvc_owners: Mapping[str, tuple[str, ...]] = {}
    """The UIDs of the objects with which each PVC is garbage collected."""
    queried: bool = True
    """False if the nodes could not be asked, and the resource's status stands in for their answers."""
    unknown: tuple[str, ...] = ()
    resizes: Resizes = Resizes()


async def observe_edit(edit: Edit) -> Start:
    """Observe the cluster under the edited spec, and find the pod templates of the spec that is in effect."""
    key = edit.key
    world = edit.after
    resource = world.resource(key)
    assert resource is not None  # noqa: S101 - the manifests contain it
    live = await _observe(await observe_security(key, resource, world), world)
    before = await _observe_before(edit)
    observed = await _with_secure_settings(live, before, world)
    reported = _reported_state(before or observed, resource) if live.cluster is None else None
    workloads = (*world.owned(key, STATEFUL_SET), *world.owned(key, DEPLOYMENT))
    desired = {} if before is None else desired_templates(before)
    revisions = await read_revisions(world.lookup, key.namespace, (pod.revision for pod in observed.stale_pods))
    return Start(
        observed=observed if reported is None else replace(observed, cluster=reported, rejected=False),
        templates=Templates(
            desired=desired,
            live={found.metadata.name: msgspec.json.decode(found.spec)["template"] for found in workloads},
            earlier={pod.name: revisions[pod.revision] for pod in observed.stale_pods if pod.revision in revisions},
        ),
        schedules=() if before is None else tuple(before.hub.snapshots),
        pvc_owners={
            pvc.metadata.name: tuple(owner.uid for owner in pvc.metadata.owner_references)
            for pvc in world.owned(key, PVC)
        },
        queried=reported is None,
        unknown=tuple(_unknown(before, observed, queried=reported is None)),
        resizes=await _resizes(edit, observed, desired),
    )


async def _resizes(edit: Edit, observed: Observation, before: Mapping[str, Template]) -> Resizes:
    try:
        validate(observed)
    except Refused:  # of a paused cluster; the simulation reports it
        return Resizes()
    memory = partial(used_memory, observed, edit.after)
    return await predict_resizes(RESIZE, edit, memory, before, desired_templates(observed))


async def _observe(observed: Observation, world: World) -> Observation:
    """Query the nodes as if every pod were outdated, because shards are listed only for a restart or a drain."""
    edited = tuple(replace(workload, update_revision=EDITED) for workload in observed.workloads)
    queried = await with_cluster_state(replace(observed, workloads=edited), world)
    probed = replace(queried.s3, probed=frozenset(queried.s3.volumes))  # the nodes restart once the probes succeed
    observed = await with_imbalance(replace(queried, workloads=observed.workloads, s3=probed), world)
    return await with_volume_classes(observed, world)


async def _observe_before(edit: Edit) -> Observation | None:
    """Observe the cluster under its last accepted spec, which an edit during a pause has not replaced."""
    key = edit.key
    world = edit.before
    found = world.custom[key.kind].get(key.namespace, key.name)
    if found is None:
        return None
    resource = world.reading(key, accepted_fallback(found) or found)
    if resource.spec is None or not (stored_spec(found) or _is_reconciled(found)):
        return None
    observed = await with_repositories(await observe_security(key, resource, world), world)
    return replace(observed, s3=replace(observed.s3, cas={}))  # the templates record the CAs that they were built with


def _is_reconciled(resource: CustomResource) -> bool:
    accepted = resource.condition("Accepted")
    current = accepted.get("status") == "True" and accepted.get("observedGeneration") == resource.metadata.generation
    return current and not is_paused(resource)


async def _with_secure_settings(observed: Observation, before: Observation | None, world: World) -> Observation:
    """Return the cluster once the keystore has the secure settings, whose digest is part of the pod templates."""
    namespace = observed.key.namespace
    names = observed.hub.secure_settings
    keystore = observed.keystore or KeystoreState()
    if keystore.settings.refused and keystore.settings.secrets == observed.environment.secure_settings:
        return observed
    digest = keystore.settings.digest
    if world.secrets is None:
        digest = digest if before is None or names == before.hub.secure_settings else EDITED
    elif names or digest:
        seed = stored_entries(await world.secret(namespace, observed.layout.keystore))[SEED_ENTRY]
        secrets = [secret for name in names if (secret := await world.secret(namespace, name)) is not None]
        digest = secure_settings_entries(secrets, seed)[1].digest
    settings = SecureSettingsState(observed.environment.secure_settings, digest)
    return replace(observed, keystore=keystore.with_settings(settings))


def _reported_state(observed: Observation, resource: CustomResource) -> ClusterState | None:
    """Return what the status and the pods say about the nodes; None if the operator gets no answer from them either."""
    health = resource.status.get("health")
    ready = [pod for pod in observed.pods if pod.ready]
    if health not in ("green", "yellow", "red") or not ready or not observed.cluster_uuid:
        return None
    nodes = tuple(joined_node(observed, pod) for pod in ready)
    return ClusterState(
        uuid=observed.cluster_uuid, health=Health(health), nodes=nodes, copies=(), disks=empty_disks(observed)
    )


def _unknown(before: Observation | None, after: Observation, *, queried: bool) -> Iterator[str]:
    """Yield what may be missing from the forecast."""
    if orphans := [pod.name for pod in after.pods if after.workload(pod.group) is None]:
        yield f"Whether {format_names(orphans)} restart: their StatefulSet does not exist at the moment."
    if not after.workloads:
        return
    if _may_rebalance_later(after):
        yield "Whether a master restarts to leave a crowded Kubernetes node: the cluster is not stable yet."
    if not queried and planned_moves(groups(after)):
        yield "Whether the data fits on the new volumes: the nodes could not be asked."
    if before is None:
        yield "Whether pods restart for a field that was removed: the spec that is in effect is not recorded."
        return
    new_destinations = s3_destinations(after) and s3_destinations(after) != s3_destinations(before)
    if new_destinations and not queried and after.hub.image and not s3_plugin_is_bundled(after):
        yield "Whether the nodes restart to install repository-s3: they could not be asked for their plugins."


def _may_rebalance_later(observed: Observation) -> bool:
    masters = observed.layout.masters
    if not observed.operations.rebalances or len(masters) < 3 or (is_stable(observed) and not observed.move.group):
        return False
    counts = Counter(pod.node_name for pod in observed.pods if pod.name in masters and pod.node_name)
    return any(count * 2 >= len(masters) for count in counts.values())
