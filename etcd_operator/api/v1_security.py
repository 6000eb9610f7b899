"""The TLS and authentication settings of a v1 EtcdCluster."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct
from msgspec.structs import force_setattr

from common.sdk import Label, doc
from common.sdk.resources import ObjectName, PasswordSource, Period, Text, go_duration, keyed
from common.sdk.users import AllowedNamespace


class IssuerReference(Struct, rename="camel", frozen=True, kw_only=True):
    """Reference to a cert-manager issuer."""

    name: Annotated[ObjectName, doc("Name of the issuer.")]
    kind: Annotated[str, doc("Issuer, ClusterIssuer, or the kind of an external issuer. Defaults to Issuer.")] = (
        "Issuer"
    )
    group: Annotated[ObjectName, doc("API group of the issuer. Defaults to cert-manager.io.")] = "cert-manager.io"


class TLS(Struct, rename="camel", frozen=True, kw_only=True):
    """TLS for peer and client traffic. It can be turned on for a running cluster, but not off."""

    mode: Annotated[
        Literal["Own", "Secrets", "CertManager", "Off", "Disabled"] | None,
        doc(
            "Source of the certificates. Own: the operator creates a CA, and issues and renews them. Secrets: you "
            "provide them. CertManager: issuerRef issues them. Disabled or Off: no TLS. If unset, a new cluster uses "
            "Own and an existing cluster keeps its mode."
        ),
    ] = None
    client_authentication: Annotated[bool, doc("Require client certificates. Defaults to true.")] = True
    peer_secret: Annotated[
        ObjectName | None,
        doc("Peer Secret (mode Secrets): tls.crt, tls.key and ca.crt, or peer.crt, peer.key and peer-ca.crt."),
    ] = None
    server_secret: Annotated[
        ObjectName | None,
        doc("Server Secret (mode Secrets): tls.crt, tls.key and ca.crt, or server.crt, server.key and server-ca.crt."),
    ] = None
    client_secret: Annotated[
        ObjectName | None,
        doc(
            "Secret with the operator's client certificate for mode Secrets: tls.crt, tls.key and ca.crt, or "
            "etcd-client.crt, etcd-client.key and etcd-client-ca.crt."
        ),
    ] = None
    issuer_ref: Annotated[IssuerReference | None, doc("The cert-manager issuer for mode CertManager.")] = None
    issuer_secret: Annotated[
        ObjectName | None,
        doc(
            "Secret with the ca.crt and ca.key of your CA, for mode Own. The server certificate then also leads to "
            "that CA. Members never accept a client or a peer because of it."
        ),
    ] = None
    validity: Annotated[Period, doc("Lifetime of issued certificates, such as 365d. Defaults to 2160h (90d).")] = (
        "2160h"
    )
    names: Annotated[list[Text], doc("Extra DNS names and IPs for the server certificate."), Meta(max_length=32)] = []
    plaintext_clients: Annotated[
        Literal["Allow", "Deny"] | None,
        doc(
            "Whether the client port also accepts connections without TLS. Either value turns TLS on for a running "
            "cluster that lacks it. If unset, a cluster with TLS denies them, and one without TLS stays as it is."
        ),
    ] = None

    def __post_init__(self) -> None:
        force_setattr(self, "validity", go_duration(self.validity))
        if self.mode == "Disabled":
            force_setattr(self, "mode", "Off")


class Permission(Struct, rename="camel", frozen=True, kw_only=True):
    """Access to a key or a range of keys."""

    access: Annotated[Literal["Read", "Write", "ReadWrite"], doc("Access type. Defaults to ReadWrite.")] = "ReadWrite"
    key: Annotated[Text, doc("The key, the prefix, or the start of the range.")]
    range_end: Annotated[Text | None, doc("Exclusive end of the range. Cannot be combined with prefix.")] = None
    prefix: Annotated[bool, doc("Match all keys that start with key.")] = False


class EtcdRole(Struct, rename="camel", frozen=True, kw_only=True):
    """An etcd role."""

    name: Annotated[str, doc("Name of the role."), Meta(min_length=1, max_length=63)]
    permissions: Annotated[list[Permission], doc("Permissions that the role grants."), Meta(max_length=64)] = []


class EtcdUser(Struct, rename="camel", frozen=True, kw_only=True):
    """An etcd user. Without a password, it can only log in with a certificate that has its name as common name."""

    name: Annotated[str, doc("Name of the user."), Meta(min_length=1, max_length=63)]
    password_secret: PasswordSource | None = None
    roles: Annotated[list[Label], doc("Names of the roles granted to the user."), Meta(max_length=32)] = []


class EtcdAllowedNamespace(AllowedNamespace, rename="camel", frozen=True, kw_only=True):
    """A namespace whose EtcdUser resources the cluster admits."""

    permissions: Annotated[
        list[Permission], doc("The most that a user from this namespace may ask for."), Meta(max_length=64)
    ]


class Auth(Struct, rename="camel", frozen=True, kw_only=True):
    """etcd authentication. The operator connects as root with its client certificate, or else with a password."""

    enabled: Annotated[bool, doc("Enable authentication, which also creates the root user. Defaults to true.")] = True
    root_password_secret: Annotated[
        PasswordSource | None,
        doc("Secret key with root's password. If unset, one is generated in Secret <name>-root."),
    ] = None
    users: Annotated[list[EtcdUser], doc("Users that the operator manages."), keyed("name"), Meta(max_length=128)] = []
    roles: Annotated[list[EtcdRole], doc("Roles that the operator manages."), keyed("name"), Meta(max_length=128)] = []
    password_login: Annotated[
        bool, doc("Log in with rootPasswordSecret if no certificate makes the operator root. importFrom implies it.")
    ] = False
    allowed_namespaces: Annotated[
        list[EtcdAllowedNamespace],
        doc("Other namespaces that may have EtcdUser resources for this cluster. By default, none may."),
        keyed("name"),
        Meta(max_length=128),
    ] = []
