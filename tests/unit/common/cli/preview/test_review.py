"""The output for pull requests."""

import pytest
from msgspec.structs import replace

from common.cli.preview.result import Preview, Rejection, Report
from common.cli.preview.review import MARKER, MAX_COMMENT_LENGTH, markdown, workflow_commands
from common.engine.forecast.result import DataLoss, Forecast, Restart
from common.manifests.document import Finding

BROKEN = """\
apiVersion: data.triad.dev/v1
kind: EtcdCluster
metadata: {name: db}
spec:
  version: 3.6.16
  size: 2
  snapshots:
    - name: nightly
      schedule: "30 25 * * *"
      destination: {bucket: backups}
"""


def updated(name, **effects):
    return Preview("data.triad.dev/v1", "EtcdCluster", "team", name, "update", forecast=Forecast(**effects))


def test_annotations_have_the_file_and_the_line(plan):
    code, out, _ = plan(BROKEN, "--offline", "-o", "github")
    assert code == 1
    assert [line.rpartition("::")[0] for line in out.splitlines()] == [
        "::error file=db.yaml,line=9,title=EtcdCluster default/db",
        "::warning file=db.yaml,line=1,title=EtcdCluster default/db",
        "::notice file=db.yaml,line=1,title=EtcdCluster default/db",
    ]


def test_input_that_cannot_be_read_is_reported_in_both_forms(plan):
    assert plan("a: b\n\tc: d\n", "--offline", "-o", "github")[1].startswith("::error file=db.yaml,line=2,")
    code, out, _ = plan("", "--offline", "-o", "markdown")
    assert (code, out) == (1, f"{MARKER}\n\n### triad plan failed\n\n```text\nThe input has no objects.\n```\n")


def test_text_cannot_become_a_command_or_markup():
    report = Report(findings=[Finding("a,b:c.yaml", 3, "", "100%\n::stop-commands::x ```\n@all \x1b")])
    assert list(workflow_commands(report)) == [
        "::error file=a%2Cb%3Ac.yaml,line=3,title=triad plan::100%25%0A::stop-commands::x ```%0A@all \\x1b"
    ]
    assert markdown(report).endswith("````diff\n- error: a,b:c.yaml:3: 100% ::stop-commands::x ``` @all \\x1b\n````\n")


def test_long_comment_fits_and_starts_with_what_matches_the_gate():
    harmless = [updated(f"db{number}", messages=("x" * 100,)) for number in range(1000)]
    report = Report([*harmless, updated("last", restarts=(Restart("last-0", "why", 1),))], gates=["restart"])
    text = markdown(report)
    assert len(text) < 65536
    assert text.index("the plan matches restart") < text.index("team/last") < text.index("team/db0 ")
    assert "more sections do not fit" in text
    assert next(workflow_commands(report)) == "::error title=triad plan::--fail-on: the plan matches restart."


ERRORS = tuple(Finding("db.yaml", line, "spec", "mistake " + "x" * 150) for line in range(1, 601))
MANY_ERRORS = {
    "in the files": Report(findings=ERRORS),
    "in one resource": Report([replace(updated("db"), findings=ERRORS)]),
    "in many resources": Report([replace(updated(f"db{e.line}"), findings=(e,)) for e in ERRORS]),
    "rejections": Report([replace(updated(f"db{e.line}"), rejection=Rejection("operator", e)) for e in ERRORS]),
}


def with_losses(report, count):
    losses = tuple(DataLoss("PersistentVolumeClaim", f"data-{number}", "scaled down") for number in range(count))
    return replace(report, previews=[*report.previews, updated("last", data_loss=losses)])


@pytest.mark.parametrize("where", MANY_ERRORS)
def test_long_comment_has_all_data_loss_then_the_first_errors_and_counts_the_rest(where):
    text = markdown(with_losses(MANY_ERRORS[where], 300))
    assert len(text) <= MAX_COMMENT_LENGTH
    assert text.count("- data loss:") == 300
    assert text.rindex("- data loss:") < text.index("db.yaml:1:") < text.index("db.yaml:50:")
    assert f"{600 - text.count('mistake')} more errors do not fit" in text


def test_data_loss_that_cannot_fit_is_counted_and_leaves_room_for_errors():
    text = markdown(with_losses(MANY_ERRORS["in the files"], 2000))
    assert len(text) <= MAX_COMMENT_LENGTH
    assert f"{2000 - text.count('- data loss:')} more losses of data" in text
    assert "db.yaml:1:" in text
