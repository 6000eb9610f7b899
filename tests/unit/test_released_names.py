"""Every public Python name of each release can still be imported and called with its old arguments.

After a move or a rename, add the old name to common/aliases.toml. Leave the baseline as it is.
"""

import importlib
import inspect

import pytest

from common.compat import ALIASES
from tests.upgrade.baseline import PYTHON, read_lines
from tests.upgrade.surface import members, parameters

MODULES = [
    pytest.param(module, names, id=f"{path.stem}/{module}")
    for path in sorted(PYTHON.glob("*.jsonl"))
    for module, names in read_lines(path)
]


def incompatibility(function, released):
    """Why a call that was valid for the released parameters could fail now, or None."""
    if released is None:
        return None
    target = function.__init__ if inspect.isclass(function) else function
    table = ALIASES["parameters"].get(getattr(target, "__module__", None), {})
    renamed = table.get(target.__qualname__, {})
    now = parameters(function)
    by_name = {each.strip("*="): (index, each) for index, each in enumerate(now)}
    for position, old in enumerate(released):
        name = old.strip("*=")
        if name in by_name and name in ALIASES["members"].get(function.__module__, {}).get(function.__name__, {}):
            name = ALIASES["members"][function.__module__][function.__name__][name]
        index, new = by_name.pop(renamed.get(name, name), (None, None))
        if new is None:
            return f"lost {name}"
        if not old.startswith("*") and (index != position or new.startswith("*")):
            return f"moved {name}"
        if old.endswith("=") and not new.endswith("="):
            return f"requires {name}"
    return next((f"requires {name}" for name, (_, new) in by_name.items() if not new.endswith("=")), None)


@pytest.mark.parametrize(("module_name", "names"), MODULES)
def test_released_names_keep_working(module_name, names):
    module = importlib.import_module(module_name)
    problems = {}
    for name, released in names.items():
        if not hasattr(module, name) or inspect.ismodule(value := getattr(module, name)):
            problems[name] = "missing"
            continue
        problems[name] = incompatibility(value, released.get("parameters"))
        present = members(value) if "members" in released else {}
        for member, signature in released.get("members", {}).items():
            found = member in present
            problems[f"{name}.{member}"] = (
                incompatibility(getattr(value, member, None), signature) if found else "missing"
            )
    assert {name: problem for name, problem in problems.items() if problem} == {}
