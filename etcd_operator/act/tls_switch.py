"""Executes the calls that turn TLS on for a running cluster."""

from __future__ import annotations

from common.control.operator import World
from common.kube.client import Client
from common.kube.resource import PVC
from etcd_operator.act.preconditions import PreconditionError
from etcd_operator.client.cluster import session
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.tls import PVC_PEER_TLS, TLS_ANNOTATION
from etcd_operator.observation.tls_calls import RecordPeerTls, TlsSwitchCall, UpdatePeerUrls
from etcd_operator.rules.security.tls_switch import next_url_update


async def act_tls_switch(call: TlsSwitchCall, observed: Observation, world: World, client: Client) -> None:
    """Execute one call against a live observation. Raises PreconditionError or EtcdError."""
    match call:
        case RecordPeerTls(claim=name, uid=uid) if any(pvc.uid == uid for pvc in observed.claims):
            patch = {"metadata": {"uid": uid, "annotations": {TLS_ANNOTATION: PVC_PEER_TLS}}}
            world.remember(PVC, await client.merge_patch(PVC, observed.key.namespace, name, patch))
        case UpdatePeerUrls(pod=pod, id=id_, urls=urls):
            leader = None if observed.leader is None else observed.pod(observed.leader.pod)
            if leader is None or next_url_update(observed) != call:
                raise PreconditionError(f"the peer URLs of {pod} have changed, or a member is not healthy")
            async with session(leader.address, credentials=observed.credentials) as member:
                await member.update_peer_urls(id_, urls)
