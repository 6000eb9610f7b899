"""The commands that edit a cluster: `restart`, `pause`, `resume`, `hibernate` and `maintain`."""

from __future__ import annotations

from typing import TYPE_CHECKING

import click

from common.cli.errors import CommandError
from common.cli.session import Duration, Session, output_flag, with_session
from common.cli.suggestions import CLUSTER_NAME
from common.cli.terminal import confirm, say, show, warn, write_data

if TYPE_CHECKING:
    from common.cli.api import Object
    from common.cli.features.cluster import Cluster

cluster_name = click.argument("name", type=CLUSTER_NAME)
dry_run_flag = click.option("--dry-run", is_flag=True, help="Show the effects, and change nothing.")
timeout_flag = click.option("--timeout", type=Duration(), default="0", help="How long to wait. Default: no limit.")
yes_flag = click.option("-y", "--yes", is_flag=True, help="Do not ask if data would be lost.")


@click.command()
@cluster_name
@click.option("--wait", is_flag=True, help="Wait until all pods are replaced and the cluster is ready.")
@timeout_flag
@dry_run_flag
@yes_flag
@output_flag
@with_session
def restart(
    session: Session, name: str, wait: bool, timeout: float, dry_run: bool, yes: bool, output: str | None
) -> None:
    """Have the operator restart the pods of a cluster, with the same safeguards as for any other edit.

    It shows the order first, and asks if the restart loses data, such as that of a Prometheus without a volume.

    \b
      triad restart etcd/db --wait
    """
    from common.cli import editing
    from common.cli.clusters import find_cluster, member_pods
    from common.text import timestamp

    api = session.api
    cluster = find_cluster(api, session.namespace, name)
    editing.require_active(cluster)
    patch = editing.restart_patch(cluster, timestamp(api.now()))
    old_pods = {pod["metadata"]["uid"] for pod in member_pods(api, cluster)}
    edited = _preview_and_edit(session, cluster, patch, dry_run=dry_run, yes=yes)
    if wait and not dry_run:
        editing.wait_for_rollout(api, edited, old_pods, timeout)
    _report_edit(edited, "restarted" if wait and not dry_run else "restarting", dry_run, output)


@click.command()
@cluster_name
@dry_run_flag
@output_flag
@with_session
def pause(session: Session, name: str, dry_run: bool, output: str | None) -> None:
    """Set spec.paused. The pods keep running, but the operator no longer updates, scales or repairs the cluster."""
    from common.cli import editing
    from common.cli.clusters import find_cluster

    cluster = find_cluster(session.api, session.namespace, name)
    patch = editing.pause_patch(cluster, paused=True)
    if editing.is_paused(cluster):
        _report_edit(cluster, "is already paused", False, output)
        return
    _warn_if_reapplied(cluster, "paused")
    _report_edit(editing.edit(session.api, cluster, patch, dry_run=dry_run), "paused", dry_run, output)


@click.command()
@cluster_name
@click.option("--wait", is_flag=True, help="Wait until the cluster is ready.")
@timeout_flag
@dry_run_flag
@yes_flag
@output_flag
@with_session
def resume(
    session: Session, name: str, wait: bool, timeout: float, dry_run: bool, yes: bool, output: str | None
) -> None:
    """End a pause and hibernation. It shows what the edits made meanwhile will do, and asks if they lose data."""
    from common.cli import editing
    from common.cli.clusters import find_cluster

    cluster = find_cluster(session.api, session.namespace, name)
    unpause = editing.pause_patch(cluster, paused=False)
    patch = dict[str, dict[str, object]]()
    if editing.is_hibernated(cluster):
        _warn_if_reapplied(cluster, "hibernated")
        patch = editing.hibernation_patch(cluster, hibernated=False)
    if editing.is_paused(cluster):
        _warn_if_reapplied(cluster, "paused")
        patch["spec"] = {**patch.get("spec", {}), **unpause["spec"]}
    if patch:
        cluster = _preview_and_edit(session, cluster, patch, dry_run=dry_run, yes=yes)
    if wait and not dry_run:
        editing.wait_for_state(session.api, cluster, lambda state: state.settled, timeout)
    _report_edit(cluster, "resumed" if patch else "is not paused", dry_run and bool(patch), output)


