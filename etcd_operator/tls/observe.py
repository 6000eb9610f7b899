"""Observes a cluster's certificates: from Secret metadata in mode Own, and from the Secret contents otherwise."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from itertools import compress

from msgspec import Struct
from msgspec.structs import asdict, replace

from common.sdk import CustomResource, Key, ObservedCertificate, Secret, World
from common.sdk.certificates import (
    CA_KEY,
    STANDARD_KEYS,
    InvalidCertificate,
    KeyPair,
    SecretKeys,
    is_unpublished,
    matches_hostname,
    observe_managed,
    observe_provided,
    pods_with_stale_certificates,
    read_company_ca,
    rejects_certificate,
)
from common.sdk.control import join_names
from common.sdk.kube import CRD
from common.sdk.workload import standard_labels
from etcd_operator.api.ports import CLIENT_PORT, PEER_PORT
from etcd_operator.api.v1 import KIND, EtcdClusterSpec
from etcd_operator.api.v1_security import IssuerReference
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.observation import Observation
from etcd_operator.tls.keys import (
    ACCEPTED_SECRET_KEYS,
    CERT_ROLES,
    CertRole,
    describe_missing_keys,
    find_secret_keys,
)
from etcd_operator.tls.objects import (
    ALLOWED_HOSTNAME_SINCE,
    client_service_host,
    desired_certificates,
    dns_domain,
    first_member_host,
    headless_service_host,
    publication,
)
from etcd_operator.tls.observation import Credentials, PeerCredentials, TlsConfig, TlsObservation
from etcd_operator.tls.observe_previous_ca import signed_by_previous_ca
from etcd_operator.tls.observe_trust import ProvidedCertificate, trust_problems
from etcd_operator.workload.names import APPLICATION, OPERATOR

CERTIFICATE_CRD = "certificates.cert-manager.io"
PORTS: Mapping[str, int] = {"server": CLIENT_PORT, "peer": PEER_PORT}
"""The port on which the members serve each certificate."""


class TlsAccess(Struct, frozen=True):
    """The observed certificates, and the credentials for connecting to the members."""

    certificates: TlsObservation
    credentials: Credentials | None = None
    """None without TLS, or while the operator's certificate does not exist."""

    @property
    def can_connect(self) -> bool:
        """Whether the operator has the credentials that the members require."""
        return not self.certificates.config.server or self.credentials is not None


async def observe_tls(
    key: Key, resource: CustomResource, spec: EtcdClusterSpec, tls_config: TlsConfig, deployed_trust: str, world: World
) -> TlsAccess:
    """Observe the certificates of a cluster with this TLS configuration."""
    if tls_config.target.mode == "Off":
        return TlsAccess(TlsObservation(config=tls_config))
    if world.secrets is None:
        return TlsAccess(_observe_offline(resource, tls_config, deployed_trust))
    if tls_config.target.mode == "Own":
        access = await _observe_own(key, resource, spec, tls_config, deployed_trust, world)
    else:
        access = await _observe_provided(key, spec, tls_config, deployed_trust, world)
    unpublished = await is_unpublished(publication(key, access.certificates), resource, world)
    return replace(access, certificates=replace(access.certificates, unpublished=unpublished))


async def _observe_own(
    key: Key, resource: CustomResource, spec: EtcdClusterSpec, tls_config: TlsConfig, deployed_trust: str, world: World
) -> TlsAccess:
    owned = standard_labels(OPERATOR, APPLICATION, key.kind, key.name)
    found = observe_managed(key, resource, desired_certificates(key, spec), owned, world)
    observed = TlsObservation(config=tls_config, deployed_trust=deployed_trust, **asdict(found))
    if spec.tls.issuer_secret:
        observed = await _with_company_ca(observed, key.namespace, spec.tls.issuer_secret, world)
    return TlsAccess(observed, await _credentials(key, spec, observed, world))


async def _with_company_ca(observed: TlsObservation, namespace: str, name: str, world: World) -> TlsObservation:
    secret = await world.secret(namespace, name)
    if secret is None:
        return replace(observed, issuer_problem=f"spec.tls.issuerSecret: Secret {name} does not exist; create it")
    try:
        ca = read_company_ca(secret, world.now, signs_ca=True)
    except InvalidCertificate as error:
        return replace(observed, issuer_problem=f"spec.tls.issuerSecret: Secret {name}: {error}")
    found = ObservedCertificate(not_before=ca.not_before, not_after=ca.not_after, fingerprint=ca.digest)
    return replace(observed, cross_signer=found)


