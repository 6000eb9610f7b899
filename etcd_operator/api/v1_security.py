"""v1: certificates, users and roles."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.resources.fields import GoDuration, Label, ObjectName, PasswordSource, Text, doc, keyed


class IssuerReference(Struct, rename="camel", frozen=True, kw_only=True):
    """An issuer of cert-manager."""

    name: ObjectName
    kind: Literal["Issuer", "ClusterIssuer"] = "Issuer"
    group: Annotated[ObjectName, doc("Group of the issuer.")] = "cert-manager.io"


class TLS(Struct, rename="camel", frozen=True, kw_only=True):
    """Encryption between members and with clients. A cluster keeps what it was made with."""

    mode: Annotated[
        Literal["Own", "Secrets", "CertManager", "Off"] | None,
        doc(
            "Own: certificates from an authority that the operator makes for the cluster and renews. Secrets: the user "
            "makes them. CertManager: the issuer named by issuerRef makes them. Off: none. If not set, a new cluster "
            "is made with Own, and one that is there stays as it is."
        ),
    ] = None
    client_authentication: Annotated[bool, doc("Clients must show a certificate of the cluster's authority.")] = True
    peer_secret: Annotated[
        ObjectName | None,
        doc("For mode Secrets: tls.crt, tls.key and ca.crt, or peer.crt, peer.key and peer-ca.crt, of the members."),
    ] = None
    server_secret: Annotated[
        ObjectName | None,
        doc("For mode Secrets: tls.crt, tls.key and ca.crt, or server.crt, server.key and server-ca.crt, for clients."),
    ] = None
    client_secret: Annotated[
        ObjectName | None,
        doc(
            "For mode Secrets: tls.crt, tls.key and ca.crt, or etcd-client.crt, etcd-client.key and "
            "etcd-client-ca.crt, with which the operator connects."
        ),
    ] = None
    issuer_ref: Annotated[IssuerReference | None, doc("For mode CertManager: who makes the certificates.")] = None
    validity: Annotated[GoDuration, doc("How long a certificate is good, for the modes Own and CertManager.")] = "2160h"
    names: Annotated[list[Text], doc("Further names and addresses that clients connect by."), Meta(max_length=32)] = []


class Permission(Struct, rename="camel", frozen=True, kw_only=True):
    """What a role may do with a range of keys."""

    access: Annotated[Literal["Read", "Write", "ReadWrite"], doc("What is allowed.")] = "ReadWrite"
    key: Annotated[Text, doc("The key, or the first of the range.")]
    range_end: Annotated[Text | None, doc("End of the range, itself left out.")] = None
    prefix: Annotated[bool, doc("All keys that begin with the key.")] = False


class EtcdRole(Struct, rename="camel", frozen=True, kw_only=True):
    """A role and what it may do."""

    name: Annotated[str, Meta(min_length=1, max_length=63)]
    permissions: Annotated[list[Permission], Meta(max_length=64)] = []


class EtcdUser(Struct, rename="camel", frozen=True, kw_only=True):
    """A user. Without a password it can come by certificate only, with the name as its common name."""

    name: Annotated[str, Meta(min_length=1, max_length=63)]
    password_secret: Annotated[PasswordSource | None, doc("Where the password stands.")] = None
    roles: Annotated[list[Label], Meta(max_length=32)] = []


class Auth(Struct, rename="camel", frozen=True, kw_only=True):
    """Who may do what. The operator itself connects as root, by its certificate."""

    enabled: Annotated[bool, doc("Check who is asking. The user root always exists then.")] = True
    root_password_secret: Annotated[
        PasswordSource | None, doc("Password of root; made by the operator in the Secret <name>-root if not set.")
    ] = None
    users: Annotated[list[EtcdUser], keyed("name"), Meta(max_length=128)] = []
    roles: Annotated[list[EtcdRole], keyed("name"), Meta(max_length=128)] = []
