"""`triad hibernate` and `triad maintain`."""

from __future__ import annotations

import click

from common.cli.commands.edits import (
    cluster_name,
    dry_run_flag,
    preview_and_edit,
    report_edit,
    timeout_flag,
    warn_if_reapplied,
    yes_flag,
)
from common.cli.errors import CommandError
from common.cli.session import Duration, Session, output_flag, with_session


@click.command()
@cluster_name
@click.option("--wait", is_flag=True, help="Wait until all pods have stopped.")
@timeout_flag
@dry_run_flag
@output_flag
@with_session
def hibernate(session: Session, name: str, wait: bool, timeout: float, dry_run: bool, output: str | None) -> None:
    """Stop all pods of a cluster, and suspend its schedules and alerts. The volumes are kept for `triad resume`.

    It sets spec.hibernated, or the annotation triad.dev/hibernated of a Prometheus, Alertmanager or ThanosRuler.

    \b
      triad hibernate etcd/db --wait
    """
    from common.cli import editing
    from common.cli.clusters import find_cluster

    cluster = find_cluster(session.api, session.namespace, name)
    patch = editing.hibernation_patch(cluster, hibernated=True)
    editing.require_active(cluster, may_be_hibernated=True)
    result = "is already hibernated"
    if not editing.is_hibernated(cluster):
        warn_if_reapplied(cluster, "hibernated")
        cluster, result = preview_and_edit(session, cluster, patch, dry_run=dry_run, yes=False), "hibernating"
    if wait and not dry_run:
        editing.wait_for_state(session.api, cluster, lambda state: state.name == "Hibernated", timeout)
        result = "hibernated"
    report_edit(cluster, result, dry_run, output)


@click.command()
@cluster_name
@click.option(
    "--for", "seconds", type=Duration(), default="1h", help="How long steps may start; 0 ends that. Default: 1h."
)
@dry_run_flag
@yes_flag
@output_flag
@with_session
def maintain(session: Session, name: str, seconds: float, dry_run: bool, yes: bool, output: str | None) -> None:
    """Open a maintenance window now, so that pending restarts, upgrades and volume moves start.

    It shows them first. Whatever has not started when the time is up waits for the next window.

    \b
      triad maintain etcd/db --for 2h
    """
    from common.cli import editing
    from common.cli.clusters import find_cluster
    from common.control.condition import timestamp
    from common.operations.api import MAX_WINDOW_SECONDS, OPEN_UNTIL_ANNOTATION

    if seconds > MAX_WINDOW_SECONDS:
        raise click.BadParameter("a window lasts at most 744h", param_hint="--for")
    cluster = find_cluster(session.api, session.namespace, name)
    if not editing.has_windows(cluster):
        raise CommandError(f"{cluster} has no maintenance windows, so nothing waits for one.")
    until = timestamp(session.api.now() + seconds) if seconds else None
    patch = {"metadata": {"annotations": {OPEN_UNTIL_ANNOTATION: until}}}
    if until is None:
        edited, result = editing.edit(session.api, cluster, patch, dry_run=dry_run), "follows its windows again"
    else:
        editing.require_active(cluster)
        edited = preview_and_edit(session, cluster, patch, dry_run=dry_run, yes=yes)
        result = f"may be maintained until {until}"
    report_edit(edited, result, dry_run, output)
