"""The Secret keys under which the peer, server and client certificates are accepted."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Literal

from common.sdk.certificates import STANDARD_KEYS, SecretKeys, find_keys, missing_keys

CertRole = Literal["peer", "server", "client"]

CERT_ROLES: tuple[CertRole, ...] = ("peer", "server", "client")

ACCEPTED_SECRET_KEYS: Mapping[CertRole, tuple[SecretKeys, ...]] = {
    "peer": (STANDARD_KEYS, SecretKeys("peer.crt", "peer.key", "peer-ca.crt"),
             SecretKeys("peer-crt.pem", "peer-key.pem", "peer-ca-crt.pem")),
    "server": (STANDARD_KEYS, SecretKeys("server.crt", "server.key", "server-ca.crt"),
               SecretKeys("client-crt.pem", "client-key.pem", "client-ca-crt.pem")),
    "client": (STANDARD_KEYS, SecretKeys("etcd-client.crt", "etcd-client.key", "etcd-client-ca.crt"),
               SecretKeys("etcd-crt.pem", "etcd-key.pem", "etcd-ca-crt.pem")),
}  # fmt: skip
"""The standard Kubernetes keys, those of coreos/etcd-operator, and those that it used until release 0.4."""


def find_secret_keys(role: CertRole, present: Collection[str]) -> SecretKeys | None:
    """Return the first accepted set of keys that the Secret has completely, or None."""
    return find_keys(ACCEPTED_SECRET_KEYS[role], present)


def describe_missing_keys(role: CertRole, present: Collection[str]) -> str:
    """Return the keys that the Secret lacks from the closest accepted set, formatted for a message."""
    return missing_keys(ACCEPTED_SECRET_KEYS[role], present)
