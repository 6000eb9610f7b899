"""Executes the certificate calls of every application, and finds the renewals of a cluster that cannot be observed."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass

from common.control.key import Key
from common.control.operator import World, require_resource
from common.control.plan import Step
from common.features.certificates.calls import PublishCaBundle, RemovePreviousCas, TlsCall
from common.features.certificates.issuer import Issuer, SecretBuilder
from common.features.certificates.lifecycle import Certificates
from common.features.certificates.observe import observe_managed
from common.features.certificates.publication import publish
from common.features.certificates.rules import renewal_steps
from common.features.certificates.spec import DesiredCertificates
from common.kube.client import Client
from common.kube.errors import Conflict
from common.resources.kind import CustomResource


@dataclass(frozen=True, kw_only=True)
class CertificateSecrets:
    """The Secrets with the certificates of one cluster."""

    desired: DesiredCertificates
    labels: Mapping[str, str]
    """These identify the objects of this cluster."""
    build: SecretBuilder
    is_renewed: bool = True
    """Whether the operator renews the certificates in them."""


@dataclass(frozen=True, kw_only=True)
class CertificateDriver:
    """What the certificate calls need from an application."""

    secrets: Callable[[Key, CustomResource, World], CertificateSecrets]
    """Reads only the caches."""
    observe: Callable[[Key, CustomResource, World, Client], Awaitable[Certificates]]
    """Asks the members again."""


async def act_on_certificates(
    driver: CertificateDriver, operator: str, call: TlsCall | PublishCaBundle, key: Key, world: World, client: Client
) -> None:
    """Execute one call. The members need not exist yet, so only the removal of a previous CA checks them."""
    resource = require_resource(key, world)
    if isinstance(call, RemovePreviousCas):
        certificates = await driver.observe(key, resource, world, client)
        if not certificates.may_remove_previous_ca:
            raise Conflict(409, "Changed", "The previous CA is still in use")
    secrets = driver.secrets(key, resource, world)
    if isinstance(call, PublishCaBundle):
        await publish(call, operator, resource, secrets.labels, world, client)
    else:
        await Issuer(operator, key, resource, secrets.desired, secrets.build, world, client).do(call)


def due_renewals(driver: CertificateDriver, key: Key, resource: CustomResource, world: World) -> tuple[Step, ...]:
    """Return the renewals that are due, from the caches alone."""
    secrets = driver.secrets(key, resource, world)
    if not secrets.is_renewed:
        return ()
    observed = observe_managed(key, resource, secrets.desired, secrets.labels, world)
    return renewal_steps(secrets.desired, observed, world.now)
