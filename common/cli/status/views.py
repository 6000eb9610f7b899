"""The two forms of `triad status`, and how they are printed once or continuously."""

from __future__ import annotations

import gc
import time
from collections.abc import Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from common.cli import terminal
from common.cli.errors import CommandError
from common.cli.features.cluster import Cluster
from common.cli.status import render
from common.cli.status.detail import Live, ask_pods, describe
from common.cli.status.overview import Data, overview
from common.cli.status.watch import WatchingApi
from common.cli.terminal import Line, Styled, plain

if TYPE_CHECKING:
    from common.cli.api import Api, Object

REFRESH_SECONDS = 5.0  # for ages, and for data that no watch reports
COALESCE_SECONDS = 0.25
LIVE_DATA_SECONDS = 15.0
_DISCONNECTED = "The API server is unreachable or rejects your credentials, so this may be out of date. Retrying."


@dataclass(frozen=True)
class ListView:
    """All clusters of a namespace, or of all namespaces."""

    namespace: str | None
    reference: str = ""

    def read(self, api: Api) -> Data:
        """Return the data."""
        gc.disable()  # JSON has no cycles, and scanning a thousand clusters for them doubles the time to read them
        try:
            return overview(api, self.namespace, self.reference)
        finally:
            gc.enable()

    def lines(self, data: Data, now: float) -> list[Line]:
        """Return the text."""
        width = terminal.terminal_width()
        items = data["items"]
        return render.overview_lines(items, now, namespaces=self.namespace is None, width=width) if items else []

    def remarks(self, data: Data) -> list[str]:
        """Return the remarks for stderr."""
        where = f"namespace {self.namespace}" if self.namespace else "any namespace"
        return [*([] if data["items"] else [f"No clusters found in {where}."]), *render.omissions(data)]

    def changes(self, before: Data | None, data: Data) -> list[Data]:
        """Return the items that are new or different. A deleted one has the state Deleted."""
        old, new = ({(i["namespace"], i["reference"]): i for i in d["items"]} if d else {} for d in (before, data))
        gone = {"state": "Deleted", "settled": False, "ready": 0, "operations": [], "blockers": [], "warnings": []}
        changed = [item for key, item in new.items() if old.get(key) != item]
        return changed + [item | gone for key, item in old.items() if key not in new]

    def changed_lines(self, before: Data, data: Data, now: float) -> list[Line]:
        """Return the rows that have changed, aligned with the whole table."""
        changed = self.changes(before, data)
        lines = self.lines({"items": [*data["items"], *changed]}, now) if changed else []
        return lines[-len(changed) :] if before["items"] else lines[: len(changed) + 1]


@dataclass
class DetailView:
    """One cluster."""

    cluster: Cluster
    api: Api
    """The client for live data, which must not start watches on Secrets."""
    _last_reading: tuple[float, Live] | None = field(default=None, init=False)

    def read(self, api: Api) -> Data:
        """Return the data. Raises CommandError if the cluster is gone."""
        found = api.get(self.cluster.kind.resource, self.cluster.namespace, self.cluster.name)
        if found is None:
            raise CommandError(f"{self.cluster} was deleted.")
        return describe(api, replace(self.cluster, object=found), self._ask)

    def _ask(self, _: Api, cluster: Cluster, running: Sequence[Object]) -> Live:
        if self._last_reading is None or time.monotonic() - self._last_reading[0] > LIVE_DATA_SECONDS:
            live = ask_pods(self.api, cluster, running)
            self._last_reading = time.monotonic(), live
        return self._last_reading[1]

    def lines(self, data: Data, now: float) -> list[Line]:
        """Return the text."""
        return render.detail_lines(data, now)

    def remarks(self, data: Data) -> list[str]:
        """Return the remarks for stderr."""
        return render.omissions(data)

    def changes(self, before: Data | None, data: Data) -> list[Data]:
        """Return the data if it has changed."""
        return [] if data == before else [data]

    def changed_lines(self, before: Data, data: Data, now: float) -> list[Line]:
        """Return the lines that differ in more than their alignment, after the time."""
        old = [plain(line).split() for line in self.lines(before, now)]
        stamp = time.strftime("%H:%M:%SZ ", time.gmtime(now))
        return [[stamp, *line] for line in self.lines(data, now) if line and plain(line).split() not in old]


View = ListView | DetailView


def print_once(view: View, api: Api, output: str | None) -> None:
    """Print the current state."""
    data = view.read(api)
    if output:
        terminal.write_data(data, output)
    else:
        terminal.show(view.lines(data, api.now()))
    for text in view.remarks(data):
        terminal.note(text)


def print_changes(view: View, api: Api, output: str | None) -> None:
    """Print the current state, and then each change until the user interrupts."""
    before = None
    printed = list[str]()
    for data, now, remarks in _updates(view, api):
        if output:
            for item in view.changes(before, data):
                if output == "yaml":
                    terminal.say("---")
                terminal.write_data(item, output)
        else:
            terminal.show(view.lines(data, now) if before is None else view.changed_lines(before, data, now))
        for text in remarks:
            if text not in printed:
                terminal.note(text)
        if _DISCONNECTED in printed and _DISCONNECTED not in remarks:
            terminal.note("Reconnected.")
        before = data
        printed = remarks


def redraw(view: View, api: Api) -> None:
    """Keep the current state on the terminal until the user interrupts."""
    from rich.live import Live as Display

    console = terminal.console()
    with Display(console=console, auto_refresh=False, redirect_stdout=False, redirect_stderr=False) as display:
        for data, now, remarks in _updates(view, api):
            lines = view.lines(data, now)
            banner = [[Styled(text, "yellow")] for text in remarks]
            room = max(1, console.height - len(banner) - 2)
            if len(lines) > room + 1:
                lines = [*lines[:room], [f"... and {len(lines) - room} more lines"]]
            text = terminal.rich_text([*banner, *lines])  # first, so that they are never cut off
            text.no_wrap = isinstance(view, ListView)
            text.overflow = "fold"
            display.update(text, refresh=True)


def _updates(view: View, api: Api) -> Iterator[tuple[Data, float, list[str]]]:
    with closing(WatchingApi(api)) as watching:
        while True:
            watching.changed.clear()
            data = view.read(watching)
            lost = [_DISCONNECTED] if watching.failing else []
            yield data, watching.now(), [*lost, *view.remarks(data)]
            watching.changed.wait(REFRESH_SECONDS)
            time.sleep(COALESCE_SECONDS)
