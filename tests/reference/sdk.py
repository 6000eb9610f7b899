"""The reference of common.sdk, from the source of each name."""

import ast
import re
from importlib.util import find_spec
from pathlib import Path

from tests.reference.markdown import escape, table
from tests.reference.operators import ROOT


def page():
    yield "# SDK"
    yield "The names of `common.sdk`. [Write an operator](../sdk/README.md) explains how they fit together."
    for group in (ROOT / "common/sdk/__init__.pyi").read_text().split("# isort: split\n"):
        yield "## " + group.partition("\n")[0].removeprefix("# ")
        values, sections = [], []
        for module, name in re.findall(r"from (\S+) import (\w+)", group):
            node, text = dict(definitions(ast.parse(Path(find_spec(module).origin).read_text())))[name]
            if isinstance(node, ast.Assign):
                values.append((f"`{name}`", escape(text or describe_value(node.value))))
            else:
                sections += section(node, text)
        yield table(("Name", "Description"), values)
        yield from sections


def definitions(parent):
    """Yield the name of each definition, with its node and its docstring."""
    for node, following in zip(parent.body, [*parent.body[1:], None], strict=True):
        if isinstance(node, ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef):
            yield node.name, (node, ast.get_docstring(node) or "")
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            target = node.targets[0] if isinstance(node, ast.Assign) else node.target
            described = isinstance(following, ast.Expr) and isinstance(following.value, ast.Constant)
            yield ast.unparse(target), (node, following.value.value if described else field_doc(node))


def field_doc(node):
    calls = (n for n in ast.walk(node) if isinstance(n, ast.Call) and ast.unparse(n.func) == "doc")
    return next((ast.literal_eval(call.args[0]) for call in calls), "")


def describe_value(value):
    is_resource = isinstance(value, ast.Call) and ast.unparse(value.func) == "Resource"
    return f"The resource type of {ast.literal_eval(value.args[2])}." if is_resource else f"`{ast.unparse(value)}`"


def signature(node):
    arguments = re.sub(r"^self(, )?", "", ast.unparse(node.args))
    return f"{'async ' * isinstance(node, ast.AsyncFunctionDef)}{node.name}({arguments}) -> {ast.unparse(node.returns)}"


def section(node, text):
    yield f"### {node.name}"
    if not isinstance(node, ast.ClassDef):
        yield f"```python\n{signature(node)}\n```"
    yield from map(escape, text.split("\n\n"))
    if isinstance(node, ast.ClassDef):
        yield table(("Member", "Description"), members(node))


def members(parent):
    for name, (node, text) in definitions(parent):
        if name.startswith("_") or isinstance(node, ast.Assign):
            continue
        if isinstance(node, ast.AnnAssign):
            annotation = node.annotation
            if ast.unparse(annotation).startswith(("object", "ClassVar")):
                continue
            if ast.unparse(annotation).startswith("Annotated["):
                annotation = annotation.slice.elts[0]
            shown = f"{name}: {ast.unparse(annotation)}"
        else:
            is_property = any("property" in ast.unparse(decorator) for decorator in node.decorator_list)
            shown = f"{name}: {ast.unparse(node.returns)}" if is_property else signature(node)
        yield f"`{shown}`", escape(text.partition("\n\n")[0])
