"""The applications that the command knows: triad's own, and those that installed packages register."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from importlib import import_module
from typing import TYPE_CHECKING, Any, cast

from common.cli.errors import CommandError
from common.cli.terminal import Styled, note

if TYPE_CHECKING:
    from common.control.operator import Operator
    from common.kube.resource import Resource

PACKAGES = ("etcd_operator", "es_operator", "prom_operator")
"""Imported by name and on demand, because the core does not depend on them and a whole operator is slow to import."""
ENTRY_POINT_GROUP = "triad.applications"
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
    """For an entry point: its `operator`, and what stands in for each module of a `cli` package."""
    cluster_field: str = "clusterName"
    """The field of the snapshot, restore and rehearsal resources that names the cluster."""
    user: ClusterKind | None = None
    """The kind of its user resources, whose `POLICY` is in the module `users`."""
    rehearsal: ClusterKind | None = None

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


@cache
def applications() -> tuple[Application, ...]:
    """Return all applications. A registered one that cannot be loaded is reported, and disables no other."""
    from importlib.metadata import entry_points

    found: list[Application] = [import_module(f"{package}.cli").APPLICATION for package in PACKAGES]
    for entry in sorted(entry_points(group=ENTRY_POINT_GROUP), key=lambda entry: entry.name):
        try:
            added = import_module("common.cli.registered.application").adapt(entry.name, entry.module, entry.load())
            if taken := {k.key for k in added.clusters} & {k.key for other in found for k in other.clusters}:
                raise ValueError(f"another application already has the kind {min(taken)}")
            found.append(added)
        except Exception as error:
            problem = f"Skipping application {entry.name} ({entry.value}): {type(error).__name__}: {error}"
            note(Styled("warning: ", "bold yellow"), f"{problem}. Upgrade or uninstall its package.")
    return tuple(found)
