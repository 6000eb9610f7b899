"""Issues certificates, and copies user-provided ones into the Secrets that pods mount."""

from __future__ import annotations

import asyncio
from functools import partial

from msgspec.structs import replace

from common.sdk import SECRET, ApiError, Client, Conflict, CustomResource, Key, Secret, World
from common.sdk.certificates import (
    CA_BUNDLE,
    CERTIFICATE,
    PRIVATE_KEY,
    STANDARD_KEYS,
    TRUST_REVISION,
    CertificateDriver,
    Certificates,
    CertificateSecrets,
    CompanyCA,
    InvalidCertificate,
    Subject,
    as_pkcs8,
    bundle_digest,
    extend_ca,
    issue_certificate,
    leaf_annotations,
    merge_bundles,
    parse_certificate,
    public_roots,
)
from common.sdk.control import Tolerated, write_object
from common.sdk.kube import read_secret, secret_version
from common.sdk.workload import encode_data
from es_operator.cluster.calls import CopyCertificate
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe import current_tls_config, observe
from es_operator.cluster.observe_cache import observe_cached
from es_operator.cluster.state import TlsConfig
from es_operator.tls.objects import certificate_keys, desired_certificates
from es_operator.tls.observation import HTTP, PUBLIC_TRUST_PREFIX, PublishCertificate
from es_operator.tls.observe_renewal import Renewal, is_released_by_eck, public_files, read_renewal
from es_operator.tls.observe_sources import find_company_ca, is_public, validate_certificate, with_public_roots
from es_operator.tls.rules import certificates
from es_operator.workload.layout import Layout
from es_operator.workload.names import OPERATOR, cluster_labels
from es_operator.workload.secrets import TLS_SECRET_TYPE, secret_manifest


async def copy_certificate(
    call: CopyCertificate, key: Key, resource: CustomResource, layout: Layout, world: World, client: Client
) -> None:
    """Copy a user's certificate, or issue one from their CA.

    Raises Conflict if their Secret is missing or invalid; the next reconcile reports why.
    """
    source = await read_secret(client, key.namespace, call.source)
    if source is None:
        raise Conflict(409, "Changed", f"Secret {call.source} does not exist")
    try:
        ca = find_company_ca(source, world.now, call.part)
        if ca is None:
            files = await _copied_files(call, source, world)
        else:
            desired = desired_certificates(key, layout, resource.hub.tls, TlsConfig(secured=True))
            files = await asyncio.to_thread(
                _issued_files, ca, desired.subjects[HTTP], desired.lifetime_seconds, world.now
            )
    except InvalidCertificate as error:
        raise Conflict(409, "Changed", f"Secret {call.source} {error}") from None
    state = secret_version(source.metadata) if ca is None else call.state
    prefix = PUBLIC_TRUST_PREFIX if is_public(source, call.part) else ""
    annotations = _annotations(files, state, prefix)
    manifest = secret_manifest(key, resource, layout, TLS_SECRET_TYPE, call.secret, annotations, encode_data(files))
    await write_object(manifest, OPERATOR, world, client)


async def renew_certificate(
    call: CopyCertificate, key: Key, resource: CustomResource, layout: Layout, world: World, client: Client
) -> None:
    """Issue the HTTP certificate from spec.tls.issuerSecret. Raises Conflict if that has become unusable."""
    try:
        renewal = await read_renewal(resource, layout, world)
    except InvalidCertificate as error:
        raise Conflict(409, "Changed", f"Secret {call.source} {error}") from None
    lifetime = desired_certificates(key, layout, resource.hub.tls, TlsConfig(secured=True)).lifetime_seconds
    files = await asyncio.to_thread(_renewed_files, renewal, lifetime, world.now)
    annotations = _annotations(files, call.state)
    manifest = secret_manifest(key, resource, layout, TLS_SECRET_TYPE, call.secret, annotations, encode_data(files))
    await write_object(manifest, OPERATOR, world, client)


def _annotations(files: dict[str, bytes], state: str, trust_prefix: str = "") -> dict[str, str]:
    annotations = leaf_annotations(parse_certificate(files[CERTIFICATE]), state, 0)
    return {**annotations, TRUST_REVISION: trust_prefix + bundle_digest(files[CA_BUNDLE])}


async def _copied_files(call: CopyCertificate, source: Secret, world: World) -> dict[str, bytes]:
    validate_certificate(source, world.now, call.part)
    keys = certificate_keys(source.data) or STANDARD_KEYS
    if is_public(source, call.part):
        # A renewal can change the root, and nodes serve the previous certificate until they reload it.
        before = await world.secret(source.metadata.namespace, call.secret)
        earlier = b"" if before is None else public_roots(before.data[CERTIFICATE], world.now)
        bundle = merge_bundles(filter(None, (with_public_roots(source, world.now).data[CA_BUNDLE], earlier)))
    else:
        bundle = source.data[keys.ca_bundle]
    # cert-manager writes PKCS#1 or SEC 1 by default, and OpenSearch loads only PKCS#8.
    return {CERTIFICATE: source.data[keys.certificate], PRIVATE_KEY: as_pkcs8(source.data[keys.key]), CA_BUNDLE: bundle}


def _renewed_files(renewal: Renewal, lifetime: float, now: float) -> dict[str, bytes]:
    ca = renewal.ca
    if renewal.extends_ca:
        signer = extend_ca(ca.signer, ca.not_after)
        ca = replace(ca, signer=signer, bundle=signer.certificate, intermediates=ca.intermediates or signer.certificate)
    return _issued_files(ca, renewal.subject, lifetime, now)


def _issued_files(ca: CompanyCA, subject: Subject, lifetime: float, now: float) -> dict[str, bytes]:
    pair = issue_certificate(ca.signer, subject, now, min(lifetime, ca.not_after - now))
    return {CERTIFICATE: pair.certificate + ca.intermediates, PRIVATE_KEY: pair.key, CA_BUNDLE: ca.bundle}


async def publish_certificate(call: PublishCertificate, observed: Observation, world: World, client: Client) -> None:
    """Update ECK's Secret for clients. No node needs it, so a failure raises Tolerated."""
    namespace = observed.key.namespace
    public = await world.secret(namespace, call.secret)
    mounted = await world.secret(namespace, observed.layout.secrets.http)
    if public is None or mounted is None or not is_released_by_eck(public):
        return
    precondition = {"resourceVersion": public.metadata.resource_version}
    patch = {"metadata": precondition, "data": encode_data(public_files(mounted))}
    try:
        world.remember(SECRET, await client.merge_patch(SECRET, namespace, call.secret, patch))
    except ApiError as error:
        raise Tolerated from error


def _secrets(key: Key, resource: CustomResource, world: World) -> CertificateSecrets:
    observed = observe_cached(key, resource, world)
    config = current_tls_config(observed, world)
    return CertificateSecrets(
        desired=desired_certificates(key, observed.layout, observed.hub.tls, config),
        labels=cluster_labels(key, observed.layout),
        build=partial(secret_manifest, key, resource, observed.layout, TLS_SECRET_TYPE),
        is_renewed=config.secured and not observed.taking_over,
    )


async def _observe(key: Key, resource: CustomResource, world: World, client: Client) -> Certificates:
    return certificates(await observe(key, resource, world))


CERTIFICATES = CertificateDriver(secrets=_secrets, observe=_observe)
