"""Reads what renews a provided HTTP certificate: the CA in spec.tls.issuerSecret, and the names to keep.

ECK's own CA lasts a year, and ECK renews it with the same key and name. The operator does so too, but at once, so that
clients have the rest of that year to load it. Source: elastic/cloud-on-k8s, pkg/controller/common/certificates.
"""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import CustomResource, ObservedCertificate, Secret, World
from common.sdk.certificates import (
    CA_BUNDLE,
    CA_KEY,
    CA_LIFETIME_SECONDS,
    CERTIFICATE,
    MAX_COMMON_NAME_LENGTH,
    PRIVATE_KEY,
    REMOVAL_LEAD_SECONDS,
    STANDARD_KEYS,
    CompanyCA,
    InvalidCertificate,
    Subject,
    as_pem,
    load_certificates,
    merge_bundles,
    only_certificates,
    parse_certificate,
    untrusted_issuer,
)
from common.sdk.resources import user_keys
from es_operator.takeover.observation import ECK_CLUSTER_LABEL, ECK_OWNER_LABELS
from es_operator.tls.objects import certificate_keys
from es_operator.tls.observation import HTTP, TlsObservation
from es_operator.tls.observe_sources import issue_state, read_usable_ca
from es_operator.workload.layout import Layout

ECK_CA_SUFFIX = "-es-http-ca-internal"
ECK_CERTIFICATE_SUFFIX = "-es-http-certs-internal"
ECK_PUBLIC_SUFFIX = "-es-http-certs-public"
CERT_MANAGER_ANNOTATION = "cert-manager.io/certificate-name"


class Renewal(Struct, frozen=True):
    """What the next HTTP certificate is issued from."""

    ca: CompanyCA
    """If the CA is extended, `not_after` is the later date, and `intermediates` is the original or empty."""
    subject: Subject
    extends_ca: bool = False
    client_deadline: float = 0.0


def read_issuer(secret: Secret, chain: bytes, now: float) -> CompanyCA:
    """Return the CA that can renew a certificate without its clients noticing. Raises InvalidCertificate."""
    if secret.metadata.name.endswith(ECK_CA_SUFFIX) and {CERTIFICATE, PRIVATE_KEY} <= secret.data.keys():
        secret = replace(secret, data={CA_BUNDLE: secret.data[CERTIFICATE], CA_KEY: secret.data[PRIVATE_KEY]})
        now = parse_certificate(secret.data[CA_BUNDLE]).not_before  # its key stays in use after its expiry
    ca = read_usable_ca(secret, now)
    if untrusted_issuer(chain, ca.bundle):
        raise InvalidCertificate("lacks the CA of the certificate in spec.tls.httpSecret: add it, or remove the field")
    # Clients that pin a CA's fingerprint look for it in the chain.
    return replace(ca, intermediates=ca.intermediates or ca.signer.certificate)


async def read_renewal(resource: CustomResource, layout: Layout, world: World) -> Renewal:
    """Read the issuerSecret, and the certificate in the httpSecret or else its copy. Raises InvalidCertificate."""
    tls = resource.hub.tls
    namespace = resource.metadata.namespace
    issuer = await world.secret(namespace, tls.issuer_secret)
    if issuer is None:
        raise InvalidCertificate("does not exist, so nothing is renewed: restore it, or remove the field")
    provided = await world.secret(namespace, tls.http_secret) or await world.secret(namespace, layout.secrets.http)
    data = provided.data if provided else {}
    chain = only_certificates(data.get((certificate_keys(data) or STANDARD_KEYS).certificate, b""))
    if not chain:
        raise InvalidCertificate(f"has nothing to renew: put a certificate in Secret {tls.http_secret}")
    current = parse_certificate(chain)
    names = tuple(dict.fromkeys((*current.names, *tls.names)))
    subject = Subject(common_name=current.common_name[:MAX_COMMON_NAME_LENGTH] or "http", names=names, server=True)
    ca = read_issuer(issuer, chain, world.now)
    if CA_KEY in issuer.data:  # how long a user's CA lasts is their decision
        return Renewal(ca, subject)
    is_loaded = resource.metadata.annotations.get(user_keys.RENEWED_CA_LOADED) == "true"
    deadline = 0.0 if is_loaded else ca.not_after - REMOVAL_LEAD_SECONDS
    if world.now >= deadline:
        ca = replace(ca, intermediates=b"", digest=f"{ca.digest}-extended")
    ca = replace(ca, not_after=ca.not_after + CA_LIFETIME_SECONDS)
    if world.now >= ca.not_after:
        raise InvalidCertificate("has expired: replace it")
    return Renewal(ca, subject, extends_ca=True, client_deadline=deadline)


async def with_renewal(
    observed: TlsObservation, resource: CustomResource, layout: Layout, world: World
) -> TlsObservation:
    """Add whether the provided HTTP certificate is renewed. Before a takeover's commit, the CA is only checked."""
    namespace = resource.metadata.namespace
    tls = resource.hub.tls
    if not (tls.issuer_secret and tls.http_secret):
        return replace(observed, unrenewed=not _is_renewed(await world.secret(namespace, observed.config.http)))
    try:
        renewal = await read_renewal(resource, layout, world)
    except InvalidCertificate as error:
        problem = f"Secret {tls.issuer_secret} in spec.tls.issuerSecret {error}"
        return replace(observed, problems=(*observed.problems, problem))
    if not observed.issuer:
        return observed
    state = issue_state(renewal.ca, renewal.subject, observed.leaves.get(HTTP, ObservedCertificate()), world.now)
    return replace(
        observed,
        user_secrets={**observed.user_secrets, HTTP: state},
        client_deadline=renewal.client_deadline,
        outdated_public_secret=await _outdated_public_secret(namespace, tls.http_secret, layout, world),
    )


def _is_renewed(provided: Secret | None) -> bool:
    if provided is None:
        return False
    is_ca = CA_KEY in provided.data and certificate_keys(provided.data) is None
    return is_ca or CERT_MANAGER_ANNOTATION in provided.metadata.annotations


def public_files(mounted: Secret) -> dict[str, bytes]:
    """Return the data of ECK's public Secret. Clients use either file as their CA bundle."""
    bundle = only_certificates(mounted.data[CA_BUNDLE])
    chain = load_certificates(mounted.data[CERTIFICATE])
    return {CERTIFICATE: merge_bundles([as_pem(chain[:1]), bundle]), CA_BUNDLE: bundle}


def is_released_by_eck(secret: Secret) -> bool:
    """Whether ECK created a Secret, and a takeover's commit has left it without an owner."""
    meta = secret.metadata
    has_owner = bool(meta.owner_references) or not meta.labels.keys().isdisjoint(ECK_OWNER_LABELS)
    return ECK_CLUSTER_LABEL in meta.labels and not has_owner


async def _outdated_public_secret(namespace: str, http_secret: str, layout: Layout, world: World) -> str:
    if not http_secret.endswith(ECK_CERTIFICATE_SUFFIX):
        return ""
    name = http_secret.removesuffix(ECK_CERTIFICATE_SUFFIX) + ECK_PUBLIC_SUFFIX
    public = await world.secret(namespace, name)
    mounted = await world.secret(namespace, layout.secrets.http)
    if public is None or mounted is None or not is_released_by_eck(public):
        return ""
    return "" if public_files(mounted).items() <= public.data.items() else name
