"""The observed state of users and password Secrets. It never holds a password."""

from __future__ import annotations

from msgspec import Struct

ELASTIC_USER = "elastic"
OPERATOR_USER = "triad-operator"
"""The name of both the operator's user and its role."""
KIBANA_USER = "triad-kibana"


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
    """The version of Kibana's password Secret."""


NO_AUTH = AuthObservation()
