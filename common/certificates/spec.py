"""Desired certificates, key pairs, and the pure rules for names and validity periods."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from ipaddress import ip_address

import msgspec
from msgspec import Struct

MAX_COMMON_NAME_LENGTH = 64
"""Characters (RFC 5280, ub-common-name)."""


class KeyPair(Struct, frozen=True):
    """A certificate and its key (PEM). Its representation shows neither."""

    certificate: bytes
    key: bytes

    def __repr__(self) -> str:
        return "Pair(…)"


class Subject(Struct, frozen=True, kw_only=True):
    """Whom a certificate is for."""

    common_name: str
    names: tuple[str, ...] = ()
    """Names and addresses that it is reached by; a name may begin with `*.`."""
    server: bool = False
    client: bool = False

    @property
    def digest(self) -> str:
        """Tells one subject from another, so that a certificate can be compared with what is wanted without its key."""
        return hashlib.sha256(msgspec.json.encode(self)).hexdigest()[:16]


def renewal_time(not_before: float, not_after: float) -> float:
    """When to renew, in seconds since the epoch: after two thirds of its life.

    So that a third of it is left to notice that renewing fails. cert-manager and the kubelet do so at the same share.
    """
    return not_before + (not_after - not_before) * 2 / 3


class DesiredCertificates(Struct, frozen=True, kw_only=True):
    """The certificates that the operator makes for one cluster."""

    authority: str
    """Secret of the cluster's own authority."""
    common_name: str
    """Of the authority, for people who look at a certificate. Two of one name are told apart by their keys' IDs."""
    secrets: Mapping[str, str]
    """Secret of each certificate, by what it is for."""
    subjects: Mapping[str, Subject]
    """Whom each is for."""
    life: float
    """Seconds for which a certificate is good."""


BACKDATE_SECONDS = 300.0  # seconds; clocks differ, and a certificate from the future is refused


def is_ip_address(name: str) -> bool:
    """An IP address, which a certificate holds in another form than a name."""
    try:
        ip_address(name)
    except ValueError:
        return False
    return True


def matches_hostname(name: str, certified: tuple[str, ...]) -> bool:
    """A certificate for these names is good for the name: RFC 6125, as Go and BoringSSL check it."""
    rest = name.partition(".")[2]
    return name in certified or (bool(rest) and f"*.{rest}" in certified)
