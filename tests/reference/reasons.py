"""The conditions page, and the names in the source that it must explain. See common/cli/reasons.py."""

import ast
import re
from collections.abc import Iterable, Iterator
from functools import cache

from common.cli.reasons import NO_ARGUMENTS, sections
from tests.reference.markdown import link, table_with_details
from tests.reference.operators import OPERATORS, ROOT

FILES = {package: f"{package}/cli/reasons.yaml" for package in ("common", *OPERATORS.values())}
INTRODUCTION = """\
This page lists every condition type, and every reason that the operators put into a condition or an event.
`kubectl describe` shows both, and [`triad why`](../cli/status.md) shows what the operator waits for, with the remedy.
The message next to a reason names the affected object and is more specific than this page.

When the status or reason of a condition changes, the operator usually records an event with that reason. A step is
an action of the operator: `plan` and `why` print its name, which is also the reason of its event. Routine steps record
no event. If a reason is not listed for your application, look in the first sections, which apply to several operators.
A failed Job can also report a reason of Kubernetes, such as `DeadlineExceeded`."""

_CAMEL_CASE = re.compile(r"(?=.*[a-z])[A-Z][A-Za-z0-9]+")
_OTHER_CALLS = {"Column", "Link", "Resource", "TypeVar", "get", "getattr", "pop", "startswith", "endswith", "info"}


def documented(package: str) -> set[str]:
    return {name for section in sections(package) for name in section["entries"]}


def page() -> Iterator[str]:
    yield "# Conditions and events"
    yield INTRODUCTION
    yield "\n".join(f"- {', '.join(link(s['title'], s['title']) for s in sections(package))}" for package in FILES)
    for section in (section for package in FILES for section in sections(package)):
        yield f"## {section['title']}"
        yield section.get("text", "")
        yield from table_with_details(
            section["title"],
            (section.get("column", "Reason"), "Meaning", "What to do"),
            (
                (f"`{name}`", *NO_ARGUMENTS.fill(text).partition(" | ")[::2])
                for name, text in section["entries"].items()
            ),
        )


@cache
def in_source(package: str) -> set[str]:
    """The names in a package that may be a condition type, a reason or a step."""
    trees = _trees(package)
    classes = {node.name for tree in trees for node in ast.walk(tree) if isinstance(node, ast.ClassDef)}
    calls = steps(trees if package == "common" else [*trees, *_trees("common")])
    return {name for tree in trees for name in literals(tree)} | (calls & classes)


def findings() -> set[str]:
    """The names that `triad status` may report as a reason of its own."""
    files = (ROOT / "common/cli/status" / name for name in ("state.py", "crashes.py", "liveness.py"))
    return {name for file in files for name in literals(ast.parse(file.read_bytes()))}


@cache
def _trees(package: str) -> list[ast.Module]:
    """The modules of the operators. The `triad` command and the test kit only read conditions."""
    folder = ROOT / package
    files = (file for file in folder.rglob("*.py") if file.relative_to(folder).parts[0] not in ("cli", "testing"))
    return [ast.parse(file.read_bytes()) for file in files]


def literals(node: ast.AST) -> Iterator[str]:
    """CamelCase strings, except where they are only compared, looked up or written into a manifest."""
    children: Iterable[ast.AST] = ast.iter_child_nodes(node)
    match node:
        case ast.Constant(value=str(text)) if _CAMEL_CASE.fullmatch(text):
            yield text
        case ast.Compare() | ast.Set() | ast.MatchValue() | ast.JoinedStr() | ast.Assign(targets=[ast.Name("__all__")]):
            return
        case ast.ClassDef(name="OperationType" | "Exemption"):  # these have their own page
            return
        case ast.Subscript(value=value):
            children = [value]
        case ast.Dict(keys=keys, values=values):
            pairs = zip(keys, values, strict=True)
            children = [v for k, v in pairs if isinstance(v, ast.Call) or getattr(k, "value", "") == "reason"]
        case ast.Call(func=ast.Name(name) | ast.Attribute(attr=name)) if name in _OTHER_CALLS:
            children = [child for child in children if not isinstance(child, ast.Constant)]
    for child in children:
        yield from literals(child)


def steps(trees: Iterable[ast.AST]) -> set[str]:
    """The subclasses of Call that have no subclass themselves, and are printed under their class name."""
    classes = [node for tree in trees for node in ast.walk(tree) if isinstance(node, ast.ClassDef)]
    edges = {(ast.unparse(base).rpartition(".")[2], node.name) for node in classes for base in node.bases}
    found = {"Call"}
    while more := {child for parent, child in edges if parent in found} - found:
        found |= more
    renamed = {node.name for node in classes if any(map(_sets_printed_name, node.body))}
    return found - {parent for parent, _ in edges} - renamed


def _sets_printed_name(statement: ast.stmt) -> bool:
    return isinstance(statement, ast.AnnAssign) and ast.unparse(statement.target) == "printed_name"
