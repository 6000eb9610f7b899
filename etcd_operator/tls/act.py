"""Tells the core how to write certificates, and turns TLS on for a running cluster."""

from __future__ import annotations

from functools import partial

from common.sdk import PVC, Client, CustomResource, Key, World
from common.sdk.certificates import CertificateDriver, Certificates, CertificateSecrets
from etcd_operator.api.hub import hub_of
from etcd_operator.client.cluster import session
from etcd_operator.cluster.calls import RecordPeerTls, TlsSwitchCall, UpdatePeerUrls
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.observe import cached_tls_config, observe_live
from etcd_operator.cluster.preconditions import PreconditionError
from etcd_operator.tls.objects import desired_certificates
from etcd_operator.tls.observation import PVC_PEER_TLS, TLS_ANNOTATION
from etcd_operator.tls.rules import certificates
from etcd_operator.tls.switch_rules import next_url_update
from etcd_operator.workload.names import object_labels
from etcd_operator.workload.secrets import generated_secret


def _secrets(key: Key, resource: CustomResource, world: World) -> CertificateSecrets:
    return CertificateSecrets(
        desired=desired_certificates(key, hub_of(resource).spec),
        labels=object_labels(key),
        build=partial(generated_secret, key, resource, "kubernetes.io/tls"),
        is_renewed=cached_tls_config(resource, world).target.mode == "Own",
    )


async def _observe(key: Key, resource: CustomResource, world: World, client: Client) -> Certificates:
    return certificates(await observe_live(key, resource, world, client))


CERTIFICATES = CertificateDriver(secrets=_secrets, observe=_observe)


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
