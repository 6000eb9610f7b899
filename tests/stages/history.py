"""Which release slices passed at which commit. An interrupted run resumes from this record."""

import json
import subprocess
from dataclasses import asdict, dataclass
from datetime import UTC, datetime
from pathlib import Path

from tests.stages.runner import Result

FILE = ".out/stages/history.json"


@dataclass(frozen=True)
class Entry:
    name: str
    commit: str
    time: str
    result: Result


def clean_commit(root: Path) -> str | None:
    """The commit that is checked out, or None if any file differs from it."""

    def git(*arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["git", *arguments], cwd=root, capture_output=True, text=True)

    status = git("status", "--porcelain", "--untracked-files=normal")
    head = git("rev-parse", "HEAD")
    return None if status.returncode or status.stdout or head.returncode else head.stdout.strip()


class History:
    """The finished runs of the slices in one checkout, oldest first."""

    def __init__(self, root: Path) -> None:
        self._file = root / FILE
        stored = json.loads(self._file.read_text()) if self._file.exists() else []
        self._entries = [Entry(**entry | {"result": Result(**entry["result"])}) for entry in stored]

    def add(self, name: str, commit: str, result: Result) -> None:
        self._entries.append(Entry(name, commit, f"{datetime.now(UTC):%Y-%m-%d %H:%M} UTC", result))
        partial = self._file.with_suffix(".partial")
        partial.write_text(json.dumps([asdict(entry) for entry in self._entries], indent=2))
        partial.replace(self._file)

    def passed(self, name: str, commit: str | None) -> Result | None:
        """The result of a slice's last run at this commit, if that passed."""
        runs = self._runs(name, commit)
        return runs[-1].result if runs and not runs[-1].result.problems else None

    def summary(self, name: str, commit: str | None) -> str:
        """Describe a slice's last run at this commit, or else its last run at any."""
        runs = self._runs(name, commit) or [entry for entry in self._entries if entry.name == name]
        if not runs:
            return f"{name:<20} has no recorded run"
        last = runs[-1]
        note = f"{last.commit[:8]}, {last.time}"
        if last.commit != commit:
            note += ", not the working tree"
        if failures := sum(bool(entry.result.problems) for entry in self._runs(name, last.commit)[:-1]):
            note += f", earlier failures at that commit: {failures}"
        return last.result.summary(name, note)

    def _runs(self, name: str, commit: str | None) -> list[Entry]:
        return [entry for entry in self._entries if (entry.name, entry.commit) == (name, commit)]