async def with_stale_members(observed: TlsObservation, addresses: Mapping[str, str]) -> TlsObservation:
    """While a CA is added or removed, add the members that do not serve their new certificates yet."""
    if not observed.rotating and not observed.removal_due:
        return observed
    stale = await pods_with_stale_certificates(addresses, observed.leaves, PORTS)
    return replace(observed, stale=stale)


async def with_rejecting_peers(observed: Observation, addresses: Mapping[str, str], world: World) -> Observation:
    """Add the members that need a restart to accept new peer connections. Their existing ones may last for days."""
    tls = observed.tls
    stale = [pod.name for pod in observed.pods if pod.name in addresses and pod.trust not in ("", tls.trust)]
    if not stale or not tls.config.peer or tls.config.switch is not None or tls.problems or world.offline:
        return observed
    peer = next(iter(await peer_credentials(observed.key, observed.spec, tls, world)), None)
    if peer is None:
        return observed
    pair = KeyPair(peer.certificate, peer.key)
    rejected = await asyncio.gather(*(rejects_certificate(addresses[pod], PEER_PORT, pair) for pod in stale))
    return replace(observed, tls=replace(tls, rejecting_peers=tuple(compress(stale, rejected))))


async def peer_credentials(key: Key, spec: EtcdClusterSpec, observed: TlsObservation, world: World) -> PeerCredentials:
    """Return how to reach the peer ports, which admit only the members' certificate.

    While TLS is being turned on, a member may listen with either protocol.
    """
    config = observed.config
    plaintext = (None,) if not config.peer or config.switch is not None else ()
    secret = await world.secret(key.namespace, config.target.peer) if config.target.peer else None
    secured = _read_credentials(secret, observed.keys_of("peer"), first_member_host(key, spec))
    return plaintext if secured is None else (secured, *plaintext)


def _observe_offline(resource: CustomResource, tls_config: TlsConfig, deployed_trust: str) -> TlsObservation:
    """Assume, for an offline plan, that all Secrets exist with the usual keys of the resource's API version."""
    keys: dict[CertRole, SecretKeys] = {}
    if resource.kind is not KIND and tls_config.mode == "Secrets":
        keys = {role: ACCEPTED_SECRET_KEYS[role][1] for role in CERT_ROLES}
    return TlsObservation(config=tls_config, keys=keys, deployed_trust=deployed_trust, cert_manager_installed=True)


async def _observe_provided(
    key: Key, spec: EtcdClusterSpec, tls_config: TlsConfig, deployed_trust: str, world: World
) -> TlsAccess:
    leaves: dict[str, ObservedCertificate] = {}
    keys: dict[CertRole, SecretKeys] = {}
    provided: dict[CertRole, ProvidedCertificate] = {}
    problems: list[str] = []
    pending: list[str] = []
    requested = tls_config.target.mode == "CertManager"
    for role, name in tls_config.target.secrets_by_role.items():
        secret = await world.secret(key.namespace, name)
        unusable = []
        misnamed = []
        if secret is None:
            unusable.append(f"Secret {name} for the {role} certificate does not exist; create it")
        elif (under := find_secret_keys(role, secret.data)) is None:
            missing = describe_missing_keys(role, secret.data)
            remedy = "use an issuer that provides its CA, such as a CA or Vault issuer" if requested else "add it"
            if CA_KEY in secret.data:
                remedy += ", or set the Secret as spec.tls.issuerSecret in mode Own"
            unusable.append(f"Secret {name} lacks {missing} for the {role} certificate; {remedy}")
        else:
            keys[role] = under
            try:
                leaves[role] = observe_provided(secret, under)
            except InvalidCertificate as error:
                unusable.append(f"Secret {name}: {error}")
            else:
                misnamed = _name_problems(key, spec, role, name, leaves[role])
                provided[role] = ProvidedCertificate(secret, under)
        # Rejecting the spec because of an outdated Secret would prevent the Certificate update that replaces it.
        if requested and (secret is None or misnamed or _is_from_another_issuer(secret, spec.tls.issuer_ref)):
            pending.append(name)
        else:
            problems += unusable + misnamed
    observed = TlsObservation(
        config=tls_config,
        leaves=leaves,
        keys=keys,
        problems=tuple(problems),
        pending=tuple(pending),
        deployed_trust=deployed_trust,
        cert_manager_installed=world.store(CRD).get("", CERTIFICATE_CRD) is not None,
    )
    # Connect despite a trust problem: the members may still use their previous files.
    credentials = await _credentials(key, spec, observed, world)
    if not problems and not pending:
        observed = _with_trust_problems(observed, provided, spec.size)
    return TlsAccess(observed, credentials)


