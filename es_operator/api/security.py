"""v1: certificates, users and roles, and who may connect at all."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.resources.fields import EmbeddedList, GoDuration, ObjectName, PasswordSource, Text, doc, keyed, matching

UserName = Annotated[str, matching("[A-Za-z0-9_](?:[-A-Za-z0-9_.@ ]*[-A-Za-z0-9_.@])?"), Meta(max_length=128)]
"""What Elasticsearch's file of users can hold: no colon, comma or line end."""
Names = Annotated[list[Text], Meta(max_length=128)]


class TLS(Struct, rename="camel", frozen=True, kw_only=True):
    """Encryption between nodes and with clients; users and passwords come with it."""

    mode: Annotated[
        Literal["Own", "Secrets", "Off"] | None,
        doc(
            "Own: certificates from an authority that the operator makes for the cluster and renews. Secrets: the user "
            "makes those that httpSecret and transportSecret name. Off: plain text, and no passwords. If not set, a "
            "new cluster is made with Own where its version can, and one that is there stays as it is."
        ),
    ] = None
    http_secret: Annotated[
        ObjectName | None, doc("For mode Secrets: tls.crt, tls.key and ca.crt that nodes show to clients.")
    ] = None
    transport_secret: Annotated[
        ObjectName | None,
        doc("For mode Secrets: tls.crt, tls.key and ca.crt between nodes. If not set, the operator makes them."),
    ] = None
    validity: Annotated[GoDuration, doc("How long a certificate is good that the operator makes.")] = "2160h"
    names: Annotated[list[Text], doc("Further names and addresses that clients connect by."), Meta(max_length=32)] = []


class IndexPrivileges(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """What a role may do with some indices."""

    names: Annotated[Names, doc("Names or patterns of indices, such as logs-*.")]
    privileges: Annotated[Names, doc("Such as read, write, create_index, manage, all.")]
    allow_restricted_indices: Annotated[bool, doc("Whether patterns also match Elasticsearch's own indices.")] = False


class ApplicationPrivileges(Struct, frozen=True, kw_only=True):
    """What a role may do in an application such as Kibana."""

    application: Annotated[Text, doc("Such as kibana-.kibana.")]
    privileges: Names
    resources: Names


class ElasticsearchRole(Struct, rename="camel", frozen=True, kw_only=True):
    """A role and what it may do, in Elasticsearch's own words."""

    name: UserName
    cluster: Annotated[Names, doc("Privileges on the cluster, such as monitor.")] = []
    indices: Annotated[list[IndexPrivileges], Meta(max_length=64)] = []
    applications: Annotated[list[ApplicationPrivileges], Meta(max_length=64)] = []
    run_as: Annotated[Names, doc("Users in whose name it may ask.")] = []


class ElasticsearchUser(Struct, rename="camel", frozen=True, kw_only=True):
    """A user."""

    name: UserName
    password_secret: Annotated[PasswordSource, doc("Where the password stands.")]
    roles: Annotated[
        list[UserName],
        doc("Roles of this resource, built-in ones, or such as were made by the API."),
        Meta(max_length=32),
    ] = []


class Auth(Struct, rename="camel", frozen=True, kw_only=True):
    """Who may do what. They stand in files of the nodes, so they are there whatever becomes of the data."""

    elastic_password_secret: Annotated[
        PasswordSource | None,
        doc("Password of the user elastic, who may do everything; made by the operator if not set."),
    ] = None
    users: Annotated[list[ElasticsearchUser], keyed("name"), Meta(max_length=128)] = []
    roles: Annotated[list[ElasticsearchRole], keyed("name"), Meta(max_length=128)] = []


class NetworkPolicy(Struct, rename="camel", frozen=True, kw_only=True):
    """Who may open connections to the nodes, beside each other and the operator. Needs a network that enforces it."""

    http: Annotated[
        Annotated[EmbeddedList, Meta(max_length=64)] | None,
        doc("Who may talk to port 9200, as peers of a NetworkPolicy. If not set, all pods of the namespace."),
    ] = None
    transport: Annotated[
        EmbeddedList, doc("Who may talk to port 9300, such as nodes of another cluster."), Meta(max_length=64)
    ] = []
