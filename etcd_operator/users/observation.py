"""The accounts of EtcdUser resources. Each is an etcd user with one role of the same name."""

from __future__ import annotations

from collections.abc import Iterable

from common.sdk.resources import PasswordSource, user_keys
from common.sdk.users import Account
from common.sdk.workload import json_digest
from etcd_operator.api.v1_user import EtcdUserSpec
from etcd_operator.api.versions import Version
from etcd_operator.auth.login import verifies_client_certificate
from etcd_operator.auth.observation import DesiredAuth, DesiredUser, Grant, merged_grants
from etcd_operator.tls.observation import TlsConfig

EtcdAccount = Account[EtcdUserSpec]

ALLOW_FULL_ACCESS = user_keys.ALLOW_FULL_ACCESS
"""Annotation on a cluster. `true` lets it disable authentication although EtcdUsers were given certificates."""
_PERMISSIONS_ENFORCED_SINCE = {(3, 5): Version(3, 5, 33), (3, 6): Version(3, 6, 14), (3, 7): Version(3, 7, 1)}
"""Source: etcd's changelogs, on CVE-2026-33343, CVE-2026-33413 and GHSA-xg4h-6gfc-h4m8."""


def desired_accounts(accounts: Iterable[EtcdAccount]) -> DesiredAuth:
    """Return the users and roles of these accounts."""
    users = {}
    roles = {}
    for account in accounts:
        password = PasswordSource(name=account.secret) if account.spec.has_password else None
        users[account.username] = DesiredUser(roles=frozenset({account.username}), password=password)
        roles[account.username] = merged_grants(account.spec.permissions)
    return DesiredAuth(users=users, roles=roles)


def grants_digest(grants: Iterable[Grant]) -> str:
    """Return a digest of a role's permissions."""
    return json_digest(sorted(grants))


def issues_user_certificates(config: TlsConfig) -> bool:
    """Whether the members require client certificates, and the operator can obtain them."""
    return verifies_client_certificate(config) and config.mode in ("Own", "CertManager")


def enforcement_problem(version: Version | None) -> str:
    """Return a message if this release does not keep a user to its permissions."""
    if version is None or version >= (fixed := _PERMISSIONS_ENFORCED_SINCE.get(version.line, version)):
        return ""
    return f"etcd {version} lets users access keys beyond their permissions. Upgrade the cluster to {fixed} or later"
