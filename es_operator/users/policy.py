"""Decides whether an ElasticsearchUser is valid, and whether it stays within what its namespace is allowed."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from fnmatch import fnmatchcase

import msgspec

from common.sdk import CustomResource, Reason
from common.sdk.users import UserPolicy
from es_operator.api import enterprises_v1, v1, v1_user
from es_operator.api.privileges import CLUSTER_PRIVILEGES, INDEX_PRIVILEGES
from es_operator.api.security import NamespacePermissions
from es_operator.api.security_plugin import ACTION_GROUPS, CLUSTER_EQUIVALENTS, INDEX_EQUIVALENTS
from es_operator.api.user_permissions import IndexGrant, Permissions
from es_operator.api.v1_user import ElasticsearchUserSpec
from es_operator.workload.names import APPLICATION

MAX_PERMISSIONS_BYTES = 2048
_USE_A_ROLE = "or ask the cluster's owner for a role and list it in spec.roles"


def first_excess(requested: Permissions, allowed: Permissions) -> str:
    """Return the path of the first field that is not certain to be within `allowed`, or an empty string.

    What a role or privilege includes differs between versions, so they are compared by name.
    """
    for position, role in enumerate(requested.roles):
        if role not in allowed.roles:
            return f"spec.roles[{position}]"
    for position, privilege in enumerate(requested.cluster):
        if not _includes(allowed.cluster, privilege, CLUSTER_PRIVILEGES):
            return f"spec.cluster[{position}]"
    for position, grant in enumerate(requested.indices):
        if field := _index_excess(grant, allowed.indices):
            return f"spec.indices[{position}].{field}"
    return ""


def _index_excess(grant: IndexGrant, allowed: Sequence[IndexGrant]) -> str:
    for name_position, name in enumerate(grant.names):
        # Only a wildcard matches the character *, so a pattern that matches another one matches all of its indices.
        covering = [entry for entry in allowed if any(fnmatchcase(name, pattern) for pattern in entry.names)]
        if not covering:
            return f"names[{name_position}]"
        covering = [entry for entry in covering if entry.allow_restricted_indices or not grant.allow_restricted_indices]
        if not covering:
            return "allowRestrictedIndices"
        granted = {privilege for entry in covering for privilege in entry.privileges}
        for position, privilege in enumerate(grant.privileges):
            if not _includes(granted, privilege, INDEX_PRIVILEGES):
                return f"privileges[{position}]"
    return ""


def _includes(granted: Collection[str], privilege: str, built_in: Collection[str]) -> bool:
    """`all` does not include every action group of OpenSearch, such as `unlimited`."""
    return privilege in granted or ("all" in granted and privilege in built_in)


def validate(spec: ElasticsearchUserSpec, cluster: CustomResource | None) -> Reason | None:
    """Return why the cluster cannot honor a spec. Without a cluster, it must suit one of the distributions."""
    size = len(msgspec.json.encode(spec.permissions))
    if size > MAX_PERMISSIONS_BYTES:
        message = f"spec: the permissions take {size} bytes, and the limit is {MAX_PERMISSIONS_BYTES}"
        return Reason("InvalidSpec", f"{message}. Use fewer index patterns, {_USE_A_ROLE}.", "spec")
    in_elasticsearch = next(_elasticsearch_problems(spec), None)
    in_opensearch = next(_opensearch_problems(spec), None)
    if cluster is None:
        return None if in_opensearch is None else in_elasticsearch
    return in_opensearch if cluster.hub.distribution == "opensearch" else in_elasticsearch


def _elasticsearch_problems(spec: ElasticsearchUserSpec) -> Iterator[Reason]:
    yield from _unknown("spec.cluster", spec.cluster, CLUSTER_PRIVILEGES, ("cluster:",))
    for position, grant in enumerate(spec.indices):
        yield from _unknown(f"spec.indices[{position}].privileges", grant.privileges, INDEX_PRIVILEGES, ("indices:",))


def _opensearch_problems(spec: ElasticsearchUserSpec) -> Iterator[Reason]:
    yield from _unknown("spec.cluster", spec.cluster, {*ACTION_GROUPS, *CLUSTER_EQUIVALENTS}, ("cluster:", "indices:"))
    for position, grant in enumerate(spec.indices):
        path = f"spec.indices[{position}]"
        yield from _unknown(f"{path}.privileges", grant.privileges, {*ACTION_GROUPS, *INDEX_EQUIVALENTS}, ("indices:",))
        if grant.allow_restricted_indices:
            field = f"{path}.allowRestrictedIndices"
            yield Reason("AuthNotPossible", f"{field}: OpenSearch does not support this field. Remove it.", field)


def _unknown(
    path: str, privileges: Sequence[str], known: Collection[str], action_prefixes: tuple[str, ...]
) -> Iterator[Reason]:
    for position, privilege in enumerate(privileges):
        if privilege not in known and not privilege.startswith(action_prefixes):
            field = f"{path}[{position}]"
            message = f"{field}: {privilege} is not a known privilege of this kind. Correct it, {_USE_A_ROLE}."
            yield Reason("PrivilegeUnknown", message, field)


def _allowed_namespaces(cluster: CustomResource) -> Sequence[NamespacePermissions]:
    hub: v1.ElasticsearchClusterSpec = cluster.hub
    return hub.auth.allowed_namespaces if hub.auth is not None else ()


POLICY: UserPolicy[ElasticsearchUserSpec, NamespacePermissions] = UserPolicy(
    application=APPLICATION,
    kind=v1_user.KIND,
    cluster_kinds=(v1.KIND, enterprises_v1.KIND),
    allowed_namespaces=_allowed_namespaces,
    validate=validate,
    excess=lambda spec, allowed: first_excess(spec.permissions, allowed.permissions),
)
