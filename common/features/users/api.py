"""The fields that the user kinds of all applications share."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.control.spec.accepted_spec import LastAcceptedSpec
from common.keys import user_keys
from common.kube.resource import Resource
from common.resources.fields import Conditions, Label, ObjectName, ObservedGeneration, doc
from common.resources.kind import AGE_COLUMN, Column, Kind, Readiness, ValidationRule
from common.workload.common_metadata import CommonMetadata

ROTATE_CREDENTIALS = user_keys.ROTATE_CREDENTIALS
"""Annotation on a user resource. Each new value replaces its credentials, and revokes the previous ones."""
SYNCED = "Synced"
ALLOWED_NAMESPACES_FIELD = "spec.auth.allowedNamespaces"


class UserSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The base of a user's spec. An application adds the permissions."""

    cluster_name: Annotated[Label, doc("Name of the cluster. Immutable.")]
    cluster_namespace: Annotated[
        Label | None,
        doc(
            f"Namespace of the cluster, if it is another one. The cluster's {ALLOWED_NAMESPACES_FIELD} must then list "
            "the user's namespace. Immutable."
        ),
    ] = None
    secret_name: Annotated[
        ObjectName | None,
        doc("Name of the Secret to create. Defaults to <name>-etcd or <name>-elasticsearch. Immutable."),
    ] = None
    common_metadata: Annotated[
        CommonMetadata | None,
        doc("Labels and annotations of the Secret, in addition to those of a cluster in the same namespace."),
    ] = None


class AllowedNamespace(Struct, rename="camel", frozen=True, kw_only=True):
    """The base of an entry that admits the users of one namespace. An application adds the permissions."""

    name: Annotated[Label, doc("Name of the namespace.")]


class BindingReference(Struct, frozen=True):
    """The Secret with the endpoints and credentials, as the Service Binding specification refers to it."""

    name: Annotated[str, doc("Name of the Secret in the user's namespace.")] = ""


class UserStatus(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Observed state of a user."""

    binding: BindingReference | None = None
    username: Annotated[str, doc("Name of the user in the database.")] = ""
    identity: Annotated[str, doc("The value that the username is derived from. It outlasts a deleted Secret.")] = ""
    rotation: Annotated[str, doc(f"The last value of the annotation {ROTATE_CREDENTIALS} that has taken effect.")] = ""
    certificates_expire: Annotated[str, doc("Expiry time of the client certificate (RFC 3339).")] = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0
    last_accepted_spec: LastAcceptedSpec = ""


def user_kind[UserSpecT: UserSpec](
    resource: Resource,
    spec: type[UserSpecT],
    description: str,
    *,
    short_names: tuple[str, ...] = (),
    immutable: tuple[str, ...] = (),
    stalled: frozenset[str] = frozenset(),
    revision: int = 1,
) -> Kind[UserSpecT]:
    """Declare a user kind. `immutable` names more fields of the spec, and `stalled` the reasons for manual action."""
    return Kind(
        resource=resource,
        spec=spec,
        status=UserStatus,
        singular=resource.kind.lower(),
        short_names=short_names,
        categories=("triad",),
        columns=(
            Column("Cluster", ".spec.clusterName"),
            Column("Secret", ".status.binding.name"),
            Column("Status", '.status.conditions[?(@.type=="Ready")].reason'),
            Column("Username", ".status.username", priority=1),
            AGE_COLUMN,
        ),
        spec_rules=tuple(map(_immutable, ("clusterName", "clusterNamespace", "secretName", *immutable))),
        family="user",
        doc=description,
        revision=revision,
        accepted_spec="status",
        readiness=Readiness(stalled=stalled | {"SecretTaken"}, conditions=(SYNCED,), follows=SYNCED),
        auxiliary=True,
        optional=True,
    )


def _immutable(field: str) -> ValidationRule:
    return ValidationRule(
        f"has(self.{field}) == has(oldSelf.{field}) && (!has(self.{field}) || self.{field} == oldSelf.{field})",
        f"{field} cannot be changed. Create another user instead.",
    )
