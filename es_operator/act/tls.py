"""Issues certificates, and copies user-provided ones into the Secrets that pods mount."""

from __future__ import annotations

from functools import partial

from common.certificates import secret_annotations
from common.certificates.issuer import Issuer
from common.certificates.parse import InvalidCertificate, as_pkcs8, bundle_digest, parse_certificate
from common.certificates.secret_keys import STANDARD_KEYS
from common.control.ownership import write_object
from common.kube.secrets import read_secret, secret_version
from common.sdk import Client, Conflict, CustomResource, Key, World
from common.workload.manifests import encode_data
from es_operator.objects.names import OPERATOR
from es_operator.objects.secrets import TLS_SECRET_TYPE, secret_manifest
from es_operator.objects.tls import certificate_keys, desired_certificates
from es_operator.observation.calls import CopyCertificate
from es_operator.observation.cluster import Observation
from es_operator.observation.layout import Layout
from es_operator.observe.tls import validate_certificate


async def copy_certificate(
    call: CopyCertificate, key: Key, resource: CustomResource, layout: Layout, world: World, client: Client
) -> None:
    """Copy a user's certificate. Raises Conflict if it is missing or invalid; the next reconcile reports why."""
    source = await read_secret(client, key.namespace, call.source)
    if source is None:
        raise Conflict(409, "Changed", f"Secret {call.source} does not exist")
    try:
        validate_certificate(source, world.now, call.part)
    except InvalidCertificate as error:
        raise Conflict(409, "Changed", f"Secret {call.source} {error}") from None
    keys = certificate_keys(source.data) or STANDARD_KEYS
    certificate = parse_certificate(source.data[keys.certificate])
    annotations = secret_annotations.leaf_annotations(certificate, secret_version(source.metadata), 0)
    annotations[secret_annotations.TRUST_REVISION] = bundle_digest(source.data[keys.authorities])
    # cert-manager writes PKCS#1 or SEC 1 by default, and OpenSearch loads only PKCS#8.
    files = (source.data[keys.certificate], as_pkcs8(source.data[keys.key]), source.data[keys.authorities])
    data = encode_data(dict(zip(STANDARD_KEYS.all, files, strict=True)))
    manifest = secret_manifest(key, resource, layout, TLS_SECRET_TYPE, call.secret, annotations, data)
    await write_object(manifest, OPERATOR, world, client)


def certificate_issuer(observed: Observation, resource: CustomResource, world: World, client: Client) -> Issuer:
    """Return the issuer of the cluster's certificates."""
    needed = desired_certificates(observed.key, observed.layout, observed.hub.tls, observed.tls.config)
    shape = partial(secret_manifest, observed.key, resource, observed.layout, TLS_SECRET_TYPE)
    return Issuer(OPERATOR, observed.key, resource, needed, shape, world, client)
