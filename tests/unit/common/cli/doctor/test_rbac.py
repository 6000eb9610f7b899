"""The permissions that doctor expects are those that triad ships."""

from pathlib import Path

import pytest
import yaml

from common.cli.applications import applications
from common.cli.doctor.rbac import command_permissions, operator_permissions
from common.cli.main import COMMANDS

DEPLOY = Path(__file__).parents[5] / "deploy"


@pytest.mark.parametrize("application", applications(), ids=lambda application: application.title)
def test_the_manifest_and_the_chart_grant_what_an_operator_is_expected_to_have(application):
    name = application.title.lower()
    manifests = yaml.safe_load_all((DEPLOY / name / "deployment.yaml").read_text())
    cluster_role = next(found["rules"] for found in manifests if found["kind"] == "ClusterRole")
    role = yaml.safe_load((DEPLOY / f"helm/triad/files/rbac/{name}.yaml").read_text())["namespaced"]
    needed = {(v, r.group, f"{r.plural}/{sub}".removesuffix("/")) for v, r, sub in operator_permissions(application)}
    assert {("watch", "", "pods"), ("create", "apps", "statefulsets")} <= needed
    assert ("create", "policy", "poddisruptionbudgets") in needed or name == "prometheus"  # optional there
    for rules in (cluster_role, role):
        granted = {
            (v, g, r) for rule in rules for v in rule["verbs"] for g in rule["apiGroups"] for r in rule["resources"]
        }
        assert needed - granted == set()


def test_every_command_that_reaches_the_cluster_is_checked():
    assert set(command_permissions(applications())) == set(COMMANDS) - {"completion", "schemas"}
