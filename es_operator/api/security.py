"""The TLS, authentication and network policy settings of a v1 ElasticsearchCluster."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct, field
from msgspec.structs import force_setattr

from common.sdk import doc
from common.sdk.resources import EmbeddedList, ObjectName, PasswordSource, Period, Text, go_duration, keyed
from common.sdk.users import AllowedNamespace
from es_operator.api.user_permissions import ClusterPrivileges, IndexGrants, Permissions, RoleNames, UserName

Names = Annotated[list[Text], Meta(max_length=128)]


class TLS(Struct, rename="camel", frozen=True, kw_only=True):
    """TLS for transport and HTTP traffic, which also enables authentication. Fixed when the cluster is created."""

    mode: Annotated[
        Literal["Own", "Secrets", "Off", "Disabled"] | None,
        doc(
            "Source of the certificates. Own: the operator creates a CA, and issues and renews them. Secrets: you "
            "provide httpSecret and optionally transportSecret. Disabled or Off: no TLS and no authentication. If "
            "unset, a new cluster uses Own if its version supports it, and an existing cluster keeps its mode."
        ),
    ] = None
    http_secret: Annotated[
        ObjectName | None,
        doc(
            "Secret with the HTTP tls.crt, tls.key and ca.crt, for mode Secrets. A publicly trusted certificate needs "
            "no ca.crt. With only ca.crt and ca.key, the operator issues the certificate from that CA."
        ),
    ] = None
    issuer_secret: Annotated[
        ObjectName | None,
        doc(
            "Secret with the CA of the certificate in httpSecret, as ca.crt and ca.key, or that of ECK's HTTP CA. "
            "The operator then issues and renews a certificate with the same names; in a takeover, from the commit on."
        ),
    ] = None
    transport_secret: Annotated[
        ObjectName | None,
        doc("Secret with the transport tls.crt, tls.key and ca.crt, for mode Secrets. Generated if unset."),
    ] = None
    validity: Annotated[
        Period, doc("Lifetime of the certificates that the operator issues, such as 365d. Defaults to 2160h (90d).")
    ] = "2160h"
    names: Annotated[list[Text], doc("Extra DNS names and IPs for the HTTP certificate."), Meta(max_length=32)] = []
    plain_http: Annotated[
        bool, doc("Serve HTTP without TLS, but keep passwords and transport TLS. Not available for OpenSearch.")
    ] = field(default=False, name="plainHTTP")

    def __post_init__(self) -> None:
        force_setattr(self, "validity", go_duration(self.validity))
        if self.mode == "Disabled":
            force_setattr(self, "mode", "Off")


class IndexPrivileges(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Privileges on a set of indices."""

    names: Annotated[Names, doc("Names or patterns of indices, such as logs-*.")]
    privileges: Annotated[Names, doc("Index privileges, such as read, write, create_index, manage or all.")]
    allow_restricted_indices: Annotated[bool, doc("Whether patterns also match restricted system indices.")] = False


class ApplicationPrivileges(Struct, frozen=True, kw_only=True):
    """Privileges in an application such as Kibana."""

    application: Annotated[Text, doc("Name of the application, such as kibana-.kibana.")]
    privileges: Annotated[Names, doc("Privileges that the application defines, such as read.")]
    resources: Annotated[Names, doc("Resources that the privileges apply to, such as space:default or *.")]


class ElasticsearchRole(Struct, rename="camel", frozen=True, kw_only=True):
    """An Elasticsearch role."""

    name: Annotated[UserName, doc("Name of the role.")]
    cluster: Annotated[Names, doc("Cluster privileges, such as monitor.")] = []
    indices: Annotated[list[IndexPrivileges], doc("Index privileges."), Meta(max_length=64)] = []
    applications: Annotated[list[ApplicationPrivileges], doc("Application privileges."), Meta(max_length=64)] = []
    run_as: Annotated[Names, doc("Users that holders of the role may impersonate.")] = []


class ElasticsearchUser(Struct, rename="camel", frozen=True, kw_only=True):
    """An Elasticsearch user."""

    name: Annotated[UserName, doc("Name of the user.")]
    password_secret: PasswordSource
    roles: Annotated[
        list[UserName], doc("Roles from spec.auth.roles, built-in roles, or roles created by API."), Meta(max_length=32)
    ] = []


class NamespacePermissions(AllowedNamespace, rename="camel", frozen=True, kw_only=True):
    """A namespace, and the most that an ElasticsearchUser in it may ask for."""

    cluster: ClusterPrivileges = field(default_factory=list)
    indices: IndexGrants = field(default_factory=list)
    roles: RoleNames = field(default_factory=list)

    @property
    def permissions(self) -> Permissions:
        """What the namespace is allowed."""
        return Permissions(self.cluster, self.indices, self.roles)


class ClientAddress(Struct, rename="camel", frozen=True, kw_only=True):
    """The address in the Secrets of ElasticsearchUser resources, in place of the Service. You route it to the nodes."""

    host: Annotated[ObjectName, doc("A name in the HTTP certificate, such as search.example.com.")]
    port: Annotated[int, doc("Port. Defaults to 9200."), Meta(ge=1, le=65535)] = 9200


class Auth(Struct, rename="camel", frozen=True, kw_only=True):
    """Users and roles. They are stored in the file realm of Elasticsearch, or the security index of OpenSearch."""

    elastic_password_secret: Annotated[
        PasswordSource | None, doc("Secret key with the password of the elastic superuser. Generated if unset.")
    ] = None
    users: Annotated[
        list[ElasticsearchUser], doc("Users that the operator manages."), keyed("name"), Meta(max_length=128)
    ] = []
    roles: Annotated[
        list[ElasticsearchRole], doc("Roles that the operator manages."), keyed("name"), Meta(max_length=128)
    ] = []
    allowed_namespaces: Annotated[
        list[NamespacePermissions],
        doc("Namespaces whose ElasticsearchUser resources are admitted. Defaults to only the cluster's own."),
        keyed("name"),
        Meta(max_length=128),
    ] = []
    client_address: ClientAddress | None = None


class NetworkPolicy(Struct, rename="camel", frozen=True, kw_only=True):
    """Clients allowed in addition to the nodes and the operator. The network plugin must enforce NetworkPolicies."""

    http: Annotated[
        Annotated[EmbeddedList, Meta(max_length=64)] | None,
        doc("NetworkPolicy peers that may connect to port 9200. Defaults to all pods in the namespace."),
    ] = None
    transport: Annotated[
        EmbeddedList,
        doc("NetworkPolicy peers that may connect to port 9300, such as a remote cluster."),
        Meta(max_length=64),
    ] = []
