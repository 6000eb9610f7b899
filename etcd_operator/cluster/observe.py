"""Builds the Observation of a cluster from the caches and its members. Nothing here writes."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from functools import partial

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import (
    CONFIG_MAP,
    POD,
    PVC,
    SECRET,
    SERVICE,
    STATEFUL_SET,
    Client,
    CustomResource,
    Key,
    ObjectMeta,
    ObservedSnapshots,
    PersistentVolumeClaim,
    Pod,
    RawObject,
    StatefulSet,
    World,
)
from common.sdk.backups import observe_snapshot_jobs, with_copies, with_destinations, with_locations
from common.sdk.control import find_unmanaged, missing_pod_secrets, resource_key, service_state, spec_before_edit
from common.sdk.kube import CRD, POD_MONITOR, Lookup, pod_address
from common.sdk.operations import observe_imbalance, observe_operations, reported_running
from common.sdk.resources import epoch
from common.sdk.users import observe_accounts
from common.sdk.volumes import observe_classes, was_shrinking_refused
from common.sdk.workload import has_previous_owner, selector_labels, stored_data
from etcd_operator.api import v1
from etcd_operator.api.hub import hub_of
from etcd_operator.api.v1 import EtcdClusterSpec, SnapshotTaken
from etcd_operator.api.versions import AUTH_LOG_CHANGED_IN, parse_version
from etcd_operator.auth.observe import observe_auth, observe_credentials, root_login
from etcd_operator.auth.observe_client_certificates import with_certificate_checks
from etcd_operator.auth.observe_watches import with_revoked_watches
from etcd_operator.backup.observe import SNAPSHOT_FORMAT, copy_pod, observe_backup_search
from etcd_operator.backup.observe_requests import legacy_backup_operations, snapshot_requests
from etcd_operator.client.members import ClusterReport, query_cluster
from etcd_operator.client.responses import MemberListEntry
from etcd_operator.cluster import state
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.observe_resources import effective_spec, find_cluster
from etcd_operator.cluster.record import volume_state
from etcd_operator.live_import.observe import current_import_state, with_source, with_status
from etcd_operator.live_import.observe_workload import observe_source_workload
from etcd_operator.membership.evidence import volume_is_empty
from etcd_operator.membership.observation import MAX_MEMBERS, Member, ObservedPvc, ObservedStatefulSet, VolumeState
from etcd_operator.membership.observe_leaderless import with_leaderless_members
from etcd_operator.restore.observation import RestoreObservation
from etcd_operator.restore.observe import observe_restores, observe_survivors, restore_destinations
from etcd_operator.restore.observe_restored_pods import with_restored_pods
from etcd_operator.restore.refresh import with_refresh
from etcd_operator.rollout.observe_resize import with_resizes
from etcd_operator.standby.observe import observe_followers
from etcd_operator.stream.observe import observe_streams, reported_windows
from etcd_operator.tls.observation import TlsConfig
from etcd_operator.tls.observe import observe_tls, peer_credentials, with_rejecting_peers, with_stale_members
from etcd_operator.tls.observe_previous_ca import with_outdated_user_certificates
from etcd_operator.tls.switch_observation import current_tls_config
from etcd_operator.users.policy import USER_POLICY
from etcd_operator.volumes.observe import find_stranded_pods
from etcd_operator.workload.groups import groups
from etcd_operator.workload.names import APPLICATION, DATA_VOLUME
from etcd_operator.workload.observe import observe_member_pod, observe_pvc, observe_stateful_set, pod_ordinal
from etcd_operator.workload.secrets import pod_template_secrets, snapshot_secrets

POD_MONITOR_CRD = f"{POD_MONITOR.plural}.{POD_MONITOR.group}"


class OwnedObjects(Struct):
    """The Kubernetes objects of one cluster."""

    stateful_set: StatefulSet | None = None
    members: RawObject | None = None
    maintenance: RawObject | None = None
    pods: Sequence[Pod] = ()
    claims: Sequence[PersistentVolumeClaim] = ()


def cached_objects(key: Key, world: World) -> OwnedObjects:
    """Return the objects of a cluster from the caches."""
    namespace = key.namespace
    name = key.name
    pvcs = (world.store(PVC).get(namespace, f"{DATA_VOLUME}-{name}-{i}") for i in range(MAX_MEMBERS))
    return OwnedObjects(
        world.store(STATEFUL_SET).get(namespace, name),
        world.store(CONFIG_MAP).get(namespace, f"{name}-members"),
        world.store(CONFIG_MAP).get(namespace, state.maintenance_config_map_name(name)),
        world.owned(key, POD),
        [c for c in pvcs if c is not None],
    )


async def observe(key: Key, resource: CustomResource, world: World) -> Observation:
    """Observe the cluster from the caches, and query its members."""
    objects = cached_objects(key, world)
    observed = await _build_observation(key, resource, world, objects, world.lookup)
    if observed.is_standby:
        # `triad plan` has a route, and predicts nothing from a report.
        queried = [p for p in observed.pods if p.address and not (p.terminating or world.offline or world.route)]
        fresh = observed.spec.standby is not None and observed.spec.standby.promote
        followers = await observe_followers(
            {p.name: p.address for p in queried if p.ordinal < observed.spec.size}, fresh=fresh
        )
        return replace(observed, followers=followers)
    voters = [pod for pod in objects.pods if any(m.pod == pod.metadata.name for m in observed.voters)]
    if resource.kind.operations is None or len(voters) != observed.spec.size:
        return observed
    imbalance = await observe_imbalance(voters, len(voters) - len(voters) // 2, world, world.lookup)
    return replace(observed, imbalance=imbalance)


async def observe_live(key: Key, resource: CustomResource, world: World, client: Client) -> Observation:
    """Observe the cluster without the caches, immediately before a disruptive step."""
    namespace = key.namespace
    name = key.name
    owned = ",".join(f"{k}={v}" for k, v in selector_labels(APPLICATION, key.kind, name).items())
    pods, _ = await client.list_(POD, namespace, Pod, label_selector=owned)
    pvcs, _ = await client.list_(PVC, namespace, PersistentVolumeClaim)
    names = {f"{DATA_VOLUME}-{name}-{i}" for i in range(MAX_MEMBERS)}
    objects = OwnedObjects(
        await client.get_as(STATEFUL_SET, namespace, name, StatefulSet),
        await client.get_as(CONFIG_MAP, namespace, f"{name}-members", RawObject),
        await client.get_as(CONFIG_MAP, namespace, state.maintenance_config_map_name(name), RawObject),
        pods,
        [c for c in pvcs if c.metadata.name in names],
    )
    # The shared Lookup also caches, so use a new one.
    return await _build_observation(key, resource, world, objects, None if world.lookup is None else Lookup(client))


def observe_cached(resource: CustomResource, world: World) -> Observation:
    """Observe a cluster from the caches alone, for the reconcilers of other kinds."""
    key = resource_key(resource)
    return observe_objects(key, resource, world, cached_objects(key, world))


def cached_tls_config(resource: CustomResource, world: World) -> TlsConfig:
    """Return the TLS configuration in effect, from the caches alone."""
    observed = observe_cached(resource, world)
    return _effective_tls(observed.key, observed.spec, observed.stateful_set, observed.record, observed.claims)


def observe_objects(key: Key, resource: CustomResource, world: World, objects: OwnedObjects) -> Observation:
    """Return the part of the observation that takes no request."""
    hub = hub_of(resource)
    former = _previous_owner_objects(key.name, resource.metadata, objects)
    objects = OwnedObjects() if former else objects
    stateful_set = observe_stateful_set(objects.stateful_set)
    record = state.decode_record(stored_data(objects.members)) if objects.members is not None else None
    members = [p for p in objects.pods if pod_ordinal(key.name, p.metadata.name) >= 0]
    pods = tuple(observe_member_pod(p, stateful_set, world.now) for p in members)
    overdue = sum(pod.overdue for pod in pods)
    before: EtcdClusterSpec | None = spec_before_edit(resource) if resource.kind is v1.KIND else None
    observed = Observation(
        key=key,
        resource=resource.kind.resource,
        meta=resource.metadata,
        spec=effective_spec(key, resource, hub.spec, world),
        not_acted_on=hub.not_acted_on,
        former=former,
        rival=_conflicting_cluster(key, resource.metadata, world),
        now=world.now,
        unsettled_since=_unsettled_since(resource),
        was_short_of_members=resource.condition("Degraded").get("status") == "True",
        stateful_set=stateful_set,
        record=record,
        client_service=service_state(world.store(SERVICE).get(key.namespace, f"{key.name}-client")),
        pods=pods,
        claims=tuple(observe_pvc(key.name, c) for c in objects.claims),
        maintenance_state=state.decode_maintenance_state(stored_data(objects.maintenance)),
        missing_secrets=missing_pod_secrets(resource, pod_template_secrets(hub.spec.pod_template), world),
        secrets=tuple(secret.metadata for secret in world.owned(key, SECRET)),
        snapshots=_observe_snapshots(key, resource, hub.spec, world),
        restores=observe_restores(key, resource, world, hub.spec, objects.stateful_set, overdue),
        monitored=world.store(CRD).get("", POD_MONITOR_CRD) is not None,
        operations=observe_operations(resource, filter(None, [objects.stateful_set]), world),
        spec_before_edit=before,
        storage_before_edit=None if before is None else before.storage,
        shrinking_refused=was_shrinking_refused(resource),
        snapshot_requests=snapshot_requests(key, world),
        legacy_backups=tuple(legacy_backup_operations(key, world)),
        reported_running=reported_running(resource),
    )
    progress = current_import_state(hub.spec, resource.metadata, record, is_new=observed.is_new)
    return replace(observed, import_state=progress)


async def _build_observation(
    key: Key, resource: CustomResource, world: World, objects: OwnedObjects, lookup: Lookup | None
) -> Observation:
    observed = observe_objects(key, resource, world, objects)
    objects = OwnedObjects() if observed.former else objects
    spec = observed.spec
    stateful_set = observed.stateful_set
    record = observed.record
    restoring = record.recovery.restoring if record is not None else None
    # The address of a pod that stops for a restore answers with a timeout, during which the clients would wait.
    ours = {p.name for p in observed.pods if not p.follows and not (restoring is not None and p.terminating)}
    running = {
        p.metadata.name: pod_address(world.route, key.namespace, p.metadata.name, p.status.pod_ip)
        for p in objects.pods
        if p.metadata.name in ours and p.status.pod_ip and p.status.phase == "Running"
    }
    version = parse_version(spec.version)
    report = ClusterReport()
    effective = _effective_tls(key, spec, stateful_set, record, observed.claims)
    tls = await observe_tls(key, resource, spec, effective, stateful_set.trust if stateful_set else "", world)
    login = root_login(key, spec, tls.certificates, world)
    credentials = tls.credentials
    if tls.can_connect:
        credentials = await observe_credentials(key, resource.metadata.uid, login, credentials, world)
    if running and tls.can_connect and not world.offline:
        leaves_3_4 = version is not None and version.line >= AUTH_LOG_CHANGED_IN
        known = record.cluster_id if record else 0
        report = await query_cluster(running, known, may_authenticate=leaves_3_4, credentials=credentials)
        as_peer = partial(peer_credentials, key, spec, tls.certificates, world)
        if known or (record is not None and record.is_placeholder):
            report = await with_leaderless_members(report, running, known, as_peer)
        if restoring is not None and restoring.stage == "Restoring" and report.cluster_id == restoring.old_cluster:
            report = ClusterReport()  # these members have not been restored yet
    observed = replace(
        observed,
        cluster_id=report.cluster_id,
        foreign=report.foreign,
        denying=report.denying,
        alarms=report.alarms,
        diverged_members=report.diverged_members,
        majority_members=report.majority_members,
        protocol=report.protocol,
        snapshots=await with_destinations(
            observed.snapshots,
            key.namespace,
            (schedule.destination for schedule in spec.snapshots),
            world,
            sources=restore_destinations(observed.restores, spec),
            lookup=lookup,
        ),
        restores=_with_survivors(key, observed.restores, report),
        streams=await observe_streams(key, spec, resource.status, world),
        tls=await with_stale_members(tls.certificates, running),
        credentials=credentials,
        handshake_errors=report.handshake_errors,
    )
    observed = await with_rejecting_peers(observed, running, world)
    classes = await observe_classes(groups(observed), observed.meta, lookup)
    before = observed.is_new and await _is_run_by_legacy_operator(key, resource, world, lookup)
    search = observe_backup_search(observed, resource, world)
    observed = replace(observed, storage_classes=classes, has_predecessor=before, backup_search=search)
    ages = {p.metadata.name: world.now - epoch(p.metadata.creation_timestamp) for p in objects.pods}
    gone = await find_stranded_pods(objects.pods, objects.claims, world.now, lookup)
    to_members = partial(_observe_members, observed, ages=ages, stranded=gone)
    observed = replace(observed, members=to_members(report))
    observed = with_refresh(observed)
    observed = await with_source(observed, report, running, to_members, world, lookup)
    observed = replace(observed, source_workload=await observe_source_workload(observed, lookup))
    leader = running.get(observed.leader.pod, "") if observed.leader is not None else ""
    accounts = await observe_accounts(USER_POLICY, resource, world)
    observed = replace(observed, auth=await observe_auth(key, spec, leader, credentials, world, login, accounts))
    observed = await with_outdated_user_certificates(observed, world)
    observed = await with_restored_pods(observed, objects.stateful_set, objects.pods, world)
    observed = await with_resizes(observed, objects.stateful_set, objects.pods, world)
    return with_revoked_watches(await with_certificate_checks(observed, lookup), world)


async def _is_run_by_legacy_operator(key: Key, resource: CustomResource, world: World, lookup: Lookup | None) -> bool:
    """Whether coreos/etcd-operator created the client Service. Its members are bare pods with generated names.

    Checked only for a cluster that has a status but none of this operator's objects.
    """
    if key.kind == v1.KIND.key or not resource.status.get("phase"):
        return False
    found = await find_unmanaged(SERVICE, key.namespace, f"{key.name}-client", world, lookup)
    return found is not None and any(o.uid == resource.metadata.uid for o in found.metadata.owner_references)


def _previous_owner_objects(cluster: str, meta: ObjectMeta, objects: OwnedObjects) -> tuple[str, ...]:
    """Return the objects of a deleted resource with this name that await collection. Retained PVCs have no owner."""
    own = [o.metadata for o in (objects.stateful_set, objects.members, objects.maintenance) if o is not None]
    if own:
        return tuple(o.name for o in own if has_previous_owner(o, meta))
    members = [p.metadata for p in objects.pods if pod_ordinal(cluster, p.metadata.name) >= 0]
    left = (*members, *(c.metadata for c in objects.claims))
    return tuple(o.name for o in left if o.owner_references and o.creation_timestamp < meta.creation_timestamp)


def _conflicting_cluster(key: Key, meta: ObjectMeta, world: World) -> str:
    """Return an older cluster with a conflicting Service: `db`'s client Service is `db-client`'s headless Service."""
    for name in sorted({f"{key.name}-client", key.name.removesuffix("-client")} - {key.name}):
        other = find_cluster(world, key.namespace, name)
        if other is not None and (other[1].metadata.creation_timestamp, name) < (meta.creation_timestamp, key.name):
            return name
    return ""


def _unsettled_since(resource: CustomResource) -> float:
    """Return when Progressing or Degraded became True in the previous status, or 0 if neither is."""
    busy = map(resource.condition, ("Progressing", "Degraded"))
    return min((epoch(c.get("lastTransitionTime")) for c in busy if c.get("status") == "True"), default=0.0)


def _effective_tls(
    key: Key,
    spec: EtcdClusterSpec,
    stateful_set: ObservedStatefulSet | None,
    record: state.ClusterRecord | None,
    pvcs: Sequence[ObservedPvc],
) -> TlsConfig:
    """Return the TLS configuration in effect. If it is not recorded, the URLs or the PVCs give the peer scheme."""
    by_tls: bool | None = None
    if record is not None and record.own_urls:
        by_tls = any(url.startswith("https:") for url in record.own_urls)
    elif pvcs:
        by_tls = any(c.peers_by_tls for c in pvcs)
    deployed = stateful_set.tls_config if stateful_set is not None else None
    if record is not None:
        deployed = record.tls or deployed or record.deployed_tls
    return current_tls_config(key.name, spec.tls, deployed, by_tls, only_volumes=record is None and bool(pvcs))


def _with_survivors(key: Key, restores: RestoreObservation, report: ClusterReport) -> RestoreObservation:
    lists = {pod: tuple(_listed_member(key, entry) for entry in listed) for pod, listed in report.local_lists.items()}
    return replace(
        restores,
        survivors=tuple(replace(found, members=lists.get(found.pod, ())) for found in observe_survivors(report)),
        learners={pod: answer.member_id for pod, answer in report.answers.items() if answer.learner},
    )


def _listed_member(key: Key, listed: MemberListEntry) -> Member:
    url = listed.peer_urls[0] if listed.peer_urls else ""
    return Member(
        id=listed.id,
        pod=pod_for_peer_url(key, url),
        url=url,
        other_urls=listed.peer_urls[1:],
        name=listed.name,
        learner=listed.learner,
        started=listed.started,
    )


def _observe_members(
    observed: Observation, report: ClusterReport, ages: dict[str, float], stranded: Collection[str]
) -> tuple[Member, ...]:
    members = []
    for listed in report.listed:
        member = _listed_member(observed.key, listed)
        pod = member.pod or _pod_by_member_id(observed, report, listed.id)
        member_status = report.answers.get(pod)
        alive = member_status is not None and member_status.member_id == listed.id and member_status.leader_id != 0
        empty = volume_is_empty(observed, pod, listed.id)
        volume = volume_state(
            observed.record, pod, listed.id, observed.volume_uid(pod), started=listed.started, alive=alive, empty=empty
        )
        if volume is not VolumeState.GONE and pod in stranded and not alive and listed.started:
            volume = VolumeState.STRANDED
        member = replace(
            member,
            pod=pod,
            ordinal=pod_ordinal(observed.key.name, pod),
            volume=volume,
            pod_seconds=ages.get(pod, 0.0),
        )
        if member_status is not None:  # which may be that of another member in the same pod
            member = with_status(member, member_status)
            storage = parse_version(member_status.storage_version)
            member = replace(member, storage=storage)
            if not alive:
                member = replace(member, alive=False, leader=False, cut_off=False)
        members.append(member)
    return tuple(members)


def _pod_by_member_id(observed: Observation, report: ClusterReport, member_id: int) -> str:
    """Return the pod of a member whose peer URL was changed manually, from its response or from the record."""
    recorded = observed.recorded_volumes
    answering = (pod for pod, member_status in report.answers.items() if member_status.member_id == member_id)
    return next(answering, "") or next((pod for pod, entry in recorded.items() if entry.id == member_id), "")


def pod_for_peer_url(key: Key, url: str) -> str:
    """Return the pod that a peer URL refers to, or an empty string for an unmanaged member.

    The cluster domain is ignored, because it may have changed. The namespace has to match.
    """
    pod, _, domain = re.sub(r"^https?://", "", url).partition(".")
    ours = domain.startswith(f"{key.name}.{key.namespace}.svc") and pod_ordinal(key.name, pod) >= 0
    return pod if ours else ""


def _observe_snapshots(
    key: Key, resource: CustomResource, spec: EtcdClusterSpec, world: World
) -> ObservedSnapshots[SnapshotTaken]:
    pod = copy_pod(key, spec)
    snapshots = observe_snapshot_jobs(key, resource, world, snapshot_secrets(spec), SNAPSHOT_FORMAT)
    snapshots = with_copies(snapshots, resource, world, spec.snapshots, pod)
    return with_locations(snapshots, resource, world, pod, streams=reported_windows(resource.status))
