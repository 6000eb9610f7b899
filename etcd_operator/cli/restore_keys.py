"""`triad restore` with selected keys: previews the restore, asks, and runs it."""

from __future__ import annotations

import signal
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import replace

import msgspec

from common.sdk import POD, ApiError
from common.sdk.cli import (
    USAGE,
    Api,
    CommandError,
    Object,
    Part,
    RunOptions,
    Styled,
    Subject,
    confirm,
    destination_fields,
    note,
    one_shot,
    run,
    say,
    show,
    table,
    validate,
)
from etcd_operator.api.v1 import RestoreFrom
from etcd_operator.api.v1_keys import KeyGroup, KeyRestore, Outcome
from etcd_operator.keys.objects import PROGRAM
from etcd_operator.keys.result import WRITES
from etcd_operator.restore.objects import RESTORE_NAME_LABEL
from etcd_operator.restore.observation import SKIP_SAFETY_SNAPSHOT, resolve_source

_ACTIONS: dict[Outcome, Part] = {
    "Recreate": Styled("Recreate", "green"),
    "Overwrite": Styled("Overwrite", "bold red"),
    "Delete": Styled("Delete", "bold red"),
    "Unchanged": "None: same value",
    "SkipModified": "Skip: has another value (--overwrite)",
    "SkipNewer": "Skip: not in the backup (--delete-newer)",
    "SkipExpired": "Skip: lease has ended (--include-expired)",
    "SkipConflict": "Skip: written meanwhile",
    "SkipTooLarge": "Skip: above the request limit",
}
_UNDO_ACTIONS = _ACTIONS | {"SkipModified": _ACTIONS["SkipConflict"], "SkipExpired": "Skip: lease has ended"}


def check_keys(subject: Subject, keys: Object) -> None:
    """Raise CommandError unless the flags are valid fields of `spec.keys`, for a cluster that exists."""
    if subject.live is None:
        raise CommandError(f"{subject} does not exist, so it cannot take keys. `triad history` reads them.")
    if not keys.keys() & {"prefixes", "names", "allKeys"}:
        raise CommandError("No key is selected. Add --prefix, --key or --all-keys.", USAGE)
    if "allKeys" in keys and keys.keys() & {"prefixes", "names"}:
        raise CommandError("Use either --all-keys, or --prefix and --key.", USAGE)
    try:
        msgspec.convert(keys | {"clusterName": subject.name}, KeyRestore)
    except msgspec.ValidationError:
        raise CommandError(
            "Give --prefix and --key at most 64 times each, with up to 1024 characters.", USAGE
        ) from None


def undo_fields(api: Api, subject: Subject, name: str) -> tuple[Object, Object]:
    """Return `spec.source` and `spec.keys` of the restore that reverts the named one. Raises CommandError."""
    found = api.get(subject.application.restore, subject.namespace, name)
    if found is None or (found["spec"].get("keys") or {}).get("clusterName") != subject.name:
        raise CommandError(f"There is no EtcdRestore {name} of keys of {subject}.")
    status = found.get("status") or {}
    if not status.get("undoKey"):
        raise CommandError(f"EtcdRestore {name} has written no key, or has skipped the journal to undo it.")
    source = found["spec"]["source"]
    if snapshot := source.get("snapshotName"):
        source = (api.get(subject.application.snapshot, subject.namespace, snapshot) or {}).get("spec", {})
    schedules = subject.feature.hub_spec(subject.resource).snapshots if subject.resource else ()
    resolved = resolve_source(msgspec.convert(source, RestoreFrom), "", schedules, {})
    if isinstance(resolved, str):
        raise CommandError(f"{resolved}.")
    since = {"unchangedSince": status["revisionAfter"]} if status.get("revisionAfter") else {}
    return {"key": status["undoKey"], "destination": destination_fields(resolved.destination)}, {"undo": True, **since}


