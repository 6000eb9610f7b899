"""Each emergency page is tested, and the alerts and `triad why` lead to it."""

import re

import pytest
import yaml

from common.cli.reasons import explain
from deploy.install.kubeconfig import ROOT
from tests.manual.reader import Block, code_blocks

PAGES = {f"emergencies/{page.name}" for page in (ROOT / "docs/emergencies").glob("*.md")}
EMERGENCY_PAGE = re.compile(r"emergencies/[\w-]+\.md")


def alert_descriptions() -> list[tuple[str, str]]:
    return [
        (rule["alert"], rule["annotations"]["description"])
        for file in sorted(ROOT.glob("deploy/monitoring/*.yaml"))
        for group in yaml.safe_load(file.read_text())["spec"]["groups"]
        for rule in group["rules"]
        if "alert" in rule
    ]


def runbooks() -> dict[str, str]:
    text = "".join(page.read_text() for page in ROOT.glob("docs/*runbooks.md"))
    return dict(re.findall(r"^### (\w+)\n(.*?)(?=^#|\Z)", text, re.M | re.S))


@pytest.mark.parametrize(
    "files", ["tests/manual/emergencies/test_*.py", "deploy/monitoring/*.yaml", "*/cli/reasons.yaml"]
)
def test_the_files_name_exactly_the_emergency_pages(files):
    text = "".join(file.read_text() for file in ROOT.glob(files))
    assert set(EMERGENCY_PAGE.findall(text)) == PAGES


def test_an_alert_names_the_emergency_pages_of_its_runbook():
    runbook_of = runbooks()
    for alert, description in alert_descriptions():
        assert set(EMERGENCY_PAGE.findall(description)) == set(EMERGENCY_PAGE.findall(runbook_of[alert])), alert


def test_the_pages_that_alerts_name_exist():
    named = {page for _, description in alert_descriptions() for page in re.findall(r"docs/\S+\.md", description)}
    assert named
    assert [page for page in named if not (ROOT / page).is_file()] == []


@pytest.mark.parametrize(
    ("package", "reason", "page"),
    [
        ("etcd_operator", "WaitingForMembers", "etcd-quorum"),
        ("etcd_operator", "QuorumLost", "etcd-quorum"),
        ("etcd_operator", "DataLost", "etcd-quorum"),
        ("etcd_operator", "RebuildFailed", "etcd-quorum"),
        ("etcd_operator", "NoQuorum", "etcd-quorum"),
        ("es_operator", "Red", "elasticsearch-red"),
        ("es_operator", "VolumeNodeLost", "elasticsearch-red"),
        ("es_operator", "PVCTerminating", "pvc-terminating"),
        ("prom_operator", "VolumeNodeLost", "prometheus-data"),
        ("prom_operator", "CoverageShrank", "prometheus-data"),
    ],
)
def test_the_remedy_of_a_reason_names_its_emergency_page(package, reason, page):
    assert f"docs/emergencies/{page}.md" in explain(package, reason).remedy


def test_code_blocks_are_found_by_heading_and_step():
    page = (
        "## Repair\n1. Run:\n\n    ```sh\n    # a comment\n    a \\\n      b\n    ```\n\nThen:\n\n```yaml\nc: 1\n```\n"
    )
    assert code_blocks(page) == [
        Block("Repair", 1, "sh", "# a comment\na \\\n  b\n"),
        Block("Repair", None, "yaml", "c: 1\n"),
    ]
