"""`triad status` and `triad why`."""

from __future__ import annotations

import sys

import click

from common.cli import terminal
from common.cli.session import Session, all_namespaces_flag, output_flag, with_session
from common.cli.suggestions import CLUSTER_NAME, CLUSTER_OR_REHEARSAL


@click.command()
@click.argument("name", type=CLUSTER_NAME, required=False)
@click.option("-w", "--watch", is_flag=True, help="Keep showing changes until interrupted.")
@all_namespaces_flag
@output_flag
@with_session
def status(session: Session, name: str | None, watch: bool, output: str | None) -> None:
    """Show all clusters on one screen, or one in detail.

    The details are the members, leader or shards, disk use, certificate expiry, last backup and drill, and what blocks
    the cluster. With -A, NAME selects the clusters of that name in all namespaces. The exit code does not depend on
    their state.

    \b
      triad status -A
      triad status etcd/db --watch
    """
    from common.cli.clusters import find_cluster
    from common.cli.status import views

    api = session.api
    view: views.View = views.ListView(session.scope, name or "")
    if name and session.scope is not None:
        view = views.DetailView(find_cluster(api, session.namespace, name), api)
    if not watch:
        views.print_once(view, api, output)
    elif sys.stdout.isatty() and not output:
        views.redraw(view, api)
    else:
        views.print_changes(view, api, output)


@click.command()
@click.argument("name", type=CLUSTER_OR_REHEARSAL)
@output_flag
@with_session
def why(session: Session, name: str, output: str | None) -> None:
    """Explain what blocks a cluster, snapshot, restore, rehearsal or user: the rule, since when, cause and remedy.

    Name the last four with their kind, or as snapshot/NAME, restore/NAME, rehearsal/NAME or user/NAME. The exit code
    does not depend on whether something blocks it.

    \b
      triad why db
      triad why etcdrestore/undo
    """
    from common.cli.status import render
    from common.cli.status.explain import explain, find_resource

    data = explain(session.api, find_resource(session.api, session.namespace, name))
    if output:
        terminal.write_data(data, output)
    else:
        terminal.show(render.why_lines(data, session.api.now()))
    for text in render.omissions(data):
        terminal.note(text)
