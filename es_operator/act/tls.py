"""Issues certificates, and copies user-provided ones into the Secrets that pods mount."""

from __future__ import annotations

import asyncio
from functools import partial

from common.certificates import secret_annotations
from common.certificates.calls import PublishAuthority
from common.certificates.company_ca import CompanyCA
from common.certificates.generate import issue_certificate
from common.certificates.issuer import Issuer
from common.certificates.parse import InvalidCertificate, as_pkcs8, bundle_digest, merge_bundles, parse_certificate
from common.certificates.public_roots import public_roots
from common.certificates.publication import publish
from common.certificates.secret_keys import CA_BUNDLE, CERTIFICATE, KEY, STANDARD_KEYS
from common.certificates.spec import DesiredCertificates
from common.control.ownership import write_object
from common.kube.secrets import read_secret, secret_version
from common.sdk import Client, Conflict, CustomResource, Key, Secret, World
from common.workload.manifests import encode_data
from es_operator.objects.names import OPERATOR, cluster_labels
from es_operator.objects.secrets import TLS_SECRET_TYPE, secret_manifest
from es_operator.objects.tls import certificate_keys, desired_certificates
from es_operator.observation.calls import CopyCertificate
from es_operator.observation.cluster import Observation
from es_operator.observation.layout import Layout
from es_operator.observation.state import TlsConfig
from es_operator.observation.tls import HTTP, PUBLIC_TRUST_PREFIX
from es_operator.observe.tls_sources import find_company_ca, is_public, validate_certificate, with_public_roots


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
            files = await asyncio.to_thread(_issued_files, ca, desired, world.now)
    except InvalidCertificate as error:
        raise Conflict(409, "Changed", f"Secret {call.source} {error}") from None
    state = secret_version(source.metadata) if ca is None else call.state
    annotations = secret_annotations.leaf_annotations(parse_certificate(files[CERTIFICATE]), state, 0)
    prefix = PUBLIC_TRUST_PREFIX if is_public(source, call.part) else ""
    annotations[secret_annotations.TRUST_REVISION] = prefix + bundle_digest(files[CA_BUNDLE])
    manifest = secret_manifest(key, resource, layout, TLS_SECRET_TYPE, call.secret, annotations, encode_data(files))
    await write_object(manifest, OPERATOR, world, client)


async def _copied_files(call: CopyCertificate, source: Secret, world: World) -> dict[str, bytes]:
    validate_certificate(source, world.now, call.part)
    keys = certificate_keys(source.data) or STANDARD_KEYS
    if is_public(source, call.part):
        # A renewal can change the root, and nodes serve the previous certificate until they reload it.
        before = await world.secret(source.metadata.namespace, call.secret)
        earlier = b"" if before is None else public_roots(before.data[CERTIFICATE], world.now)
        bundle = merge_bundles(filter(None, (with_public_roots(source, world.now).data[CA_BUNDLE], earlier)))
    else:
        bundle = source.data[keys.authorities]
    # cert-manager writes PKCS#1 or SEC 1 by default, and OpenSearch loads only PKCS#8.
    return {CERTIFICATE: source.data[keys.certificate], KEY: as_pkcs8(source.data[keys.key]), CA_BUNDLE: bundle}


def _issued_files(ca: CompanyCA, desired: DesiredCertificates, now: float) -> dict[str, bytes]:
    pair = issue_certificate(ca.signer, desired.subjects[HTTP], now, min(desired.life, ca.not_after - now))
    return {CERTIFICATE: pair.certificate + ca.intermediates, KEY: pair.key, CA_BUNDLE: ca.bundle}


async def publish_ca(
    call: PublishAuthority, observed: Observation, resource: CustomResource, world: World, client: Client
) -> None:
    """Write the ConfigMap with the cluster's CA."""
    await publish(call, OPERATOR, resource, cluster_labels(observed.key, observed.layout), world, client)


def certificate_issuer(observed: Observation, resource: CustomResource, world: World, client: Client) -> Issuer:
    """Return the issuer of the cluster's certificates."""
    needed = desired_certificates(observed.key, observed.layout, observed.hub.tls, observed.tls.config)
    shape = partial(secret_manifest, observed.key, resource, observed.layout, TLS_SECRET_TYPE)
    return Issuer(OPERATOR, observed.key, resource, needed, shape, world, client)
