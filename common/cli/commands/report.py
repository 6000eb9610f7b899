"""`triad report`."""

from __future__ import annotations

import sys

import click

from common.cli import terminal
from common.cli.errors import FAILED, GATE_MATCHED
from common.cli.session import Session, all_namespaces_flag, with_session
from common.cli.suggestions import CLUSTER_NAME


@click.command()
@click.argument("name", required=False, default="", type=CLUSTER_NAME)
@all_namespaces_flag
@click.option("-o", "--output", type=click.Choice(("json", "yaml", "html")), help="Print data or a page, not a table.")
@with_session
def report(session: Session, name: str, output: str | None) -> int:
    """Show for each cluster what a loss would cost, how far back it can be restored, and when that was last proven.

    The worst cluster comes first. The report reads only statuses, and creates nothing. The exit code is 3 if a recovery
    objective is missed or cannot be confirmed, and 1 if you may not list the clusters of an application.

    \b
      triad report -A
      triad report -A -o html > report.html
    """
    import msgspec

    from common.cli.doctor.survey import Survey
    from common.cli.report.collect import collect
    from common.cli.report.text import report_lines
    from common.cli.report.wording import omissions

    survey = Survey(session.api, session.scope, name)
    found = collect(survey)
    if output == "html":
        from common.cli.report.page import render_page

        sys.stdout.buffer.write(render_page(found).encode())
    elif output:
        terminal.write_data(msgspec.to_builtins(found), output)
    elif found.clusters:
        terminal.show(report_lines(found))
    else:
        terminal.note("No clusters with data to back up were found.")
    for text in omissions(found):
        terminal.warn(text)
    if not found.meets_objectives:
        return GATE_MATCHED
    # Only an application's first kind has objectives. The view role does not include all of the others.
    hides_objectives = any(application.clusters[0].key in survey.unlisted for application in survey.applications)
    return FAILED if hides_objectives else 0
