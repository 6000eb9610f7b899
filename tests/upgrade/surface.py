"""Prints the public Python names of the tree in the current directory, as JSON lines. baseline.py records them."""

import ast
import dataclasses
import importlib
import inspect
import json
import re
import sys
from pathlib import Path
from typing import TypeVar

import msgspec

# The modules of docs/reference/python.md.
PUBLIC = re.compile(
    r"common/(?!(cli|replicated|testing)/).*"
    r"|\w+/(api/.*|operator|analyze|server/act(/.*)?|(observation|observe|act|client)/cluster"
    r"|controllers/prometheus/(observation|observe|analyze)(/.*)?)"
)


def parameters(function):
    """Each parameter as `name`, `name=` if it has a default, `*name` if it is keyword-only. None if unknown."""
    try:
        signature = inspect.signature(function)
    except (TypeError, ValueError):
        return None
    return [
        "*" * (p.kind is p.KEYWORD_ONLY) + p.name + "=" * (p.default is not p.empty)
        for p in signature.parameters.values()
        if p.kind not in (p.VAR_POSITIONAL, p.VAR_KEYWORD)
    ]


def members(cls):
    """Public methods with their parameters, and public properties, fields and instance attributes with None."""
    found = {}
    if issubclass(cls, msgspec.Struct):
        found |= dict.fromkeys(cls.__struct_fields__)
    elif dataclasses.is_dataclass(cls):
        found |= dict.fromkeys(field.name for field in dataclasses.fields(cls))
    for base in reversed(cls.__mro__):
        if base.__module__.partition(".")[0].endswith(("common", "_operator")):
            for node in _definitions(base):
                if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
                    found |= {node.attr: None} if ast.unparse(node.value) == "self" else {}
            for name in vars(base):
                value = getattr(cls, name, None)
                found[name] = parameters(value) if inspect.isfunction(value) or inspect.ismethod(value) else None
    return {name: value for name, value in found.items() if not name.startswith("_")}


def _definitions(cls):
    tree = ast.parse(Path(sys.modules[cls.__module__].__file__).read_text())
    return [node for top in tree.body if getattr(top, "name", None) == cls.__name__ for node in ast.walk(top)]


def describe(value):
    if inspect.isclass(value):
        return {"parameters": parameters(value), "members": members(value)}
    return {"parameters": parameters(value)} if inspect.isfunction(value) else {}


def _defined(path):
    for node in ast.parse(path.read_text()).body:
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
            yield node.name
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            yield from (each.id for target in targets for each in ast.walk(target) if isinstance(each, ast.Name))


def surface():
    for path in sorted([*Path().glob("common/**/*.py"), *Path().glob("*_operator/**/*.py")]):
        parts = path.with_suffix("").parts
        if PUBLIC.fullmatch("/".join(parts)):
            module = importlib.import_module(".".join(parts).removesuffix(".__init__"))
            defined = module.__all__ if module.__name__ == "common.sdk" else _defined(path)
            public = {name: getattr(module, name) for name in defined if not name.startswith("_")}
            names = {name: describe(value) for name, value in public.items() if not isinstance(value, TypeVar)}
            yield [module.__name__, names]


if __name__ == "__main__":
    sys.path[0] = "."
    for line in surface():
        print(json.dumps(line))
