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


def _labels(context: click.Context, parameter: click.Parameter, pairs: tuple[str, ...]) -> dict[str, str]:
    for pair in pairs:
        if "=" not in pair or pair.startswith("="):
            raise click.BadParameter(f"{pair!r} is not a label such as severity=page")
    return dict(pair.split("=", 1) for pair in pairs)


@click.command()
@click.argument("name", type=CLUSTER_OR_REHEARSAL)
@click.option(
    "--alert",
    multiple=True,
    metavar="LABEL=VALUE",
    callback=_labels,
    help="Show where Alertmanager routes an alert with this label. Repeat it for each label.",
)
@output_flag
@with_session
def why(session: Session, name: str, alert: dict[str, str], output: str | None) -> None:
    """Explain what blocks a resource, or why a monitor, rule or route has no effect, with the remedy.

    Name anything but a cluster with its kind. snapshot/NAME, restore/NAME, rehearsal/NAME and user/NAME work for every
    application, and service/NAME says whether a Service is scraped. The exit code does not depend on the answer.

    \b
      triad why db
      triad why etcdrestore/undo
      triad why servicemonitor/shop
    """
    from common.cli.status import render
    from common.cli.status.explain import explain, find_resource

    resource = find_resource(session.api, session.namespace, name)
    if alert or resource.kind in resource.application.diagnosed:
        from common.cli.status.diagnosis import diagnosis_data, diagnosis_lines

        data = diagnosis_data(session.api, resource, alert)
        lines = diagnosis_lines(data)
    else:
        data = explain(session.api, resource)
        lines = render.why_lines(data, session.api.now())
    if output:
        terminal.write_data(data, output)
    else:
        terminal.show(lines)
    for text in render.omissions(data):
        terminal.note(text)
