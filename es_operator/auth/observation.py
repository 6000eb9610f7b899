"""The observed state of users and password Secrets. It never holds a password."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.sdk.forecast import InertCall
from es_operator.users.observation import UserResources

ELASTIC_USER = "elastic"
OPERATOR_USER = "triad-operator"
"""The name of both the operator's user and its role."""
KIBANA_USER = "triad-kibana"
DASHBOARDS_USER = "kibanaserver"
"""OpenSearch's security plugin exempts only the user of this name from its tenants."""
EXPORTER_USER = "triad-exporter"
"""The name of both the exporter's user and its role."""
SECURITY_INDEX = ".opendistro_security"
"""The index in which OpenSearch keeps its users and roles."""


class LoadUsers(InertCall, frozen=True):
    """Merge the users and roles in this Secret into OpenSearch's security index, and have the nodes load them."""

    secret: str


class LoadedUsers(Struct, frozen=True, kw_only=True):
    """The record, in the security index, of the last completed LoadUsers."""

    digest: str = ""
    """The digest of the users Secret."""
    versions: Mapping[str, int] = {}
    """The version of each document afterwards."""
    nodes: tuple[str, ...] = ()
    """The IDs of the nodes that loaded them."""


class SecurityIndex(Struct, frozen=True, kw_only=True):
    """The state of OpenSearch's security index."""

    readable: bool = True
    """False if it exists but has no started copy."""
    versions: Mapping[str, int] = {}
    """The version of each required document that exists."""
    loaded: LoadedUsers | None = None


class AuthObservation(Struct, frozen=True, kw_only=True):
    """The state of the password Secrets, and whether the realm files match them."""

    missing_passwords: tuple[str, ...] = ()
    """Users whose passwords the operator has yet to generate."""
    problems: tuple[str, ...] = ()
    """Problems with user-provided passwords that require manual action."""
    desired_digest: str = ""
    """A digest of the desired users, roles and password Secret versions."""
    current_digest: str = ""
    """The digest that the realm Secret was written with; empty if that does not exist."""
    kibana: str = ""
    """The version of Kibana's password Secret. Likewise for `exporter`."""
    exporter: str = ""
    index: SecurityIndex | None = None
    """None unless the cluster runs OpenSearch with TLS and has a master."""
    resources: UserResources = UserResources()

    @property
    def files_digest(self) -> str:
        """The digest of everything in the realm files, including the accounts of user resources."""
        return self.current_digest + self.resources.digest

    @property
    def is_in_security_index(self) -> bool:
        """Whether OpenSearch is known to have loaded the users Secret as it is."""
        loaded = None if self.index is None else self.index.loaded
        return loaded is not None and loaded.digest == self.files_digest


NO_AUTH = AuthObservation()
