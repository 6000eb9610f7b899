"""Finds out how the Job of another resource reaches a cluster."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.sdk import STATEFUL_SET, CustomResource, Key, World
from common.sdk.backups import job_image
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.auth.observe import root_login
from etcd_operator.backup.objects import SnapshotSource, cluster_source, history_options
from etcd_operator.cluster.observe import cached_objects, observe_objects
from etcd_operator.tls.observation import TLS_ANNOTATION, TlsObservation, decode_tls_config, desired_tls_config
from etcd_operator.tls.observe import TlsAccess, observe_tls


async def observe_source(
    key: Key, cluster: CustomResource, spec: EtcdClusterSpec, world: World, owner: Mapping[str, object]
) -> SnapshotSource:
    """Return the cluster's address and credentials, for a Job that belongs to `owner`."""
    tls = await _observe_cluster_tls(key, cluster, spec, world)
    source = cluster_source(key, cluster.metadata.uid, spec, tls.certificates, tls.credentials, job_image(), owner)
    lineage = history_options(observe_objects(key, cluster, world, cached_objects(key, world)))
    return replace(source, password=root_login(key, spec, tls.certificates, world), lineage=lineage)


async def _observe_cluster_tls(key: Key, cluster: CustomResource, spec: EtcdClusterSpec, world: World) -> TlsAccess:
    """Observe the deployed TLS configuration, or else the desired one. Only user-provided Secrets need to be read."""
    manifest = world.store(STATEFUL_SET).get(key.namespace, key.name)
    observed = desired_tls_config(key.name, spec.tls)
    effective = (
        observed if manifest is None else decode_tls_config(manifest.metadata.annotations.get(TLS_ANNOTATION, ""))
    )
    if effective.mode != "Secrets":
        return TlsAccess(TlsObservation(config=effective))
    return await observe_tls(key, cluster, spec, effective, "", world)
