"""The reference pages match the code, and explain every field and reason."""

import ast
from pathlib import Path

import pytest
import yaml

from tests.reference import reasons, snippets
from tests.reference.operators import OPERATORS, ROOT, all_resources, element, fields, resources
from tests.reference.pages import PAGES, render

NOT_REASONS = Path(reasons.__file__).parent / "conditions/not_reasons.yaml"


@pytest.mark.parametrize("name", PAGES)
def test_page_is_up_to_date(name: str) -> None:
    if (ROOT / "docs/reference" / name).read_text(encoding="utf-8") != render(name):
        pytest.fail(f"docs/reference/{name} differs from the generator's output. Run `make docs`.")


@pytest.mark.parametrize("page", snippets.PAGES, ids=lambda page: page.name)
def test_code_blocks_of_the_sdk_come_from_tested_files(page: Path) -> None:
    text = page.read_text(encoding="utf-8")
    assert text == snippets.render(page), "Run `make docs`."
    assert "```python" not in snippets.BLOCK.sub("", text)


@pytest.mark.parametrize("package", OPERATORS.values())
def test_every_field_of_the_triad_api_has_a_description(package: str) -> None:
    described = {
        f"{resource.kind} {path}": bool(field.get("description"))
        for resource in resources(package)
        if resource.group == "data.triad.dev"
        for path, field in fields(resource.schema)
        if path not in ("apiVersion", "kind", "metadata")
    }
    assert described
    assert [field for field, found in described.items() if not found] == []


def related(package: str) -> list[str]:
    """A reason may be produced in the core and explained for one operator, or the reverse."""
    return list(reasons.FILES) if package == "common" else [package, "common"]


def not_reasons() -> set[str]:
    names = {name for group in yaml.safe_load(NOT_REASONS.read_text()).values() for name in group}
    for resource in all_resources():
        names.add(resource.kind)
        names.update(value for _, field in fields(resource.schema) for value in element(field)[0].get("enum", ()))
    return names


@pytest.mark.parametrize("package", reasons.FILES)
def test_every_reason_in_the_source_is_explained(package: str) -> None:
    missing = reasons.in_source(package).difference(not_reasons(), *map(reasons.documented, related(package)))
    assert sorted(missing) == [], f"Explain these in {reasons.FILES[package]}, or list them in {NOT_REASONS.name}"


@pytest.mark.parametrize("package", reasons.FILES)
def test_every_explained_reason_is_in_the_source(package: str) -> None:
    stale = reasons.documented(package).difference(reasons.findings(), *map(reasons.in_source, related(package)))
    assert sorted(stale) == [], f"Remove these from {reasons.FILES[package]}"


def test_reasons_are_found_whatever_the_function_is_called() -> None:
    source = """
CONSTANT = "Constant"
anything("Argument", code="Keyword" if phase == "Compared" else "Otherwise")
status = {"reason": "Value", "kind": "Manifest"}
"""
    assert set(reasons.literals(ast.parse(source))) == {"Constant", "Argument", "Keyword", "Otherwise", "Value"}


def test_steps_are_the_concrete_subclasses_of_call() -> None:
    source = "class Base(plan.Call): ...\nclass Indirect(Base): ...\nclass Direct(Call): ...\nclass Other(Struct): ..."
    assert reasons.steps([ast.parse(source)]) == {"Indirect", "Direct"}


def test_a_call_with_a_printed_name_is_a_step_under_that_name_only() -> None:
    tree = ast.parse('class Renamed(Call):\n    printed_name: ClassVar[str] = "Released"')
    assert reasons.steps([tree]) | set(reasons.literals(tree)) == {"Released"}
