"""The subjects of an operator refer to each other, so the order of imports is one of modules, not of folders."""

import ast
from graphlib import TopologicalSorter
from pathlib import Path

import pytest

from tests.support.purity import phase, read_modules

MODULES = {
    name: text for name, text in read_modules(Path(__file__).parents[3]).items() if not name.startswith("common")
}
MAY_IMPORT = {
    "api": {"api"},
    "pure": {"api", "pure"},
    "client": {"api", "pure", "client"},
    "jobs": {"api", "pure", "client", "jobs"},
    "observe": {"api", "pure", "client", "observe"},
    "act": {"api", "pure", "client", "observe", "act"},
    "controller": {"api", "pure", "client", "observe", "act", "controller"},
    "wiring": {"api", "pure", "client", "observe", "act", "controller", "wiring"},
    "cli": {"api", "pure", "client", "observe", "act", "controller", "wiring", "jobs", "cli"},
}


def imports(source):
    """The modules of the operators that a source text imports, also inside a function or only for its types."""
    names = set()
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            names.update(alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            members = (f"{node.module}.{alias.name}" for alias in node.names)
            names.update(member if member in MODULES else node.module for member in members)
    return names & MODULES.keys()


@pytest.fixture(scope="module")
def graph():
    return {name: imports(source) for name, source in MODULES.items()}


def forbidden(graph):
    edges = ((module, imported) for module in graph for imported in graph[module])
    return [f"{module} imports {imported}" for module, imported in edges if not may_import(module, imported)]


def may_import(module, imported):
    if module.endswith(("observation", "objects")) and imported.endswith("rules"):
        return False
    return phase(imported) in MAY_IMPORT[phase(module)]


def test_no_import_cycle_between_modules(graph):
    """A CycleError names the modules of the cycle."""
    assert set(TopologicalSorter(graph).static_order()) == set(MODULES)


def test_each_phase_imports_only_the_phases_below_it(graph):
    assert forbidden(graph) == []


@pytest.mark.parametrize(
    ("module", "source"),
    [
        ("etcd_operator.tls.rules", "from etcd_operator.tls import observe"),
        ("etcd_operator.tls.rules", "from etcd_operator.backup.jobs.keys import anything"),
        ("etcd_operator.tls.rules", "def rule():\n    import etcd_operator.cli.status"),
        ("etcd_operator.tls.observation", "from etcd_operator.tls.rules import anything"),
        ("etcd_operator.tls.observe_trust", "from etcd_operator.tls import act"),
        ("etcd_operator.backup.jobs.keys", "from etcd_operator.backup import observe"),
        ("etcd_operator.api.v1", "from etcd_operator.tls import observation"),
    ],
)
def test_an_import_against_the_order_is_found(module, source):
    assert len(forbidden({module: imports(source)})) == 1
