"""The registry of applications. triad's own and those of other packages are entry points in the same group."""

from __future__ import annotations

import tomllib
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from common.cli.errors import CommandError
from common.cli.features.application import Application
from common.cli.terminal import Styled, note

if TYPE_CHECKING:
    from importlib.metadata import EntryPoint

ENTRY_POINT_GROUP = "triad.applications"
_PROJECT_FILE = Path(__file__).parents[2] / "pyproject.toml"


class Typed(Protocol):
    """A manifest or a preview of one, or a kind."""

    @property
    def api_version(self) -> str:
        """Such as `data.triad.dev/v1`."""

    @property
    def kind(self) -> str:
        """Such as `EtcdCluster`."""


@cache
def applications() -> tuple[Application, ...]:
    """Return all applications. One that cannot be loaded is reported, and disables no other. Raises CommandError."""
    loaded: list[tuple[EntryPoint, Application]] = []
    for entry in _entry_points():
        try:
            loaded.append((entry, _load(entry)))
        except Exception as error:
            _warn_skipped(entry, f"{type(error).__name__}: {error}")

    found: list[Application] = []
    known_kinds: set[str] = set()
    for entry, application in sorted(loaded, key=lambda pair: pair[1].position):
        kinds = {kind.key for kind in application.clusters}
        if taken := kinds & known_kinds:
            _warn_skipped(entry, f"another application already has the kind {min(taken)}")
        else:
            found.append(application)
            known_kinds |= kinds
    if not found:
        raise CommandError(f"No application is registered under {ENTRY_POINT_GROUP}. Reinstall triad.")
    return tuple(found)


def applications_for(subjects: Iterable[Typed]) -> tuple[Application, ...]:
    """Return the applications that these objects may concern, so that the other operators need not be imported.

    Any application may read an object that none declares as its own, such as a Secret.
    """
    types = {(subject.api_version, subject.kind) for subject in subjects}
    declared = [(application, _declared_types(application)) for application in applications()]
    if types.difference(*(own for _, own in declared)):
        return applications()
    return tuple(application for application, own in declared if own & types or application.registered is not None)


def _declared_types(application: Application) -> set[tuple[str, str]]:
    kinds = (*application.clusters, *application.auxiliary, application.rehearsal, application.cluster_class)
    resources = [kind.resource for kind in kinds if kind is not None]
    if application.has_backups:
        resources += (application.snapshot, application.restore)
    return {(resource.api_version, resource.kind) for resource in resources}


def _entry_points() -> list[EntryPoint]:
    """Return the entry points by name. A source tree has no package metadata, so its pyproject.toml counts too."""
    from importlib.metadata import EntryPoint, entry_points

    declared = {(entry.name, entry.value) for entry in entry_points(group=ENTRY_POINT_GROUP)}
    if _PROJECT_FILE.is_file():
        project = tomllib.loads(_PROJECT_FILE.read_text(encoding="utf-8")).get("project", {})
        if project.get("name") == "triad":
            declared.update(project["entry-points"][ENTRY_POINT_GROUP].items())
    return [EntryPoint(name, value, ENTRY_POINT_GROUP) for name, value in sorted(declared)]


def _load(entry: EntryPoint) -> Application:
    target = entry.load()
    if isinstance(target, Application):
        return target
    from common.cli.registered.application import adapt  # slow to import

    return adapt(entry.name, entry.module, target)


def _warn_skipped(entry: EntryPoint, problem: str) -> None:
    message = f"Skipping application {entry.name} ({entry.value}): {problem}. Upgrade or uninstall its package."
    note(Styled("warning: ", "bold yellow"), message)
