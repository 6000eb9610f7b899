"""Prints the names of `common.sdk` in the current directory, as a JSON line. baseline.py records them.

The other public names are a closed set, which the baselines up to 53ca8b5c hold (docs/reference/python.md).
"""

import ast
import dataclasses
import importlib
import inspect
import json
import sys
from pathlib import Path

import msgspec


def parameters(function):
    """Each parameter as `name`, `name=` if it has a default, `*name` if it is keyword-only. None if unknown."""
    try:
        signature = inspect.signature(function)
    except TypeError, ValueError:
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


if __name__ == "__main__":
    sys.path[0] = "."
    sdk = importlib.import_module("common.sdk")
    print(json.dumps([sdk.__name__, {name: describe(getattr(sdk, name)) for name in sdk.__all__}]))
