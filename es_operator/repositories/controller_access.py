"""Gives the Job of a snapshot or restore access to its cluster, and the cluster access to the bucket."""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Admission, Call, Client, CustomResource, Destination, Gate, Key, Operation, Plan, Reason, World
from common.sdk.backups import FINAL_PHASES, job_image, pending_plan, waiting_plan
from common.sdk.control import require_resource
from common.sdk.workload import owner_reference
from es_operator.api import v1_snapshot
from es_operator.backup.objects import job_target
from es_operator.backup.observation import JobTarget
from es_operator.cluster.calls import WriteKeystore
from es_operator.cluster.observe import current_tls_config, keystore_blocker, observe_keystore, observe_s3_keys_blocker
from es_operator.cluster.observe_cache import find_cluster, observe_cached
from es_operator.cluster.state import KeystoreState
from es_operator.keystore.act import write_keystore
from es_operator.keystore.rules import await_repository_keys
from es_operator.operations.admission import base_gate
from es_operator.repositories.observation import key_source
from es_operator.repositories.observe import with_repositories
from es_operator.repositories.rules import PLUGIN_MISSING, awaited_pods, awaited_restart, unsupported_destination
from es_operator.restore.initial_observation import initial_restore
from es_operator.takeover.rules import jobs_blocker
from es_operator.tls.observation import TlsObservation


class ClusterAccess(Struct, frozen=True):
    """How a Job reaches the cluster, and which storage credentials the nodes have."""

    target: JobTarget
    keystore: KeystoreState | None = None
    keys_withheld: Reason | None = None
    blocker: Reason | None = None
    """Why the nodes cannot use the destination, whatever its keys."""
    gate: Gate = Gate()
    """The cluster's operations."""
    awaited_pods: Reason | None = None
    """Why the Job has to wait a moment although it is its turn."""
    closed_since: str = ""
    """When the cluster was created, if it has never been open to clients."""

    def repository_client(self, destination: Destination) -> str | Plan:
        """Return the name of the client with the destination's credentials, or the plan that waits for them."""
        if self.blocker is not None:
            return pending_plan(self.blocker.code, self.blocker.message)
        if (waiting := await_repository_keys(self.keystore, destination, self.keys_withheld)) is not None:
            return waiting
        if self.awaited_pods is not None:
            return waiting_plan(self.awaited_pods)
        return (self.keystore.client(key_source(destination)) if self.keystore is not None else None) or ""


async def observe_access(
    resource: CustomResource, key: Key, cluster: CustomResource, destination: Destination | None, world: World
) -> ClusterAccess:
    """Observe the cluster with this key on behalf of a snapshot or restore resource."""
    observed = observe_cached(key, cluster, world)
    secured = replace(observed, tls=TlsObservation(config=current_tls_config(observed, world)))
    owner = owner_reference(resource.kind.resource, resource.metadata)
    target = replace(job_target(secured), owner=owner, image=job_image())
    keystore = observe_keystore(world, key.namespace, observed.layout.keystore)
    access = ClusterAccess(target, keystore, gate=base_gate(observed), awaited_pods=awaited_pods(observed))
    if (record := initial_restore(observed)) is not None and record.pending:
        access = replace(access, closed_since=record.since)
    if destination is None or resource.status.get("phase") in FINAL_PHASES:
        return access
    observed = await with_repositories(observed, world)
    writes = resource.kind.key == v1_snapshot.KIND.key
    blocker = unsupported_destination(observed, destination, writes=writes)
    blocker = blocker or jobs_blocker(observed) or awaited_restart(observed, destination, starting=True)
    if destination.provider != "s3":
        return replace(access, blocker=blocker)
    if blocker is None and destination.secret_name is None:
        lacking = await observe_s3_keys_blocker(key, cluster, world)
        blocker = lacking if lacking is not None and lacking.code == PLUGIN_MISSING else None
    withheld = await keystore_blocker(key, cluster, destination.secret_name, world)
    return replace(access, keys_withheld=withheld, blocker=blocker)


def cached_blocker(admission: Admission, world: World) -> Operation | None:
    """Return what an operation waits for, from the caches alone."""
    cluster = require_resource(admission.cluster, world)
    return base_gate(observe_cached(admission.cluster, cluster, world)).blocker(admission.operation)


async def add_repository_keys(call: Call, key: Key, world: World, client: Client) -> None:
    """Add storage credentials to the keystore of the cluster that a snapshot or restore resource names."""
    if not isinstance(call, WriteKeystore):
        raise TypeError(f"Unknown call for {key.kind}: {type(call).__name__}")
    resource = world.resource(key)
    found = find_cluster(world, key.namespace, resource.spec.cluster_name) if resource is not None else None
    if found is not None:
        await write_keystore(call, *found, world, client)
