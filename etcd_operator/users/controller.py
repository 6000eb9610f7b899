"""What the Secret of an EtcdUser contains, and the check that its credentials work."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial

from msgspec import Struct

from common.sdk import CONFIG_MAP, POD, STATEFUL_SET, CustomResource, Key, Reason, Secret, World
from common.sdk.certificates import CA_BUNDLE, CERTIFICATE, PRIVATE_KEY
from common.sdk.control import resource_key
from common.sdk.kube import pod_address
from common.sdk.users import (
    PROVISIONING,
    Connection,
    CopiedCertificate,
    IssuedCertificate,
    UserApplication,
    password_of,
)
from etcd_operator.api.hub import spec_of
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.versions import parse_version
from etcd_operator.auth.login import with_passwords
from etcd_operator.auth.observation import auth_config_map_name, merged_grants
from etcd_operator.auth.observe import observe_credentials, read_auth_config_map, root_login
from etcd_operator.client.auth import read_auth_status, read_own_role
from etcd_operator.client.cluster import EtcdError, PermissionDeniedError, Session, session
from etcd_operator.tls.objects import client_service_host, desired_certificates
from etcd_operator.tls.observation import Credentials, TlsConfig
from etcd_operator.tls.observe import TlsAccess, observe_tls
from etcd_operator.users.objects import user_certificate_name, user_subject
from etcd_operator.users.observation import EtcdAccount, enforcement_problem, issues_user_certificates
from etcd_operator.users.policy import USER_POLICY
from etcd_operator.workload.names import OPERATOR
from etcd_operator.workload.observe import observe_stateful_set, pod_ordinal


class _Cluster(Struct, frozen=True):
    key: Key
    uid: str
    spec: EtcdClusterSpec
    tls: TlsAccess


async def connection(resource: CustomResource, account: EtcdAccount, world: World) -> Connection | Reason:
    """Return how a user connects, or why it gets no credentials."""
    key = resource_key(resource)
    spec = spec_of(resource)
    if spec is None or spec.auth is None or not spec.auth.enabled:
        return _disabled(key)
    deployed = observe_stateful_set(world.store(STATEFUL_SET).get(key.namespace, key.name))
    if deployed is None:
        return Reason(PROVISIONING, f"Waiting for cluster {key.name} to be created")
    config = deployed.tls_config
    if problem := _certificate_problem(config, account):
        return Reason("CertificateNotPossible", f"Cluster {key.name} {problem}", "spec.login")
    version = parse_version(resource.status.get("currentVersion", "")) or deployed.version
    if account.key.namespace != key.namespace and (problem := enforcement_problem(version)):
        return Reason("PermissionsNotEnforced", f"Other namespaces get no credentials: {problem}")
    tls = await observe_tls(key, resource, spec, config, deployed.trust, world)
    if not tls.can_connect:
        return Reason(PROVISIONING, f"Waiting for the certificates of cluster {key.name}")
    cluster = _Cluster(key, resource.metadata.uid, spec, tls)
    if (blocker := await _authentication_blocker(cluster, account, world)) is not None:
        return blocker
    return Connection(entries=_entries(cluster), certificate=_certificate(cluster, account))


async def verify(resource: CustomResource, account: EtcdAccount, secret: Secret, world: World) -> Reason | None:
    """Log in with nothing but the Secret, and compare the permissions. This reads and writes no key."""
    key = resource_key(resource)
    credentials = Credentials(
        ca_bundle=secret.data.get(CA_BUNDLE, b""),
        server_name=secret.data["host"].decode(),
        certificate=secret.data.get(CERTIFICATE, b""),
        key=secret.data.get(PRIVATE_KEY, b""),
    )
    if account.spec.has_password:
        credentials = with_passwords(credentials, resource.metadata.uid, [password_of(secret)], account.username)
    read = partial(read_own_role, role=account.username, logs_in=account.spec.has_password)
    try:
        grants = await _ask_any_member(key, credentials, read, world)
    except PermissionDeniedError:
        return Reason(PROVISIONING, f"Waiting for cluster {key.name} to accept the credentials; see its conditions")
    except EtcdError as error:
        return _unreachable(key, error)
    if grants != merged_grants(account.spec.permissions):
        return Reason(PROVISIONING, f"Waiting for cluster {key.name} to apply the permissions; see its conditions")
    return None


def _certificate_problem(config: TlsConfig, account: EtcdAccount) -> str:
    if issues_user_certificates(config):
        return ""
    if config.server and config.client_authentication:
        return (
            "requires client certificates, which the operator cannot issue in TLS mode Secrets. Ask its owner for a "
            "user in spec.auth.users and a certificate, or to set spec.tls.clientAuthentication to false"
        )
    if not account.spec.has_password:
        return "does not check client certificates. Recreate the user with login: Password"
    return ""


async def _authentication_blocker(cluster: _Cluster, account: EtcdAccount, world: World) -> Reason | None:
    """Without authentication, a certificate gives full access that cannot be revoked.

    The cluster must also have recorded that it has accounts, which keeps authentication on. While no member responds,
    that record is enough to renew an existing Secret.
    """
    key = cluster.key
    managed, _ = read_auth_config_map(world.store(CONFIG_MAP).get(key.namespace, auth_config_map_name(key.name)))
    if not managed.had_accounts:
        return Reason(PROVISIONING, f"Waiting for cluster {key.name} to apply spec.auth; see its conditions")
    login = root_login(key, cluster.spec, cluster.tls.certificates, world)
    credentials = await observe_credentials(key, cluster.uid, login, cluster.tls.credentials, world)
    try:
        status = await _ask_any_member(key, credentials, read_auth_status, world)
    except EtcdError as error:
        is_renewal = world.find_secret(account.key.namespace, account.secret) is not None
        return None if is_renewal and managed.enabled else _unreachable(key, error)
    return None if status.enabled else _disabled(key)


async def _ask_any_member[T](
    key: Key, credentials: Credentials | None, request: Callable[[Session], Awaitable[T]], world: World
) -> T:
    failure = EtcdError("no member is ready")
    for pod in world.owned(key, POD):
        if pod_ordinal(key.name, pod.metadata.name) < 0 or not pod.ready:
            continue
        address = pod_address(world.route, key.namespace, pod.metadata.name, pod.status.pod_ip)
        try:
            async with session(address, credentials=credentials) as member:
                return await request(member)
        except PermissionDeniedError:
            raise
        except EtcdError as error:
            failure = error
    raise failure


def _entries(cluster: _Cluster) -> dict[str, str | bytes]:
    """The client Service is the only endpoint, because it outlasts scaling and never leads to a learner."""
    tls = cluster.tls.credentials
    host = client_service_host(cluster.key) if tls is None else tls.server_name
    uri = f"{cluster.tls.certificates.config.client_scheme}://{host}:{CLIENT_PORT}"
    entries: dict[str, str | bytes] = {"host": host, "port": str(CLIENT_PORT), "uri": uri, "endpoints": uri}
    if tls is not None:
        entries[CA_BUNDLE] = tls.ca_bundle
    return entries


def _certificate(cluster: _Cluster, account: EtcdAccount) -> IssuedCertificate | CopiedCertificate | None:
    config = cluster.tls.certificates.config
    if not issues_user_certificates(config):
        return None
    if config.mode == "CertManager":
        return CopiedCertificate(secret=user_certificate_name(cluster.key.name, account.username))
    desired = desired_certificates(cluster.key, cluster.spec)
    return IssuedCertificate(
        ca_secret=desired.ca_secret, subject=user_subject(account), lifetime_seconds=desired.lifetime_seconds
    )


def _disabled(cluster: Key) -> Reason:
    message = f"No credentials are issued until the owner of cluster {cluster.name} has enabled spec.auth"
    return Reason("AuthenticationDisabled", message)


def _unreachable(cluster: Key, error: EtcdError) -> Reason:
    return Reason("ClusterUnreachable", f"Cannot check the user in cluster {cluster.name}: {error}")


USER_APPLICATION = UserApplication(operator=OPERATOR, policy=USER_POLICY, connection=connection, verify=verify)
