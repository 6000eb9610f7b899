"""Finds the types of triad that a public name exposes in its signatures, from the source."""

import ast
from functools import cache
from importlib.util import find_spec
from pathlib import Path

FUNCTIONS = ast.FunctionDef | ast.AsyncFunctionDef


@cache
def parse(module):
    return ast.parse(Path(find_spec(module).origin).read_text())


def defined_name(node):
    if isinstance(node, ast.Assign):
        return ast.unparse(node.targets[0])
    if isinstance(node, ast.AnnAssign):
        return ast.unparse(node.target)
    if isinstance(node, ast.TypeAlias):
        return node.name.id
    return getattr(node, "name", "")


def find_definition(module, name):
    """Return the module and the node that define a name, which may be dotted. None if it is not triad's."""
    first, _, rest = name.partition(".")
    for node in parse(module).body:
        if defined_name(node) == first:
            return module, node
    for node in ast.walk(parse(module)):
        if isinstance(node, ast.ImportFrom) and node.module.startswith("common") and node.module != module:
            for alias in node.names:
                if (alias.asname or alias.name) == first:
                    found = find_definition(node.module, alias.name)
                    return found or find_definition(f"{node.module}.{alias.name}", rest)
    return None


def annotations(node):
    """Yield the type expressions in the public signatures of a definition."""
    yield from (parameter.bound for parameter in getattr(node, "type_params", ()))
    if isinstance(node, FUNCTIONS):
        yield from (argument.annotation for argument in ast.walk(node.args) if isinstance(argument, ast.arg))
        yield node.returns
    elif isinstance(node, ast.AnnAssign):
        yield node.annotation
    elif isinstance(node, ast.Assign | ast.TypeAlias):
        yield node.value
    elif isinstance(node, ast.ClassDef):
        yield from node.bases
        for member in node.body:
            name = defined_name(member)
            if not isinstance(member, ast.Assign) and (name.endswith("__") or not name.startswith("_")):
                yield from annotations(member)


def names(annotation):
    if isinstance(annotation, ast.Name | ast.Attribute):
        yield ast.unparse(annotation)
    elif isinstance(annotation, ast.Subscript) and ast.unparse(annotation.value) == "Annotated":
        yield from names(annotation.slice.elts[0])
    elif isinstance(annotation, ast.Call):
        yield from names(annotation.func)
    elif annotation is not None:
        for child in ast.iter_child_nodes(annotation):
            yield from names(child)


def is_transparent(node):
    """Whether a definition only stands for other types: a type variable, or a type with a field's validation."""
    return isinstance(node, ast.Assign) and ast.unparse(node.value).startswith(("TypeVar(", "Annotated["))


def exposed_types(module, name):
    """Yield the module and the name of each class or alias in the signatures of a name."""
    module, node = find_definition(module, name)
    for used in {used for annotation in annotations(node) for used in names(annotation)}:
        origin, definition = find_definition(module, used) or (None, None)
        if definition is None or isinstance(definition, FUNCTIONS):
            continue
        if is_transparent(definition):
            yield from exposed_types(origin, defined_name(definition))
        else:
            yield origin, defined_name(definition)
