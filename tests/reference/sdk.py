"""The reference of common.sdk, from the source of each name."""

import ast
import re

from tests.reference.markdown import codes, escape, table, table_with_details
from tests.reference.operators import ROOT
from tests.support.signatures import defined_name, parse


def page():
    yield "# SDK"
    yield "The names of `common.sdk`. [Write an operator](../sdk/README.md) explains how they fit together."
    imports = (ROOT / "common/sdk/__init__.py").read_text().rpartition('"""')[2].lstrip()
    *groups, supporting = imports.split("# isort: split\n")
    for group in groups:
        yield heading(group)
        values = []
        sections = []
        for name, (node, text) in exports(group).items():
            if isinstance(node, ast.Assign | ast.TypeAlias):
                values.append((f"`{name}`", summary(node, text)))
            else:
                sections += section(node, text)
        yield table(("Name", "Description"), values)
        yield from sections
    yield heading(supporting)
    yield "The signatures above use these types, directly or through each other. Import them to annotate your code."
    rows = ((f"`{name}`", summary(*definition)) for name, definition in exports(supporting).items())
    yield table(("Name", "Description"), sorted(rows))


def heading(group):
    return "## " + group.partition("\n")[0].removeprefix("# ")


def exports(group):
    """Return the node and the docstring of each name that a group of lines imports."""
    imported = re.findall(r"from (\S+) import (\w+)", group)
    return {name: dict(definitions(parse(module)))[name] for module, name in imported}


def summary(node, text):
    return escape(text.partition("\n\n")[0] or describe_value(node.value))


def definitions(parent):
    """Yield the name of each definition, with its node and its docstring."""
    for node, following in zip(parent.body, [*parent.body[1:], None], strict=True):
        if isinstance(node, ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef):
            yield node.name, (node, ast.get_docstring(node) or "")
        elif isinstance(node, ast.Assign | ast.AnnAssign | ast.TypeAlias):
            described = isinstance(following, ast.Expr) and isinstance(following.value, ast.Constant)
            yield defined_name(node), (node, following.value.value if described else field_doc(node))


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
        if "StrEnum" in map(ast.unparse, node.bases):
            yield f"Values: {codes(name for name, _ in definitions(node) if name.isupper())}."
        yield from table_with_details(node.name, ("Member", "Description"), members(node))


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
