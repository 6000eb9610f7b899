"""`triad report`."""

from __future__ import annotations

import re
import sys

import click

from common.cli import terminal
from common.cli.errors import FAILED, GATE_MATCHED
from common.cli.session import Session, all_namespaces_flag, with_session
from common.cli.suggestions import CLUSTER_NAME
from common.text import epoch


def _group_by(context: click.Context, parameter: click.Parameter, text: str | None) -> str | None:
    if text is not None and not re.fullmatch(r"namespace|class|label=[\w./-]+", text):
        raise click.BadParameter(f"{text!r} is not namespace, class or a label such as label=team")
    return text


@click.command()
@click.argument("name", required=False, default="", type=CLUSTER_NAME)
@all_namespaces_flag
@click.option("-l", "--selector", default="", help="Select clusters by their labels, such as team=shop,tier!=test.")
@click.option("--class", "class_name", metavar="NAME", help="Select the clusters of a class, or with '' those without.")
@click.option("--group-by", metavar="KEY", callback=_group_by, help="Group by namespace, class or label=NAME.")
@click.option("-o", "--output", type=click.Choice(("json", "yaml", "html")), help="Print data or a page, not a table.")
@with_session
def report(
    session: Session, name: str, selector: str, class_name: str | None, group_by: str | None, output: str | None
) -> int:
    """Show for each cluster what a loss would cost, how far back it can be restored, and when that was last proven.

    The worst cluster comes first. The report reads only statuses, and creates nothing. The exit code is 3 if a cluster
    is Unprotected or Unknown, or if a recovery objective is missed or cannot be confirmed. It is 1 if you may not list
    the clusters of an application. A cluster that needs no backup declares `maxDataLoss: unlimited`.

    \b
      triad report -A
      triad report -A -l tier=production --group-by label=team
      triad report -A -o html > report.html
    """
    import msgspec

    from common.cli.backup.gone import gone_lines
    from common.cli.doctor.survey import Survey
    from common.cli.report.collect import collect
    from common.cli.report.groups import grouped
    from common.cli.report.text import report_lines
    from common.cli.report.wording import omissions

    if name and selector:
        raise click.UsageError("Pass either NAME or --selector.")
    survey = Survey(session.api, session.scope, name, selector)
    found = collect(survey, class_name)
    if group_by:
        found = grouped(found, group_by)
    if output == "html":
        from common.cli.report.page import render_page

        sys.stdout.buffer.write(render_page(found).encode())
    elif output:
        terminal.write_data(msgspec.to_builtins(found), output)
    elif found.clusters:
        terminal.show(report_lines(found))
    else:
        terminal.note("No clusters with data to back up were found.")
    if not output:
        terminal.show(gone_lines(found.gone_histories, epoch(found.time)))
    for text in omissions(found):
        terminal.warn(text)
    if not found.passes:
        return GATE_MATCHED
    # Only an application's first kind has objectives. The view role does not include all of the others.
    hides_objectives = any(application.clusters[0].key in survey.unlisted for application in survey.applications)
    return FAILED if hides_objectives else 0
