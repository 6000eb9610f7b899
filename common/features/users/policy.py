"""Decides which user resources a cluster admits. The reconcilers of both ask this, so they cannot disagree."""

from __future__ import annotations

from collections.abc import Callable, Container, Sequence
from dataclasses import dataclass

from common.control.plan import Reason
from common.control.spec import accepted_spec
from common.features.users.api import ALLOWED_NAMESPACES_FIELD, AllowedNamespace, UserSpec
from common.resources.kind import MAX_LABEL_LENGTH, CustomResource, Kind

NAMESPACE_NOT_ALLOWED = "NamespaceNotAllowed"
MAX_USERS = 200
MAX_USERS_PER_NAMESPACE = 50
"""For one cluster. It keeps one namespace from using up the room that all of them share."""


@dataclass(frozen=True, eq=False, kw_only=True)
class UserPolicy[UserSpecT: UserSpec, AllowedT: AllowedNamespace]:
    """What an application knows about the permissions of its users. All functions are pure."""

    application: str
    """Such as `etcd`: the suffix of a Secret's default name, and its Service Binding type."""
    kind: Kind[UserSpecT]
    cluster_kinds: tuple[Kind, ...]
    allowed_namespaces: Callable[[CustomResource], Sequence[AllowedT]]
    """Returns the entries of a cluster."""
    validate: Callable[[UserSpecT, CustomResource | None], Reason | None]
    """Returns why a spec is invalid, or impossible in this cluster. The cluster is None if it is not known."""
    excess: Callable[[UserSpecT, AllowedT], str]
    """Returns the path of the first field that asks for more than the entry allows, or an empty string."""
    has_password: Callable[[UserSpecT], bool] = lambda spec: True
    """Otherwise the user's certificate alone identifies it. The answer must not change with an edit."""

    def secret_name(self, user: CustomResource[UserSpecT]) -> str:
        """Return the name of a user's Secret."""
        return user.spec.secret_name or f"{user.metadata.name}-{self.application}"

    def rejection(
        self, user: CustomResource[UserSpecT], cluster: CustomResource | None, surplus: Container[str] = ()
    ) -> Reason | None:
        """Return why a spec is not admitted. `surplus` is the result of that method."""
        if len(user.metadata.name) > MAX_LABEL_LENGTH:
            message = f"metadata.name has more than {MAX_LABEL_LENGTH} characters. Recreate it with a shorter name."
            return Reason("NameTooLong", message, "metadata.name")
        if cluster is None:
            return self.validate(user.spec, None)
        namespace = user.metadata.namespace
        described = f"{cluster.kind.resource.kind} {cluster.metadata.namespace}/{cluster.metadata.name}"
        allowed = next((entry for entry in self.allowed_namespaces(cluster) if entry.name == namespace), None)
        if allowed is None and namespace != cluster.metadata.namespace:
            message = (
                f"{described} does not allow users from namespace {namespace}. Ask its owner to add the namespace to "
                f"{ALLOWED_NAMESPACES_FIELD}."
            )
            return Reason(NAMESPACE_NOT_ALLOWED, message, "spec.clusterNamespace")
        if (invalid := self.validate(user.spec, cluster)) is not None:
            return invalid
        if allowed is not None and (field := self.excess(user.spec, allowed)):
            message = (
                f"{field} asks for more than {described} allows for namespace {namespace}. Narrow it, or ask the "
                f"cluster's owner to extend {ALLOWED_NAMESPACES_FIELD}."
            )
            return Reason("PermissionsNotAllowed", message, field)
        if user.metadata.uid in surplus:
            message = (
                f"{described} takes at most {MAX_USERS} users, and {MAX_USERS_PER_NAMESPACE} from one namespace. "
                "Delete one that is no longer needed."
            )
            return Reason("TooManyUsers", message)
        return None

    def admitted(
        self, submitted: CustomResource[UserSpecT], cluster: CustomResource, surplus: Container[str] = ()
    ) -> CustomResource[UserSpecT] | None:
        """Return the user with the spec in effect. A rejected edit leaves the previous one, if it is still allowed."""
        if submitted.metadata.deletion_timestamp is not None:
            return None
        return next((user for user in _readings(submitted) if not self.rejection(user, cluster, surplus)), None)

    def namespaces(self, cluster: CustomResource) -> list[str]:
        """Return the namespaces that may have users of a cluster."""
        return sorted({cluster.metadata.namespace, *(entry.name for entry in self.allowed_namespaces(cluster))})

    def surplus(self, users: Sequence[CustomResource], cluster: CustomResource) -> set[str]:
        """Return the UIDs of the users past the limits, given all of them by age. Those with a Secret come first."""
        counts = dict.fromkeys(self.namespaces(cluster), 0)
        found = set()
        for user in sorted(users, key=lambda user: "binding" not in user.status):
            namespace = user.metadata.namespace
            if namespace not in counts:
                continue
            if counts[namespace] < MAX_USERS_PER_NAMESPACE and sum(counts.values()) < MAX_USERS:
                counts[namespace] += 1
            else:
                found.add(user.metadata.uid)
        return found


def cluster_of(user: CustomResource[UserSpec]) -> tuple[str, str] | None:
    """Return the namespace and name of a user's cluster, or None if it never had a valid spec."""
    for reading in _readings(user):
        return reading.spec.cluster_namespace or user.metadata.namespace, reading.spec.cluster_name
    return None


def _readings[UserSpecT: UserSpec](submitted: CustomResource[UserSpecT]) -> list[CustomResource[UserSpecT]]:
    candidates = (submitted, accepted_spec.accepted_fallback(submitted))
    return [user for user in candidates if user is not None and user.spec is not None]
