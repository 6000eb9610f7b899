"""`triad restart`, `triad pause` and `triad resume`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import click

from common.cli.errors import CommandError
from common.cli.session import Duration, Session, output_flag, with_session
from common.cli.suggestions import CLUSTER_NAME
from common.cli.terminal import confirm, say, show, warn, write_data

if TYPE_CHECKING:
    from common.cli.clusters import Cluster

_name = click.argument("name", type=CLUSTER_NAME)
_dry_run = click.option("--dry-run", is_flag=True, help="Show the effects, and change nothing.")
_yes = click.option("-y", "--yes", is_flag=True, help="Do not ask if data would be lost.")


@click.command()
@_name
@click.option("--wait", is_flag=True, help="Wait until all pods are replaced and the cluster is ready.")
@click.option("--timeout", type=Duration(), default="0", help="How long to wait. Default: no limit.")
@_dry_run
@_yes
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
    from common.control.condition import timestamp

    api = session.api
    cluster = find_cluster(api, session.namespace, name)
    if editing.is_paused(cluster):
        raise CommandError(f"{cluster} is paused. Run `triad resume {cluster.argument}` first.")
    module: editing.Restart = cluster.application.feature("restart")
    patch = module.restart_patch(cluster, timestamp(api.now()))
    old_pods = {pod["metadata"]["uid"] for pod in member_pods(api, cluster)}
    edited = _preview_and_edit(session, cluster, patch, dry_run=dry_run, yes=yes)
    if wait and not dry_run:
        editing.wait_for_rollout(api, edited, old_pods, timeout)
    _report(edited, "restarted" if wait and not dry_run else "restarting", dry_run, output)


@click.command()
@_name
@_dry_run
@output_flag
@with_session
def pause(session: Session, name: str, dry_run: bool, output: str | None) -> None:
    """Set spec.paused. The pods keep running, but the operator no longer updates, scales or repairs the cluster."""
    _set_paused(session, name, True, dry_run, False, output)


@click.command()
@_name
@_dry_run
@_yes
@output_flag
@with_session
def resume(session: Session, name: str, dry_run: bool, yes: bool, output: str | None) -> None:
    """Remove spec.paused. It shows what the edits made meanwhile will do, and asks if they lose data."""
    _set_paused(session, name, False, dry_run, yes, output)


def _set_paused(session: Session, name: str, paused: bool, dry_run: bool, yes: bool, output: str | None) -> None:
    from common.cli import editing
    from common.cli.clusters import find_cluster

    cluster = find_cluster(session.api, session.namespace, name)
    patch = editing.pause_patch(cluster, paused=paused)
    if editing.is_paused(cluster) == paused:
        _report(cluster, "is already paused" if paused else "is not paused", False, output)
        return
    if tool := editing.applies_paused(cluster):
        warn(f"The manifest that {tool} applies sets spec.paused, so its next apply undoes this.")
    if paused:
        edited = editing.edit_spec(session.api, cluster, patch, dry_run=dry_run)
    else:
        edited = _preview_and_edit(session, cluster, patch, dry_run=dry_run, yes=yes)
    _report(edited, "paused" if paused else "resumed", dry_run, output)


def _preview_and_edit(
    session: Session, cluster: Cluster, patch: dict[str, Any], *, dry_run: bool, yes: bool
) -> Cluster:
    """Show the effects of an edit, then make it. Raises CommandError if it is rejected, or the user declines it."""
    from common.cli import editing
    from common.cli.preview.live import preview_edit
    from common.cli.preview.render import forecast_lines
    from common.cli.preview.result import matched_gates

    edited = editing.edit_spec(session.api, cluster, patch, dry_run=True)
    preview = preview_edit(session, cluster.kind.resource, cluster.object, edited.object)
    if preview.rejection is not None:
        raise CommandError(f"The spec of {cluster} is rejected, so fix it first: {preview.rejection.finding}")
    show(forecast_lines(preview.forecast), stderr=True)
    if dry_run:
        return edited
    if not yes and matched_gates([preview], ["data-loss"]):
        confirm(f"Data of {cluster} may be lost.", cluster.name)
    return editing.edit_previewed_spec(session.api, cluster, patch)


def _report(cluster: Cluster, result: str, dry_run: bool, output: str | None) -> None:
    if output:
        generation = cluster.object["metadata"]["generation"]
        identity = {"kind": cluster.kind.key, "namespace": cluster.namespace, "name": cluster.name}
        write_data({**identity, "generation": generation, "result": result, "dryRun": dry_run}, output)
    else:
        say(f"{cluster} {result}", " (dry run)" if dry_run else "")
