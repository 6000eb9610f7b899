"""Creates a snapshot, restore or rehearsal, and follows it until it ends."""

from __future__ import annotations

import math
import secrets
import time
from collections.abc import Callable
from dataclasses import dataclass

from common.cli import terminal, units
from common.cli.api import Api, Object
from common.cli.backup.outages import despite_outage
from common.cli.errors import INTERRUPTED, CommandError
from common.features.backups.one_time.on_demand import FINAL_PHASES
from common.kube.errors import ApiError
from common.kube.resource import Resource
from common.polling import poll_delay

POLL_SECONDS = 1.0
SILENT_OPERATOR_SECONDS = 20.0


@dataclass(frozen=True)
class RunOptions:
    """The flags that say how to run a resource and report it."""

    wait: bool = True
    timeout: float = 0.0
    dry_run: bool = False
    output: str | None = None


def one_shot(kind: Resource, namespace: str, cluster: str, spec: Object) -> Object:
    """Return a manifest with a new name, because a resource of a known name and spec does not run again."""
    name = f"{cluster[:40].rstrip('-.')}-{secrets.token_hex(3)}"
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": metadata, "spec": spec}


def validate(api: Api, kind: Resource, manifest: Object) -> None:
    """Raise ApiError if the API server would reject the resource, for its fields or for the user's rights."""
    api.create(kind, manifest, dry_run=True)


def run(
    api: Api,
    kind: Resource,
    manifest: Object,
    options: RunOptions,
    report: Callable[[Object], None],
    *,
    report_failure: bool = False,
    if_unfinished: str = "",
) -> None:
    """Create the resource and pass its final status to `report`. Raises CommandError unless it succeeds.

    `if_unfinished` is added to the message if the command ends before the resource does.
    """
    title = f"{kind.kind} {manifest['metadata']['name']}"
    resource = manifest
    if not options.dry_run:
        resource = api.create(kind, manifest)
        if options.wait:
            resource = _follow(api, kind, resource, options.timeout, if_unfinished)
    status = resource.get("status") or {}
    if options.output:
        resource["metadata"].pop("managedFields", None)
        terminal.write_data(resource, options.output)
    if status.get("phase") == "Failed":
        if report_failure and not options.output:
            report(status)
        raise CommandError(f"{title} failed: {status.get('message', '')}")
    if options.output:
        return
    if status.get("phase") == "Succeeded":
        report(status)
    else:
        terminal.say(f"Would create {title} (dry run)" if options.dry_run else f"Created {title}")


def _follow(api: Api, kind: Resource, created: Object, timeout: float, if_unfinished: str) -> Object:
    namespace, name, uid = (created["metadata"][field] for field in ("namespace", "name", "uid"))
    check = f"Check it with: kubectl -n {namespace} get {kind.plural}.{kind.group} {name} -o wide"
    continues = " ".join(filter(None, (f"{kind.kind} {name} continues.", if_unfinished, check)))
    started = time.monotonic()
    deadline = started + (timeout or math.inf)
    shown = ""
    try:
        terminal.note(f"Created {kind.kind} {name}")
        while time.monotonic() < deadline:
            time.sleep(poll_delay(time.monotonic() - started, POLL_SECONDS))
            try:
                resource = despite_outage(lambda: api.get(kind, namespace, name), deadline)
            except ApiError as error:
                raise CommandError(f"{error.message}. {continues}") from None
            if resource is None or resource["metadata"]["uid"] != uid:
                raise CommandError(f"{kind.kind} {name} was deleted before it finished.")
            if (resource.get("status") or {}).get("phase") in FINAL_PHASES:
                return resource
            if kind.kind.endswith("Rehearsal") and (rejection := _invalid_spec(resource.get("status") or {})):
                raise CommandError(f"{kind.kind} {name} is rejected: {rejection}")  # its spec cannot be corrected
            elapsed = time.monotonic() - started
            line = progress(resource.get("status") or {}, elapsed, namespace)
            if line and line != shown:
                terminal.note(terminal.Styled(f"{units.format_duration(elapsed):>5}  ", "dim"), shown := line)
    except KeyboardInterrupt:
        raise CommandError(f"Interrupted. {continues}", INTERRUPTED) from None
    raise CommandError(f"Timed out after {timeout:g}s. {continues}")


def _invalid_spec(status: Object) -> str:
    conditions = () if status.get("phase") else status.get("conditions") or ()
    return next((str(c.get("message")) for c in conditions if (c["type"], c["status"]) == ("Accepted", "False")), "")


def progress(status: Object, elapsed: float, namespace: str) -> str:
    """Describe an unfinished resource; empty if there is nothing to say yet."""
    conditions = {condition.get("type"): condition for condition in status.get("conditions") or ()}
    if conditions.get("Accepted", {}).get("status") == "False":
        return f"Blocked: {conditions['Accepted'].get('message', '')}"
    if "ReconcileFailed" in conditions:
        return f"Failing: {conditions['ReconcileFailed'].get('message', '')}"
    if not status.get("phase"):
        overdue = elapsed > SILENT_OPERATOR_SECONDS
        return f"No operator has picked it up. Run `triad doctor -n {namespace}`." if overdue else ""
    message = status.get("message") or conditions.get("Succeeded", {}).get("message", "")
    return f"{status['phase']}: {message} {status.get('progress', '')}".rstrip(": ")
