"""The names, the types and the use of the public interface."""

import ast
import inspect
import subprocess
import sys
from collections import Counter
from importlib import import_module
from pathlib import Path

import pytest

from tests.support.purity import read_modules
from tests.support.sdk import EXPORTS
from tests.support.signatures import exposed_types

ROOT = Path(__file__).parents[3]
EXAMPLES = ROOT / "deploy/examples"
NOT_EXPORTED = {
    ("common.kube.compare", "Manifest"),  # The same type as the exported Manifest.
    ("common.kube.exec_plugin", "ExecPlugin"),  # ClientConfig creates it from a kubeconfig, for its own use.
    ("common.storage.backends.records", "OpenRecords"),  # Only the core's classes read the owner of a folder.
    ("common.testing.kubernetes.cluster", "Cluster"),  # Only the base class of FakeKubernetes.
}
MISTAKES = {
    "tier_operator.py": {
        "spec.max_memory}": ("spec.max_memroy}", '"TierSpec" has no attribute "max_memroy"'),
        "TierStatus(priority_class=": ("TierStatus(class_name=", 'Unexpected keyword argument "class_name"'),
        ".metadata.name if": (".metadata.nmae if", '"ObjectMeta" has no attribute "nmae"'),
        "observe, analyze,": ("observe, lambda observed: observed.teir,", '"Observation" has no attribute "teir"'),
    },
    "postgres/postgres_operator/rules.py": {
        "observed.spec.size": ("observed.spec.szie", '"PostgresSpec" has no attribute "szie"'),
        "member.facts.replicas": ("member.facts.replica", '"Facts" has no attribute "replica"'),
    },
}


def imports(source):
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.ImportFrom):
            yield from ((node.module, alias.name) for alias in node.names)
        elif isinstance(node, ast.Import):
            yield from ((alias.name, "") for alias in node.names)


def with_their_types(names):
    """Add the public classes and aliases in the signatures of these names, and in theirs."""
    found = list(names)
    for module, name in found:
        if not inspect.ismodule(getattr(import_module(module), name)):
            types = {pair for pair in exposed_types(module, name) if pair[1][0].isupper() and not pair[1].isupper()}
            found += types - NOT_EXPORTED - set(found)
    return set(found)


@pytest.mark.parametrize("module", EXPORTS)
def test_all_names_resolve(module):
    assert EXPORTS[module]
    assert all(getattr(import_module(module), name) is not None for name in EXPORTS[module])


def test_each_name_has_one_module():
    counts = Counter(home for names in EXPORTS.values() for home in names.values())
    assert [home for home, count in counts.items() if count > 1] == []


def test_the_submodules_export_what_the_operators_need_and_nothing_else():
    sources = (text for name, text in read_modules(ROOT).items() if not name.startswith("common"))
    used = {EXPORTS[module][name] for text in sources for module, name in imports(text) if module in EXPORTS}
    stable = set(EXPORTS["common.sdk"].values())
    exported = {home for names in EXPORTS.values() for home in names.values()}
    assert exported - stable == with_their_types(used - stable) - stable


def test_every_type_in_a_public_signature_can_be_imported():
    exported = set(EXPORTS["common.sdk"].values())
    exposed = {found for pair in exported for found in exposed_types(*pair)}
    assert exposed - exported == NOT_EXPORTED


@pytest.mark.parametrize(
    ("name", "exposed"),
    [
        pytest.param("Operator", "Retained", id="field"),
        pytest.param("main", "JobCommand", id="parameter"),
        pytest.param("World", "Store", id="result of a method"),
        pytest.param("Conflict", "ApiError", id="base class"),
        pytest.param("ClusterSpec", "MaintenanceWindow", id="behind an alias"),
        pytest.param("Watch", "HasMeta", id="bound of a type variable"),
    ],
)
def test_signatures_are_searched_for_types(name, exposed):
    assert exposed in {found for _, found in exposed_types(*EXPORTS["common.sdk"][name])}


def test_a_rule_that_imports_it_does_not_load_the_client():
    script = "import sys; from common.sdk import Plan, wait; sys.exit('aiohttp' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", script], cwd=ROOT).returncode == 0


def test_the_examples_import_nothing_else_from_triad():
    found = {pair for path in EXAMPLES.rglob("*.py") for pair in imports(path.read_text())}
    assert {module for module, name in found if module.startswith("common") and name != "sdk"} == {"common.sdk"}


@pytest.mark.timeout(600)
def test_mypy_finds_mistakes_in_the_types_of_a_user(tmp_path):
    files = [tmp_path / Path(name).name for name in MISTAKES]
    for file, (name, mistakes) in zip(files, MISTAKES.items(), strict=True):
        text = (EXAMPLES / name).read_text()
        for right, (wrong, _) in mistakes.items():
            assert right in text
            text = text.replace(right, wrong)
        file.write_text(text)
    command = [sys.executable, "-m", "mypy", f"--cache-dir={tmp_path}/cache", *files]
    errors = subprocess.run(command, cwd=ROOT, capture_output=True, text=True).stdout
    assert [error for mistakes in MISTAKES.values() for _, error in mistakes.values() if error not in errors] == [], (
        errors
    )
