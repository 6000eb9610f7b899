"""The result of `triad migrate`. An application takes part with a module `cli.migrate` that has `find`."""

from __future__ import annotations

from importlib.util import find_spec
from typing import Any

import msgspec

from common.cli.api import Api
from common.cli.applications import applications
from common.cli.errors import CommandError
from common.cli.terminal import Styled, note, write_data


class Migration(msgspec.Struct, rename="camel"):
    """A resource that is equivalent to a running cluster, and where it is not."""

    manifest: dict[str, Any] = {}
    blockers: list[str] = []
    """What the nodes or their clients need, and the manifest lacks."""
    not_carried_over: list[str] = []
    steps: list[str] = []
    """What to do before applying the manifest."""


def find_migration(api: Api, namespace: str, name: str) -> Migration:
    """Ask each application for a cluster of this name that a predecessor runs."""
    for application in (a for a in applications() if a.registered is None and find_spec(f"{a.package}.cli.migrate")):
        migration: Migration | None = application.feature("migrate").find(api, namespace, name)
        if migration is not None:
            return migration
    raise CommandError(
        f"Namespace {namespace} has no StatefulSet of an ECK cluster, or of a release of Elastic's or Bitnami's "
        f"Elasticsearch chart, that is named {name}. For etcd and Prometheus, see docs/migrating.md."
    )


def render(migration: Migration, output: str | None) -> None:
    """Print the manifest, and the lists on standard error. With an output format, print all as one document."""
    write_data(migration.manifest if output is None else msgspec.to_builtins(migration), output or "yaml")
    sections = (
        ("Resolve first:", migration.blockers),
        ("Not carried over:", migration.not_carried_over),
        ("Before you apply it:", migration.steps),
    )
    for title, lines in (section for section in sections if section[1] and output is None):
        note(Styled(title, "bold"))
        for line in lines:
            note(f"  - {line}")
