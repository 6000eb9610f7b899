"""Every label and annotation in the source, the chart and the manual is declared."""

import ast
import re
from pathlib import Path

from common.keys import DECLARED
from tests.support.purity import PACKAGES

ROOT = Path(__file__).parents[3]
KEY = re.compile(r"(?<![\w.-])((?:[a-z]+\.)*triad\.dev)/([A-Za-z0-9](?:[\w-]*\w)?)")
SUFFIXES = {".py", ".j2", ".yaml", ".tpl", ".json", ".md", ".txt", ".svg", ".sh"}
ETCD_RECORD = ROOT / "etcd_operator/auth/record.py"
"""Its names are a role and keys inside etcd."""
NOT_KEYS = re.compile(r"(data|example)\.triad\.dev/\w*v1|\w+\.data\.triad\.dev/.*|local\.triad\.dev/.*")
"""API versions, kubectl's names of resources, and the local test cluster."""


def keys_in(path):
    text = path.read_text().replace("annotations.triad", " triad").replace("\\.", ".")
    keys = (found[0] for found in KEY.finditer(text) if f"{found[1]}/*" not in DECLARED)
    return {key for key in keys if not NOT_KEYS.fullmatch(key)}


def test_every_key_is_declared():
    known = DECLARED.keys() | keys_in(ETCD_RECORD)
    paths = (path for folder in (*PACKAGES, "deploy", "docs") for path in (ROOT / folder).rglob("*"))
    texts = [ROOT / "README.md", *(path for path in paths if path.suffix in SUFFIXES)]
    assert [f"{path.relative_to(ROOT)}: {key}" for path in texts for key in keys_in(path) - known] == []


def test_the_code_takes_its_keys_from_the_declarations():
    paths = (path for package in PACKAGES for path in (ROOT / package).rglob("*.py") if path != ETCD_RECORD)
    literals = [
        f"{path.relative_to(ROOT)}:{node.lineno}"
        for path in paths
        if "triad.dev/" in path.read_text() and path.parent.name != "keys"
        for node in ast.walk(ast.parse(path.read_text()))
        if isinstance(node, ast.Constant) and re.fullmatch(r"triad\.dev/[\w-]*", str(node.value))
    ]
    assert literals == []


def test_released_keys_stay_declared():
    assert set((ROOT / "tests/golden/released_keys.txt").read_text().split()) <= DECLARED.keys()
