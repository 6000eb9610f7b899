"""Each emergency page is tested, and the alerts and `triad why` lead to it."""

import re

import pytest

from deploy.install.kubeconfig import ROOT
from tests.manual.reader import Block, code_blocks

PAGES = {f"emergencies/{page.name}" for page in (ROOT / "docs/emergencies").glob("*.md")}


@pytest.mark.parametrize(
    "files", ["tests/manual/emergencies/test_*.py", "deploy/monitoring/*.yaml", "*/cli/reasons.yaml"]
)
def test_the_files_name_exactly_the_emergency_pages(files):
    text = "".join(file.read_text() for file in ROOT.glob(files))
    assert set(re.findall(r"emergencies/[\w-]+\.md", text)) == PAGES


def test_code_blocks_are_found_by_heading_and_step():
    page = (
        "## Repair\n1. Run:\n\n    ```sh\n    # a comment\n    a \\\n      b\n    ```\n\nThen:\n\n```yaml\nc: 1\n```\n"
    )
    assert code_blocks(page) == [
        Block("Repair", 1, "sh", "# a comment\na \\\n  b\n"),
        Block("Repair", None, "yaml", "c: 1\n"),
    ]
