"""An operator and its kinds, as the command sees them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from importlib import import_module
from typing import TYPE_CHECKING, Any, cast

from common.cli.errors import CommandError
from common.cli.features.values import value

if TYPE_CHECKING:
    from common.control.operator import Operator
    from common.kube.resource import Resource

RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
"""The pod annotation that `kubectl rollout restart` sets."""
IN_POD_TEMPLATE = ("podTemplate", "metadata", "annotations", RESTARTED_AT)


@dataclass(frozen=True)
class ClusterKind:
    """A kind whose resources run pods."""

    resource: Resource
    names: tuple[str, ...]
    """What a user may write before `/NAME`, besides the kind and its plural. The first is used in output."""
    restart_field: tuple[str, ...] = ()
    """The path in the spec of a time that changes all pod templates, and that a later apply leaves in place."""
    pausable: bool = True

    @property
    def key(self) -> str:
        """Kind and group, as in the label that owned objects carry."""
        return f"{self.resource.kind}.{self.resource.group}"


@dataclass(frozen=True)
class Application:
    """One operator, as the command sees it."""

    title: str
    package: str
    operator_name: str
    """The value of the managed-by label of its objects."""
    clusters: tuple[ClusterKind, ...]
    snapshot: Resource
    restore: Resource
    has_backups: bool = True
    """False if the two kinds above are not served."""
    registered: Mapping[str, Any] | None = field(default=None, compare=False)
    """For an application without a `cli` package: its `operator`, and what stands in for each module."""
    cluster_field: str = "clusterName"
    """The field of the snapshot, restore and rehearsal resources that names the cluster."""
    snapshots_have_schedules: bool = False
    """Whether the schedules are snapshot resources, and not part of a cluster's spec."""
    refresh_only_adds: bool = False
    """Whether a clone keeps its own data in a refresh."""
    user: ClusterKind | None = None
    """The kind of its user resources, whose `POLICY` is in the module `users`."""
    rehearsal: ClusterKind | None = None
    cluster_class: ClusterKind | None = None
    configurations: tuple[ClusterKind, ...] = ()
    """The kinds that configure the cluster that they name, and report the result in their conditions."""
    diagnosed: tuple[ClusterKind, ...] = ()
    """The kinds whose effect `triad why` follows link by link, with the module `why`."""
    position: int = 100
    """Applications are listed in ascending order of this. If two have the same kind, the first keeps it."""

    @property
    def auxiliary(self) -> tuple[ClusterKind, ...]:
        """The kinds that manage something inside a cluster: users and configuration objects."""
        return self.configurations if self.user is None else (self.user, *self.configurations)

    def cluster_of(self, run: Mapping[str, Any]) -> str:
        """Return the name of the cluster that a resource is about. A restore of keys has it in `spec.keys`."""
        spec = value(run, dict, "spec")
        return value(spec, str, self.cluster_field) or value(spec, str, "keys", self.cluster_field)

    def feature(self, name: str) -> Any:
        """Import the module of its `cli` package that a command needs, such as `connect`. Raises CommandError."""
        if self.registered is None:
            return import_module(f"{self.package}.cli.{name}")
        if name not in self.registered:
            raise CommandError(f"triad {name} does not support {self.title}.")
        return self.registered[name]

    def operator(self) -> Operator:
        """Import the whole operator."""
        if self.registered is not None:
            return cast("Operator", self.registered["operator"])
        operator: Operator = import_module(f"{self.package}.operator").OPERATOR
        return operator
