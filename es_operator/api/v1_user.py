"""The `data.triad.dev/v1` ElasticsearchUser."""

from __future__ import annotations

from msgspec import field

from common.sdk import Resource
from common.sdk.users import UserSpec, user_kind
from es_operator.api.user_permissions import ClusterPrivileges, IndexGrants, Permissions, RoleNames


class ElasticsearchUserSpec(UserSpec, rename="camel", frozen=True, kw_only=True):
    """The cluster that an application connects to, and what it may do there."""

    cluster: ClusterPrivileges = field(default_factory=list)
    indices: IndexGrants = field(default_factory=list)
    roles: RoleNames = field(default_factory=list)

    @property
    def permissions(self) -> Permissions:
        """What the user asks for."""
        return Permissions(self.cluster, self.indices, self.roles)


KIND = user_kind(
    Resource("data.triad.dev", "v1", "ElasticsearchUser", "elasticsearchusers"),
    ElasticsearchUserSpec,
    "A user of an Elasticsearch or OpenSearch cluster, with a Secret that has all it needs to connect.",
    short_names=("esuser",),
    stalled=frozenset({"AuthNotPossible", "PrivilegeUnknown", "RealmFull", "ServiceNotInCertificate"}),
)
