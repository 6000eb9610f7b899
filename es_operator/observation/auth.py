"""The observed state of users and password Secrets. It never holds a password."""

from __future__ import annotations

from msgspec import Struct

ELASTIC_USER = "elastic"
"""Who may do everything, under the name that all know."""
OPERATOR_USER = "triad-operator"
"""The operator's own user, and his role."""
KIBANA_USER = "triad-kibana"
"""The user of a Kibana that the operator runs beside the cluster."""


class AuthObservation(Struct, frozen=True, kw_only=True):
    """The Secrets with passwords, and how far the nodes' files follow them."""

    missing_passwords: tuple[str, ...] = ()
    """Users whose passwords the operator makes, and who have none."""
    problems: tuple[str, ...] = ()
    """What a person must mend about the passwords of others."""
    desired_digest: str = ""
    """Stands for all users, roles and states of passwords as they are wanted."""
    current_digest: str = ""
    """The same as the Secret with the files says; empty where there is none."""
    kibana: str = ""
    """State of the Secret with Kibana's password."""


NO_AUTH = AuthObservation()
