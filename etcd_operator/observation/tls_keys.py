"""The Secret keys under which the peer, server and client certificates are accepted."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Literal

from common.certificates import secret_keys
from common.certificates.secret_keys import STANDARD_KEYS, SecretKeys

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
"""Kubernetes' own names, those of coreos/etcd-operator, and those that it had until release 0.4 of 2017."""


def find_secret_keys(role: CertRole, present: Collection[str]) -> SecretKeys | None:
    """Under which keys a Secret holds this part; None where none of the accepted three are complete."""
    return secret_keys.find_keys(ACCEPTED_SECRET_KEYS[role], present)


def describe_missing_keys(role: CertRole, present: Collection[str]) -> str:
    """What to tell of a Secret that holds none of them completely: the keys that the nearest one lacks."""
    return secret_keys.missing_keys(ACCEPTED_SECRET_KEYS[role], present)
