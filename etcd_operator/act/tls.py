"""Issues certificates and rotates the CA."""

from __future__ import annotations

from collections.abc import Mapping

from common.certificates.calls import DropAuthority, TlsCall
from common.certificates.issuer import Issuer
from common.control.key import Key
from common.control.operator import World
from common.kube.client import Client
from common.resources.kind import CustomResource
from etcd_operator.act.preconditions import PreconditionError
from etcd_operator.api.hub import hub_of
from etcd_operator.objects.names import OPERATOR, Manifest
from etcd_operator.objects.secrets import certificate_secret, secret_owner
from etcd_operator.objects.tls import desired_certificates
from etcd_operator.observe.cluster import observe_live
from etcd_operator.rules.security.tls import can_drop_previous_ca


async def act_tls(call: TlsCall, key: Key, resource: CustomResource, world: World, client: Client) -> None:
    """Execute a TLS call. The members need not exist yet, so only removing the previous CA checks them, live."""
    if isinstance(call, DropAuthority) and not can_drop_previous_ca(await observe_live(key, resource, world, client)):
        raise PreconditionError("the previous CA is still in use")
    await certificate_issuer(key, resource, world, client).do(call)


def certificate_issuer(key: Key, resource: CustomResource, world: World, client: Client) -> Issuer:
    """Return the issuer of one cluster's certificates."""

    def shape(name: str, annotations: Mapping[str, str], data: Mapping[str, str]) -> Manifest:
        return certificate_secret(key, secret_owner(resource, name), name, annotations, data)

    return Issuer(OPERATOR, key, resource, desired_certificates(key, hub_of(resource).spec), shape, world, client)
