"""The manifests of the histories, and how their statuses are read."""

import json

import pytest
import yaml

from tests.chaos.histories.actions import PROFILES, after
from tests.chaos.histories.applications import APPLICATIONS
from tests.chaos.histories.applications.application import PASSWORD_MANIFEST
from tests.chaos.histories.destination import Destination
from tests.chaos.histories.preview import triad_plan
from tests.chaos.histories.sequence import History


def application_of(name, scratch):
    options = PROFILES[name].options
    return APPLICATIONS[name](options, None, Destination(None, "default", options), scratch)


@pytest.mark.parametrize("name", PROFILES)
def test_the_operator_accepts_the_manifest_and_starts_the_expected_members(name, tmp_path):
    application = application_of(name, tmp_path)
    desired = History(name, 2, application.options).initial
    for action in PROFILES[name].actions:
        desired = after(action, desired, PROFILES[name]) or desired
    path = tmp_path / "manifests.yaml"
    path.write_text(yaml.safe_dump_all([PASSWORD_MANIFEST, *application.manifests(desired)]))
    output, errors = triad_plan(["--offline", "-f", str(path), "-o", "json"], application.register())
    (resource,) = (one for one in json.loads(output)["resources"] if one["kind"] == application.kind)
    assert (resource["rejection"], errors) == (None, "")
    assert application.expected(desired).members <= set(resource["added"])


@pytest.mark.parametrize(
    ("name", "types", "generation", "ready"),
    [
        ("etcd", ["Ready"], 2, True),
        ("etcd", ["Ready"], 1, False),
        ("prometheus", ["Available", "Reconciled"], 2, True),
        ("prometheus", ["Available"], 2, False),
        ("prometheus", ["Available", "Reconciled", "OperationsInProgress"], 2, False),
    ],
)
def test_ready_needs_the_conditions_of_the_current_generation(name, types, generation, ready, tmp_path):
    conditions = [{"type": one, "status": "True", "reason": "Any", "observedGeneration": generation} for one in types]
    resource = {"metadata": {"generation": 2}, "spec": {"paused": False}, "status": {"conditions": conditions}}
    assert application_of(name, tmp_path).status(resource).ready is ready