def _preview_and_edit(session: Session, cluster: Cluster, patch: Object, *, dry_run: bool, yes: bool) -> Cluster:
    """Show the effects of an edit, then make it. Raises CommandError if it is rejected, or the user declines it."""
    from common.cli import editing
    from common.cli.preview.live import preview_edit
    from common.cli.preview.render import forecast_lines
    from common.cli.preview.result import matched_gates
    from common.control.verdict import HIBERNATION_REFUSED

    edited = editing.edit(session.api, cluster, patch, dry_run=True)
    preview = preview_edit(session, cluster.kind.resource, cluster.object, edited.object)
    if preview.rejection is not None:
        raise CommandError(f"The spec of {cluster} is rejected, so fix it first: {preview.rejection.finding}")
    show(forecast_lines(preview.forecast), stderr=True)
    blocked = preview.forecast.blocked
    if blocked is not None and blocked.code == HIBERNATION_REFUSED and not editing.is_hibernated(cluster):
        raise CommandError(f"{cluster} cannot hibernate. Nothing was changed.")
    if dry_run:
        return edited
    if not yes and matched_gates([preview], ["data-loss"]):
        confirm(f"Data of {cluster} may be lost.", cluster.name)
    return editing.edit_previewed(session.api, cluster, patch)


def _warn_if_reapplied(cluster: Cluster, field: str) -> None:
    """Warn if a tool's next apply resets `paused` or `hibernated`."""
    from common.cli import editing

    if tool := editing.applying_tool(cluster, field):
        name = editing.field_name(cluster, field)
        warn(f"The manifest that {tool} applies sets {name}, so its next apply undoes this.")


def _report_edit(cluster: Cluster, result: str, dry_run: bool, output: str | None) -> None:
    """Print the result of an edit."""
    if output:
        generation = cluster.object["metadata"]["generation"]
        identity = {"kind": cluster.kind.key, "namespace": cluster.namespace, "name": cluster.name}
        write_data({**identity, "generation": generation, "result": result, "dryRun": dry_run}, output)
    else:
        say(f"{cluster} {result}", " (dry run)" if dry_run else "")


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
        _warn_if_reapplied(cluster, "hibernated")
        cluster = _preview_and_edit(session, cluster, patch, dry_run=dry_run, yes=False)
        result = "hibernating"
    if wait and not dry_run:
        editing.wait_for_state(session.api, cluster, lambda state: state.name == "Hibernated", timeout)
        result = "hibernated"
    _report_edit(cluster, result, dry_run, output)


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
    from common.operations.api import OPEN_UNTIL_ANNOTATION
    from common.text import timestamp
    from common.workload.maintenance_window import MAX_WINDOW_SECONDS

    if seconds > MAX_WINDOW_SECONDS:
        raise click.BadParameter("a window lasts at most 744h", param_hint="--for")
    cluster = find_cluster(session.api, session.namespace, name)
    if not editing.has_windows(cluster):
        raise CommandError(f"{cluster} has no maintenance windows, so nothing waits for one.")
    until = timestamp(session.api.now() + seconds) if seconds else None
    patch = {"metadata": {"annotations": {OPEN_UNTIL_ANNOTATION: until}}}
    if until is None:
        edited = editing.edit(session.api, cluster, patch, dry_run=dry_run)
        result = "follows its windows again"
    else:
        editing.require_active(cluster)
        edited = _preview_and_edit(session, cluster, patch, dry_run=dry_run, yes=yes)
        result = f"may be maintained until {until}"
    _report_edit(edited, result, dry_run, output)
