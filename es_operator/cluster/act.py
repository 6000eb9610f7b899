"""Dispatches each call to the function that executes it."""

from __future__ import annotations

import asyncio
import json
from contextlib import suppress

from common.sdk import STATEFUL_SET, Call, Conflict, CustomResource, Key, StatefulSet, World
from common.sdk import Client as Kubernetes
from common.sdk.control import execute_delete, require_resource
from common.sdk.kube import annotate_pod
from common.sdk.volumes import orphan_stateful_set
from es_operator.api.v1_restore import KIND as RESTORE
from es_operator.auth.act import FileRealmWriter, load_users, set_secret_owners
from es_operator.auth.observation import LoadUsers
from es_operator.client.cluster import Client, connect
from es_operator.client.lifecycle import resume_lifecycle
from es_operator.client.security_index import SecurityIndexClient
from es_operator.cluster import calls
from es_operator.cluster.act_preconditions import node_versions, ready_addresses, refresh_cache
from es_operator.cluster.observe import current_credentials, observe_security
from es_operator.cluster.observe_cache import node_pods
from es_operator.keystore.act import write_keystore, write_legacy_s3_secret
from es_operator.membership.act import abandon_initial_masters, reset_retention_policy, scale_down
from es_operator.node_shutdown.act import delete_own_record, register_shutdown
from es_operator.rollout.act import (
    confirm_stop,
    replace_broken_pod,
    replace_rejected_node,
    restart_node,
    resume_bootstrap,
)
from es_operator.settings.observation import (
    ALLOCATION_SETTING,
    AWARENESS_SETTING,
    EXCLUDE_SETTING,
    MINIMUM_MASTERS_SETTING,
    parse_exclusions,
)
from es_operator.takeover.act import adopt_client_objects, adopt_nodes, confirm_takeover, release_claims
from es_operator.takeover.act_eck_records import delete_eck_records
from es_operator.takeover.act_helm import act_on_release
from es_operator.takeover.helm_observation import HelmCall
from es_operator.takeover.observation import (
    AdoptClientObjects,
    AdoptNodes,
    ConfirmTakeover,
    DeleteEckRecords,
    ReleaseClaims,
)
from es_operator.tls.act import copy_certificate, publish_certificate, renew_certificate
from es_operator.tls.observation import HTTP, PublishCertificate
from es_operator.users.act import invalidate_credentials, record_loaded_revocations
from es_operator.users.observation import InvalidateCredentials, RecordLoadedRevocations
from es_operator.volumes.act import delete_drained_pvc, mark_drained, write_cluster_record, write_initial_restore
from es_operator.volumes.act_move import drop_surplus_copies, replace_volume
from es_operator.workload.names import FILES_ANNOTATION, OPERATOR


async def act(call: Call, key: Key, world: World, kubernetes: Kubernetes) -> None:
    """Execute one call. If it raises, the next reconcile plans again."""
    match call:
        case calls.ReplaceBrokenPod(pod=name, uid=uid):
            await replace_broken_pod(kubernetes, key, world, name, uid)
        case calls.CreateRestore(manifest=manifest):
            with suppress(Conflict):
                await kubernetes.create(json.loads(manifest), RESTORE.resource)
        case calls.DeleteUnstartedMasters():
            await abandon_initial_masters(kubernetes, key, world, call)
        case calls.RetainClaimsWhenScaled():
            await reset_retention_policy(kubernetes, key, world, call)
        case calls.RecreateStatefulSet(name=name, uid=uid, resource_version=version, successor=successor):
            delete = orphan_stateful_set(key.namespace, name, uid, version, json.loads(successor or "null"))
            await execute_delete(kubernetes, delete, OPERATOR)
            await refresh_cache(STATEFUL_SET, StatefulSet, kubernetes, key, world, name)
        case calls.RemoveDeletionMark(claim=name, uid=uid):
            await mark_drained(kubernetes, key, world, name, uid, drained=False)
        case calls.RecordOnClaims():
            await write_cluster_record(kubernetes, key, world, call)
        case calls.WriteKeystore():
            await write_keystore(call, key, require_resource(key, world), world, kubernetes)
        case calls.CopyLegacyCredentials():
            await write_legacy_s3_secret(call, key, require_resource(key, world), world, kubernetes)
        case calls.SetSecretOwners():
            await set_secret_owners(call, key, require_resource(key, world), world, kubernetes)
        case _:
            await _delegate(call, key, world, kubernetes)


