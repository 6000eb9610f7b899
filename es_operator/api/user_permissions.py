"""The permissions that an ElasticsearchUser asks for, and that a cluster allows a namespace.

All users share the files that these are written to, so the syntax is narrower than that of spec.auth.roles. An invalid
regular expression can keep OpenSearch from loading roles, and it expands `${...}` from attributes and its environment.
"""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.sdk import doc, matching

UserName = Annotated[
    str,
    matching("[A-Za-z0-9_](?:[-A-Za-z0-9_.@ ]*[-A-Za-z0-9_.@])?", "a name such as log_reader"),
    Meta(max_length=128),
]
"""The files of the file realm cannot hold a name with a colon, comma or newline."""
IndexPattern = Annotated[
    str,
    matching(
        r"(?:[a-z0-9.][-a-z0-9._+@]*)?(?:\*[-a-z0-9._+@]+)?\*?",
        "an index name with at most one * before its end, such as logs-* or logs-*-shop*",
    ),
    Meta(min_length=1, max_length=255),
]
"""With more wildcards, the automaton that a node builds for a role can grow exponentially."""
Privilege = Annotated[
    str,
    matching(r"[a-z_]+|(?:cluster|indices):[a-z0-9_/]*\*?", "a privilege such as read or indices:data/read/*"),
    Meta(max_length=128),
]


class IndexGrant(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Privileges on a set of indices."""

    names: Annotated[
        list[IndexPattern],
        doc("Names of indices, or patterns such as logs-*. For a regular expression, use a role of the cluster."),
        Meta(min_length=1, max_length=64),
    ]
    privileges: Annotated[
        list[Privilege],
        doc("Index privileges, such as read, write, create_index, manage or all."),
        Meta(min_length=1, max_length=32),
    ]
    allow_restricted_indices: Annotated[bool, doc("Whether patterns also match restricted system indices.")] = False


ClusterPrivileges = Annotated[list[Privilege], doc("Cluster privileges, such as monitor."), Meta(max_length=32)]
IndexGrants = Annotated[list[IndexGrant], doc("Index privileges."), Meta(max_length=32)]
RoleNames = Annotated[
    list[UserName],
    doc("Roles from the cluster's spec.auth.roles, built-in roles, or roles created by API."),
    Meta(max_length=16),
]


class Permissions(Struct, frozen=True, omit_defaults=True):
    """The fields that a user and an allowed namespace have in common."""

    cluster: list[str] = []
    indices: list[IndexGrant] = []
    roles: list[str] = []