def _with_trust_problems(
    observed: TlsObservation, provided: Mapping[CertRole, ProvidedCertificate], size: int
) -> TlsObservation:
    """Certificates of two CAs halt a running cluster, so that no member restarts with them.

    A cluster that does not use them yet only waits, because its Certificates may still have to be created.
    """
    config = observed.config.target
    problems = tuple(trust_problems(provided, config, size))
    is_issued = config.mode == "CertManager" and all(one.keys == STANDARD_KEYS for one in provided.values())
    may_renew = bool(problems) and is_issued and observed.cert_manager_installed
    outdated = signed_by_previous_ca([one.secret for one in provided.values()]) if may_renew else ()
    if not outdated:
        return replace(observed, problems=problems)
    if not observed.deployed_trust:
        return replace(observed, outdated=outdated, pending=outdated)
    message = (
        f"the issuer has changed its CA, so the operator asks cert-manager to issue {join_names(outdated)} again. If "
        "this takes long, see kubectl describe certificaterequests"
    )
    return replace(observed, outdated=outdated, problems=(message,))


def _is_from_another_issuer(secret: Secret, issuer: IssuerReference | None) -> bool:
    """Whether cert-manager's annotations name another issuer than the spec, so that it issues the Secret again."""
    if issuer is None:
        return False
    desired = {"name": issuer.name, "kind": issuer.kind, "group": issuer.group}
    annotations = secret.metadata.annotations
    return any(
        (annotations.get(f"cert-manager.io/issuer-{field}") or value) != value for field, value in desired.items()
    )


def _name_problems(key: Key, spec: EtcdClusterSpec, role: CertRole, name: str, leaf: ObservedCertificate) -> list[str]:
    """Report a certificate that lacks a required name, which would leave the members unable to connect."""
    if role == "peer":
        called = [first_member_host(key, spec)]
        version = parse_version(spec.version)
        if version is not None and version < ALLOWED_HOSTNAME_SINCE:
            # These versions verify a peer by reverse DNS, which returns names with the cluster domain.
            called.append(f"{key.name}-0.{headless_service_host(key)}.{dns_domain(spec)}")
        lacking = [f"*.{entry.partition('.')[2]}" for entry in called if not matches_hostname(entry, leaf.names)]
        if lacking:
            return [f"Secret {name}: the certificate is not valid for {lacking[0]}; add that name"]
    if role == "server" and not _server_name(key, spec, leaf):
        return [f"Secret {name}: the certificate is not valid for {client_service_host(key)}; add that name"]
    return []


def _server_name(key: Key, spec: EtcdClusterSpec, leaf: ObservedCertificate) -> str:
    """Return a name in the server certificate that is specific to this cluster, or an empty string."""
    member = f"{key.name}-0.{headless_service_host(key)}"
    service = client_service_host(key)
    domain = dns_domain(spec)
    candidates = (service, f"{service}.{domain}", member, f"{member}.{domain}")
    return next((name for name in candidates if matches_hostname(name, leaf.names)), "")


async def _credentials(key: Key, spec: EtcdClusterSpec, observed: TlsObservation, world: World) -> Credentials | None:
    tls_config = observed.config
    role: CertRole = "client" if tls_config.client else "server"
    name = tls_config.client or tls_config.server
    if not tls_config.server or observed.problems or role not in observed.leaves:
        return None
    server = (
        client_service_host(key) if tls_config.mode != "Secrets" else _server_name(key, spec, observed.leaves["server"])
    )
    secret = await world.secret(key.namespace, name)
    return _read_credentials(secret, observed.keys_of(role), server, with_certificate=bool(tls_config.client))


def _read_credentials(
    secret: Secret | None, keys: SecretKeys, server_name: str, *, with_certificate: bool = True
) -> Credentials | None:
    """Return the credentials in a Secret, or None if it is missing or incomplete."""
    if secret is None or not all(k in secret.data for k in keys.all):
        return None
    certificate, key = (secret.data[keys.certificate], secret.data[keys.key]) if with_certificate else (b"", b"")
    return Credentials(ca_bundle=secret.data[keys.ca_bundle], server_name=server_name, certificate=certificate, key=key)