async def _delegate(call: Call, key: Key, world: World, kubernetes: Kubernetes) -> None:
    if isinstance(call, AdoptNodes):
        await adopt_nodes(kubernetes, key, world, call)
    elif isinstance(call, ReleaseClaims):
        await release_claims(kubernetes, key, call)
    elif isinstance(call, ConfirmTakeover):
        await confirm_takeover(kubernetes, key, world)
    elif isinstance(call, AdoptClientObjects):
        await adopt_client_objects(kubernetes, key, world, call)
    elif isinstance(call, HelmCall):
        await act_on_release(kubernetes, key, world, call)
    elif isinstance(call, calls.RecordInitialRestore):
        await write_initial_restore(kubernetes, key, world, call)
    elif isinstance(call, RecordLoadedRevocations):
        await record_loaded_revocations(kubernetes, key, world, call)
    elif isinstance(call, calls.ConfirmStop):
        await confirm_stop(kubernetes, key, world)
    elif isinstance(call, calls.ReplaceRejectedNode) and not any(pod.ready for pod in node_pods(key, world)):
        await replace_rejected_node(None, kubernetes, key, world, call)
    elif isinstance(call, SecurityCall):
        await _act_on_security(call, key, require_resource(key, world), world, kubernetes)
    else:
        await _act_with_client(call, key, world, kubernetes)


async def _act_with_client(call: Call, key: Key, world: World, kubernetes: Kubernetes) -> None:
    addresses = ready_addresses(key, world)
    async with connect(addresses, await current_credentials(key, require_resource(key, world), world)) as client:
        match call:
            case calls.RestartNode():
                await restart_node(client, kubernetes, key, world, call)
            case calls.ReplaceRejectedNode():
                await replace_rejected_node(client, kubernetes, key, world, call)
            case calls.ResumeBootstrap():
                await resume_bootstrap(client, kubernetes, key, world, call)
            case calls.LowerReplicas():
                await scale_down(client, kubernetes, key, world, call)
            case calls.DeleteDrainedClaim():
                await delete_drained_pvc(client, kubernetes, key, world, call)
            case calls.ReplaceVolume():
                await replace_volume(client, kubernetes, key, world, call)
            case calls.DropSurplusCopies():
                await drop_surplus_copies(client, kubernetes, key, world, call)
            case LoadUsers():
                await load_users(SecurityIndexClient(client), kubernetes, key.namespace, call)
            case InvalidateCredentials():
                await invalidate_credentials(client, kubernetes, key, world, call)
            case calls.RegisterShutdown():
                await register_shutdown(client, call)
            case calls.DeleteShutdown(node_id=node_id):
                await delete_own_record(client, node_id)
            case _:
                await _call_elasticsearch(client, call)


async def _call_elasticsearch(client: Client, call: Call) -> None:
    """Execute a call that changes only Elasticsearch, not Kubernetes."""
    match call:
        case calls.ExcludeFromAllocation(nodes=nodes):
            current = parse_exclusions((await client.settings()).get(EXCLUDE_SETTING, ""))
            await client.put_setting(EXCLUDE_SETTING, current.with_drained(nodes))
        case calls.ExcludeFromVoting(node=node):
            await client.exclude_from_voting(node, min(await node_versions(client)))
        case calls.ClearVotingExclusions():
            await client.clear_voting_exclusions()
        case calls.EnableAllocation(shards=shards):
            await client.put_setting(ALLOCATION_SETTING, shards)
        case calls.SetAwareness(attribute=attribute):
            await client.put_setting(AWARENESS_SETTING, attribute)
        case calls.SetMinimumMasters(count=count):
            await client.put_setting(MINIMUM_MASTERS_SETTING, count)
        case _:
            await _maintain_indices(client, call)


async def _maintain_indices(client: Client, call: Call) -> None:
    match call:
        case calls.ResumeLifecycle():
            await resume_lifecycle(client)
        case calls.Flush():
            await client.flush(max(await node_versions(client)))
        case calls.MigrateFeatures():
            await client.migrate_features()
        case calls.RemoveReadOnlyBlocks():
            await client.clear_read_only_blocks()
        case DeleteEckRecords():
            await delete_eck_records(client)
        case calls.RetryAllocation():
            await client.retry_allocation()
        case _:
            raise TypeError(f"Unknown call: {call!r}")


SecurityCall = (
    PublishCertificate | calls.CopyCertificate | calls.WriteUsers | calls.RefreshPods | calls.CreateKibanaKeys
)


async def _act_on_security(
    call: SecurityCall, key: Key, resource: CustomResource, world: World, kubernetes: Kubernetes
) -> None:
    """Execute a TLS or user call. Raises Conflict if the state has changed since it was planned."""
    if isinstance(call, calls.RefreshPods):
        mark = {FILES_ANNOTATION: str(call.told)}
        await asyncio.gather(*(annotate_pod(kubernetes, key.namespace, name, uid, mark) for name, uid in call.pods))
        return
    observed = await observe_security(key, resource, world)
    match call:
        case calls.CopyCertificate(part, source) if part == HTTP and source == observed.tls.issuer:
            await renew_certificate(call, key, resource, observed.layout, world, kubernetes)
        case calls.CopyCertificate():
            await copy_certificate(call, key, resource, observed.layout, world, kubernetes)
        case calls.WriteUsers():
            await FileRealmWriter(key, resource, observed.layout, world, kubernetes).write(call)
        case calls.CreateKibanaKeys(secret=name):
            await FileRealmWriter(key, resource, observed.layout, world, kubernetes).create_kibana_keys(name)
        case PublishCertificate():
            await publish_certificate(call, observed, world, kubernetes)
