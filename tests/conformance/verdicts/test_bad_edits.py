"""Each bad edit gets the same reason, severity and remedy from all applications, in `triad plan` and in the status."""

import pytest

from common.resources.validate import format_path
from tests.conformance.shared_start import in_fork
from tests.conformance.verdicts.bad_edits import AGAINST_A_SCHEMA, BAD_EDITS
from tests.conformance.verdicts.clusters import APPLICATIONS, Finding, running_cluster


@pytest.fixture(scope="module", params=APPLICATIONS)
def cluster(request):
    with running_cluster(request.param) as running:
        harmless = running.edited("labels", {"team": "shop"})
        assert running.plan(harmless) == []
        assert running.apply(harmless) == []
        yield running


@pytest.mark.parametrize("name", BAD_EDITS)
def test_bad_edit(cluster, name):
    assert in_fork(lambda: check_verdict(cluster, BAD_EDITS[name])) == 0, "The captured stderr has the difference"


def test_the_edits_reach_the_operator(cluster):
    manifests = {name: cluster.edited(edit.setting, edit.value) for name, edit in BAD_EDITS.items()}
    rejected = {name for name, manifest in manifests.items() if not cluster.passes_schema(manifest)}
    assert rejected <= AGAINST_A_SCHEMA.keys()


def check_verdict(cluster, edit):
    reason = edit.reason
    field = "" if edit.field is None else format_path(cluster.settings[edit.setting]) + edit.field
    if cluster.is_annotation(edit.setting):  # it is no part of the spec, which therefore stays accepted
        reason = "InvalidAnnotation" if reason == "InvalidSpec" else reason
        field = format_path(cluster.settings[edit.setting])
    manifest = cluster.edited(edit.setting, edit.value)
    pods = cluster.pod_uids()

    planned = [shortened(finding, edit.remedy) for finding in cluster.plan(manifest)]
    severities = (edit.severity, "blocked") if edit.blocked else (edit.severity,)
    assert planned == [Finding(reason, edit.remedy, severity, field) for severity in severities]

    reported = {shortened(finding, edit.remedy) for finding in cluster.apply(manifest)}
    assert reported == {Finding(reason, edit.remedy)}

    if edit.severity == "error":
        assert cluster.pod_uids() == pods


def shortened(finding, remedy):
    """Drop what surrounds the remedy, such as the name of a schedule."""
    return finding._replace(message=remedy) if remedy in finding.message else finding