class KeyRestoreCommand:
    """One run of the command."""

    def __init__(self, api: Api, subject: Subject, source: Object, keys: Object, options: RunOptions) -> None:
        self._api = api
        self._subject = subject
        self._kind = subject.application.restore
        self._source = source
        self._keys = keys | {"clusterName": subject.name}
        self._options = options

    def run(self, *, yes: bool, skip_journal: bool) -> None:
        """Nothing is written before the user has agreed, and nothing is overwritten that changed since the preview."""
        validate(self._api, self._kind, self._manifest({}))
        limit: Object = {}
        if not (self._options.output if self._options.dry_run else yes):
            with _exit_on_stop_signals():
                status = self._preview()
            if self._options.dry_run:
                return
            if not any(group.outcome in WRITES for group in _groups(status)):
                note(self._nothing_to_write())
                return
            warning = " It cannot be undone." if skip_journal else ""
            confirm(f"This writes to {self._subject}, which keeps running.{warning}", self._subject.name)
            limit = {"unchangedSince": min(status["revisionBefore"], self._keys.get("unchangedSince", 2**63))}
        manifest = self._manifest(limit)
        if skip_journal:
            manifest["metadata"]["annotations"] = {SKIP_SAFETY_SNAPSHOT: "true"}
        name = manifest["metadata"]["name"]
        run(self._api, self._kind, manifest, self._options, lambda s: self._report(name, s), report_failure=True)

    def _manifest(self, more: Object) -> Object:
        spec = {"source": self._source, "keys": self._keys | more}
        return one_shot(self._kind, self._subject.namespace, self._subject.name, spec)

    def _preview(self) -> Object:
        """Print what the restore would do, and return the status of the preview, which is then deleted."""
        manifest = self._manifest({"preview": True})
        name = manifest["metadata"]["name"]
        status: Object = {}
        try:
            options = replace(self._options, wait=True, dry_run=False, output=None)
            run(self._api, self._kind, manifest, options, status.update)
            if self._options.dry_run:
                self._list_keys(name, _groups(status))
        finally:
            if (created := self._api.get(self._kind, self._subject.namespace, name)) is not None:
                self._api.delete(self._kind, self._subject.namespace, name, created["metadata"]["uid"])
        self._show_groups(status, stderr=not self._options.dry_run)
        note(f"{status['message']}.")
        return status

    def _list_keys(self, name: str, groups: Sequence[KeyGroup]) -> None:
        """Print every key that is not unchanged, as far as the Job's log has them."""
        namespace = self._subject.namespace
        starts = tuple(f"{outcome} " for outcome in _ACTIONS)
        lines = []
        try:
            for pod in self._api.list_(POD, namespace, f"{RESTORE_NAME_LABEL}={name}"):
                if pod["status"].get("phase") == "Succeeded":
                    path = f"{POD.path(namespace, pod['metadata']['name'])}/log"
                    log = self._api.request("GET", path, query={"container": PROGRAM}).decode(errors="replace")
                    lines = [line for line in log.splitlines() if line.startswith(starts)]
        except ApiError as error:
            note(f"Cannot list the keys: {error.message}")
        show([line] for line in lines)
        if missing := sum(group.count for group in groups if group.outcome != "Unchanged") - len(lines):
            note(f"{missing} more keys are not listed.")

    def _show_groups(self, status: Object, *, stderr: bool = False) -> None:
        actions = _UNDO_ACTIONS if self._keys.get("undo") else _ACTIONS
        rows = [[actions[g.outcome], str(g.count), g.first, g.last if g.count > 1 else ""] for g in _groups(status)]
        if rows:
            show(table(("ACTION", "KEYS", "FIRST", "LAST"), rows, optional=("LAST",)), stderr=stderr)

    def _report(self, name: str, status: Object) -> None:
        self._show_groups(status)
        if status["phase"] == "Succeeded":
            say(f"{status['message']}.")
            if not status.get("revisionAfter"):
                note(self._nothing_to_write())
        if status.get("undoKey"):
            say(f"To undo what it has written: triad restore {self._subject.argument} --undo {name}")

    def _nothing_to_write(self) -> str:
        if self._keys.get("undo"):
            return "There is nothing to undo."
        history = f"`triad history {self._subject.argument}`"
        return f"There is nothing to write. If the backup has the accident too, {history} finds the point for --to."


@contextmanager
def _exit_on_stop_signals() -> Iterator[None]:
    """By default, these signals end the process without running its `finally` clauses."""
    with ExitStack() as handlers:
        for number in (number for number in signal.Signals if number.name in ("SIGTERM", "SIGHUP")):
            if signal.getsignal(number) is not signal.SIG_IGN:  # as under nohup
                previous = signal.signal(number, lambda received, _: sys.exit(128 + received))
                handlers.callback(signal.signal, number, previous)
        yield


def _groups(status: Object) -> list[KeyGroup]:
    return msgspec.convert(status.get("keys") or [], list[KeyGroup])
