"""Observes certificates through the annotations of their Secrets and, during a CA rotation, by probing nodes."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence

import msgspec
from msgspec.structs import replace

from common.sdk import SERVICE, CustomResource, Key, ObservedCertificate, World
from common.sdk.certificates import (
    BACKDATE_SECONDS,
    CERTIFICATE,
    PRIVATE_KEY,
    HandshakeError,
    InvalidCertificate,
    KeyPair,
    Subject,
    is_unpublished,
    issue_certificate,
    observe_managed,
    parse_certificate,
    served_fingerprint,
)
from common.sdk.resources import is_ip_address
from es_operator.api.security import TLS
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import TlsConfig
from es_operator.tls.objects import desired_certificates, publication
from es_operator.tls.observation import HTTP, TRANSPORT, TlsObservation
from es_operator.tls.observe_renewal import with_renewal
from es_operator.tls.observe_sources import source_state
from es_operator.workload.layout import Layout
from es_operator.workload.names import cluster_labels

PORTS: Mapping[str, int] = {HTTP: 9200, TRANSPORT: 9300}
PROPAGATION_SECONDS = 15.0
"""The time for new files to reach the nodes. An earlier probe would make them log an untrusted client."""
PROBE_VALIDITY_SECONDS = 3600.0


async def observe_tls(
    key: Key,
    resource: CustomResource,
    layout: Layout,
    tls: TLS,
    config: TlsConfig,
    world: World,
    *,
    taking_over: bool = False,
) -> TlsObservation:
    """Observe the certificates of a cluster with this TLS configuration."""
    if not config.secured:
        return TlsObservation()
    sources = {part: source for part, source in ((HTTP, config.http), (TRANSPORT, config.transport)) if source}
    if world.secrets is None:  # under `plan`, assume that the user's Secrets exist
        return TlsObservation(config=config, user_secrets=dict.fromkeys(sources, ""))
    needed = desired_certificates(key, layout, tls, config)
    mounted = {HTTP: layout.secrets.http, TRANSPORT: layout.secrets.transport}
    every = replace(needed, secrets={**needed.secrets, **mounted})
    found = observe_managed(key, resource, every, cluster_labels(key, layout), world)
    issuer = tls.issuer_secret if tls.issuer_secret and tls.http_secret and not taking_over else ""
    if issuer:
        sources.pop(HTTP, None)
    states = {}
    problems = []
    for part, source in sources.items():
        copied = found.leaves.get(part, ObservedCertificate())
        try:
            states[part] = await source_state(key, part, source, needed.subjects[part], copied, mounted[part], world)
        except InvalidCertificate as error:
            problems.append(f"Secret {source} for the {part} certificate {error}")
    served = await world.secret(key.namespace, layout.secrets.http) if config.http and layout.companions else None
    observed = TlsObservation(
        config=config,
        http_names=parse_certificate(served.data[CERTIFICATE]).names if served and HTTP in found.leaves else (),
        authority=found.authority,
        leaves=found.leaves,
        taken=found.taken,
        removal_due=found.removal_due,
        user_secrets=states,
        problems=tuple(problems),
        unpublished=config.https and await is_unpublished(publication(layout), resource, world),
        service_address=_cluster_ip(key, layout, world) if served else "",
        issuer=issuer,
    )
    return await with_renewal(observed, resource, layout, world) if config.http else observed


def _cluster_ip(key: Key, layout: Layout, world: World) -> str:
    service = world.store(SERVICE).get(key.namespace, layout.http_service)
    if service is None or not isinstance(service.spec, msgspec.Raw):
        return ""
    address: str = msgspec.json.decode(service.spec).get("clusterIP", "")
    return address if is_ip_address(address) else ""


def with_handshake_errors(observed: Observation, errors: Mapping[str, HandshakeError]) -> Observation:
    """Add the failed handshakes, which are keyed by address."""
    if not errors:
        return observed
    by_pod = {pod.name: errors[pod.address] for pod in observed.pods if pod.address in errors}
    return replace(observed, tls=replace(observed.tls, handshake_errors=by_pod))


async def observe_ca_rotation(
    observed: TlsObservation, layout: Layout, namespace: str, addresses: Mapping[str, str], world: World
) -> TlsObservation:
    """While a CA is added or removed, find the pods that do not trust the new CA or still serve old certificates."""
    ca = observed.authority
    if ca is None or not (observed.rotating or observed.removal_due):
        return observed
    ca_secret = await world.secret(namespace, layout.secrets.ca)
    pod_names = tuple(sorted(addresses))
    sources = {HTTP: observed.config.http, TRANSPORT: observed.config.transport}
    own_parts = [part for part, source in sources.items() if not source and (part != HTTP or observed.config.https)]
    if ca_secret is None or world.now < ca.not_before + BACKDATE_SECONDS + PROPAGATION_SECONDS:
        untrusting = pod_names if TRANSPORT in own_parts or layout.secrets.admin else ()
        return replace(observed, untrusting_pods=untrusting, stale=pod_names)
    pair = KeyPair(ca_secret.data[CERTIFICATE], ca_secret.data[PRIVATE_KEY])
    subject = Subject(common_name="probe", client=True)
    probe = await asyncio.to_thread(issue_certificate, pair, subject, world.now, PROBE_VALIDITY_SECONDS)
    fingerprints = await asyncio.gather(*(_served_fingerprints(addresses[p], own_parts, probe) for p in pod_names))
    served = dict(zip(pod_names, fingerprints, strict=True))
    desired = {part: observed.leaves[part].fingerprint for part in own_parts if part in observed.leaves}
    accepted = [served[pod].get(TRANSPORT, "") for pod in pod_names]
    if layout.secrets.admin and TRANSPORT not in own_parts:  # only the HTTP port trusts the operator's CA
        accepted = await asyncio.gather(*(_probe(addresses[pod], HTTP, probe) for pod in pod_names))
    return replace(
        observed,
        untrusting_pods=tuple(pod for pod, answer in zip(pod_names, accepted, strict=True) if answer is None),
        stale=tuple(pod for pod in pod_names if served[pod] != desired),
    )


async def _served_fingerprints(address: str, parts: Sequence[str], probe: KeyPair) -> dict[str, str | None]:
    """Return the fingerprint served on each port. It is None for transport if the node rejects the probe."""
    requested = (_probe(address, part, probe if part == TRANSPORT else None) for part in parts)
    return dict(zip(parts, await asyncio.gather(*requested), strict=True))


async def _probe(address: str, part: str, client_pair: KeyPair | None) -> str | None:
    return await served_fingerprint(address, PORTS[part], client_pair) if address else None
