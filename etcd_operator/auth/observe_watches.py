"""Finds the members that serve watches, and those that must restart to end them."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from contextlib import suppress

from msgspec.structs import replace

from common.sdk import CONFIG_MAP, World
from common.sdk.kube import pod_address
from etcd_operator.api.ports import METRICS_PORT
from etcd_operator.auth.observation import auth_config_map_name
from etcd_operator.auth.observe import read_auth_config_map
from etcd_operator.auth.watches import with_watch_restarts
from etcd_operator.client.cluster import EtcdError, session
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observe_metrics import read_metrics
from etcd_operator.tls.observation import Credentials


def voter_addresses(observed: Observation, world: World) -> dict[str, str]:
    """Return the address of each voter's pod by the pod's UID. A learner serves no watches."""
    voters = {member.pod for member in observed.own_voters}
    return {
        pod.uid: pod_address(world.route, observed.key.namespace, pod.name, pod.address)
        for pod in observed.pods
        if pod.name in voters and pod.address
    }


async def find_watched_pods(addresses: Mapping[str, str], credentials: Credentials | None) -> frozenset[str]:
    """Return the UIDs of the pods that have an open watch, or that cannot show that they have none."""
    unwatched = await asyncio.gather(*(_has_no_watch(address, credentials) for address in addresses.values()))
    return frozenset(uid for uid, is_unwatched in zip(addresses, unwatched, strict=True) if not is_unwatched)


async def _has_no_watch(address: str, credentials: Credentials | None) -> bool:
    """The linearizable read comes first, because a member accepts new watches until it has applied a revocation."""
    with suppress(EtcdError):
        async with session(address, credentials=credentials) as member:
            if await member.reaches_leader():
                metrics = await read_metrics(address, METRICS_PORT)
                return metrics is not None and metrics.watch_streams == 0
    return False


async def with_open_watches(observed: Observation, world: World) -> Observation:
    """Add which pods have watches, if users or roles are about to change. Only a forecast needs that in advance."""
    if observed.auth.live is None or observed.auth.settled:
        return observed
    uids = await find_watched_pods(voter_addresses(observed, world), observed.credentials)
    return replace(observed, pods=tuple(replace(pod, has_watches=pod.uid in uids) for pod in observed.pods))


def with_revoked_watches(observed: Observation, world: World) -> Observation:
    """Mark the pods to restart, once all changes are applied. Until then, a revoked client could watch again."""
    config_map = world.store(CONFIG_MAP).get(observed.key.namespace, auth_config_map_name(observed.key.name))
    managed, settled = read_auth_config_map(config_map)
    return with_watch_restarts(observed, managed.watched_pods) if settled else observed
