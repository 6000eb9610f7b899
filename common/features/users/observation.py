"""The observed state of a cluster's accounts and of one user resource. It never holds a password or a key."""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct

from common.control.key import Key
from common.control.plan import Reason
from common.control.prediction import InertCall
from common.features.users.api import ALLOWED_NAMESPACES_FIELD, UserSpec
from common.features.users.identity import is_generated, username_prefix
from common.kube.objects import ObjectMeta
from common.resources.kind import CustomResource
from common.text import format_names


class Account[UserSpecT: UserSpec](Struct, frozen=True, kw_only=True):
    """An admitted user resource, as its cluster needs it."""

    key: Key
    username: str
    spec: UserSpecT
    secret: str
    """The name of its Secret, in the namespace of `key`."""
    password_version: str = ""
    """Changes with the password. Empty if there is none, or none can be read."""


class Accounts[UserSpecT: UserSpec](Struct, frozen=True, kw_only=True):
    """The accounts that a cluster should have."""

    admitted: tuple[Account[UserSpecT], ...] = ()
    """Oldest first."""
    unreadable: tuple[str, ...] = ()
    """The namespaces that may have users of the cluster, but whose resources are not known."""

    def is_unknown(self, name: str) -> bool:
        """Whether an existing account may belong to a resource that cannot be read, and so must stay as it is."""
        return is_generated(name) and name.startswith(tuple(map(username_prefix, self.unreadable)))

    def warning(self, existing: Iterable[str]) -> Reason | None:
        """Report the existing accounts that would keep their access if their resources were deleted."""
        unknown = sorted(filter(self.is_unknown, existing))
        if not unknown:
            return None
        return Reason(
            "UsersUnreadable",
            f"The user resources in namespace {format_names(self.unreadable)} cannot be read, so the access of "
            f"{format_names(unknown)} stays as it is. Let the operator watch them, or remove the namespace from "
            f"{ALLOWED_NAMESPACES_FIELD} to revoke it",
        )


class WriteBinding(InertCall, frozen=True):
    """Write a user's Secret, and generate the credentials that it lacks."""

    secret: str


class UserObservation(Struct, frozen=True, kw_only=True):
    """One user resource."""

    key: Key
    resource: CustomResource
    now: float
    secret_name: str
    secret: ObjectMeta | None = None
    """The user's Secret, if it exists and belongs to this resource."""
    certificate_validity: tuple[float, float] | None = None
    """When the certificate in the Secret became valid and when it expires, as Unix timestamps."""
    lost_certificate: bool = False
    """Whether the certificate's Secret was deleted, and the status has yet to record the identity that replaces it."""
    cluster_found: bool = True
    waiting_users: int = 0
    """How many users of the same cluster cannot log in yet."""
    awaits_resume: bool = False
    """Whether the Secret is up to date, and the login was not checked because the cluster is hibernated."""
    rejection: Reason | None = None
    warning: Reason | None = None
    outdated: str = ""
    """Why the Secret must be written, or an empty string."""
    problem: Reason | None = None
    """Why the user cannot log in yet."""
