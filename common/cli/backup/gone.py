"""The histories whose cluster is gone, as `triad backups -A` and `triad report` list them. It reads only statuses."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from msgspec import field
from msgspec.structs import asdict

from common.cli import terminal, units
from common.cli.api import Object
from common.cli.features.application import Application
from common.cli.features.values import value
from common.cli.terminal import Line, Styled
from common.features.backups.formats.gone import GoneHistory
from common.features.classes.backups.histories import stored_histories
from common.kube.resource import Resource
from common.text import epoch

TITLE = "Backups whose cluster is gone"
HEADER = ("NAMESPACE", "NAME", "SIZE", "NEWEST", "RETIRED", "EXPIRES", "DESTINATION")


class Gone(GoneHistory, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """One history, which is also its JSON."""

    class_name: str = field(default="", name="class")
    """The class that has found it, with its kind."""


class Found(NamedTuple):
    """The histories, and a sentence for each thing that was not read."""

    histories: list[Gone]
    unread: list[str]


def class_histories(
    applications: Iterable[Application],
    list_classes: Callable[[Resource], Iterable[Object]],
    namespace: str | None = None,
    class_name: str | None = None,
) -> Found:
    """Return what the classes have published about a namespace, or about all. Several may share a folder."""
    found = Found([], [])
    kinds = (one.cluster_class.resource for one in applications if one.cluster_class is not None)
    for kind in kinds:
        for cluster_class in list_classes(kind):
            name = cluster_class["metadata"]["name"]
            if class_name in (None, name) and value(cluster_class, dict, "spec", "backups"):
                _add(found, f"{kind.kind} {name}", value(cluster_class, dict, "status"), namespace)
    return Found(distinct(found.histories), list(dict.fromkeys(found.unread)))


def _add(found: Found, subject: str, status: Object, namespace: str | None) -> None:
    if (histories := stored_histories(status)) is None:
        found.unread.append(f"the operator has not searched the destinations of {subject} for deleted clusters yet")
        return
    own = (item for item in histories.items if namespace in (None, item.namespace))
    found.histories.extend(Gone(**asdict(item), class_name=subject) for item in own)
    for folder in histories.unread:
        if not folder.namespace or namespace in (None, folder.namespace):
            where = f" in namespace {folder.namespace}" if folder.namespace else ""
            found.unread.append(f"the backups of deleted clusters of {subject}{where}: {folder.message}")
    if histories.omitted:
        found.unread.append(f"{histories.omitted} more histories or folders, which the status of {subject} cannot hold")


def distinct(histories: Iterable[Gone]) -> list[Gone]:
    """Return each history once, by namespace and name."""
    by_place = {(one.namespace, one.name, one.url, one.retired_time): one for one in histories}
    return [by_place[place] for place in sorted(by_place)]


def row(history: Gone, now: float) -> tuple[str, ...]:
    """Return the cells below HEADER."""
    expires = "never"
    if history.expiry_time:
        left = epoch(history.expiry_time) - now
        expires = f"in {units.format_duration(left)}" if left > 0 else "due"
    size = units.format_size(history.size_bytes) if history.newest_time else "unknown"
    return (
        history.namespace,
        history.name,
        f"over {size}" if history.is_larger else size,
        f"{units.format_duration(now - epoch(history.newest_time))} ago" if history.newest_time else "unknown",
        history.retired_time or "no",
        expires,
        history.url,
    )


def gone_lines(histories: Sequence[Gone], now: float) -> Iterator[Line]:
    """Yield a table with its heading, or nothing."""
    if histories:
        yield ()
        yield (Styled(TITLE, "bold"),)
        yield from terminal.table(HEADER, (row(history, now) for history in histories))
        yield from ((f"{history.url}: {history.message}",) for history in histories if history.message)
