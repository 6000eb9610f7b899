"""Every public Python name of each release can still be imported and called with its old arguments.

After a move or a rename, add the old name to common/aliases/. Leave the baseline as it is.
"""

import enum
import importlib
import inspect
import subprocess
import sys

import msgspec
import pytest

from common.compat import ALIASES
from tests.upgrade.baseline import PYTHON, read_lines
from tests.upgrade.release import ROOT
from tests.upgrade.surface import members, parameters

MODULES = [
    pytest.param(module, names, id=f"{path.stem}/{module}")
    for path in sorted(PYTHON.glob("*.jsonl"))
    for module, names in read_lines(path)
]


def incompatibility(function, released):
    """Why a call that was valid for the released parameters could fail now, or None."""
    if released is None or isinstance(function, enum.EnumType):  # the parameters of an enum are Python's
        return None
    target = function.__init__ if inspect.isclass(function) else function
    table = ALIASES["parameters"].get(getattr(target, "__module__", None), {})
    renamed = table.get(target.__qualname__, {})
    fields = ALIASES["members"].get(function.__module__, {}).get(function.__name__, {})
    now = parameters(function)
    by_name = {each.strip("*="): (index, each) for index, each in enumerate(now)}
    released_names = {each.strip("*=") for each in released}
    for position, old in enumerate(released):
        name = old.strip("*=")
        if name in by_name and name in fields and fields[name] not in released_names:
            name = fields[name]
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


def test_old_plan_fields_are_accepted_and_read():
    from common.control.plan import News, Plan

    event = News("Normal", "Started", "Started")
    plan = Plan(look_again=5, news=(event,), figures={"size": 1})
    assert plan == Plan(requeue_after=5, events=(event,), metrics={"size": 1})
    assert (plan.look_again, plan.news, plan.figures) == (5, (event,), {"size": 1})
    assert msgspec.structs.replace(plan, look_again=None).requeue_after is None
    assert msgspec.structs.replace(plan, requeue_after=1).look_again == 1


def test_old_struct_fields_are_accepted_read_and_replaced():
    from common.snapshot.observation import ObservedSnapshots
    from es_operator.observation.workloads import Pod

    snapshots = ObservedSnapshots(told_failures=frozenset("a"))
    assert snapshots == ObservedSnapshots(reported_failures=snapshots.told_failures) != ObservedSnapshots()
    assert msgspec.structs.replace(snapshots, told=("b",)).reported == ("b",)
    assert {"said", "exit_error"} <= set(Pod.__struct_fields__)


def test_old_modules_parameters_and_members_reach_the_new_ones():
    from common.control import roles
    from common.control.operator import Reconciler
    from common.control.plan import Refused

    assert roles.Role is Reconciler
    refused = Refused("Invalid", "Invalid size", look_again=3)
    assert refused.look_again == refused.requeue_after == 3
    refused.look_again = 4
    assert refused.requeue_after == 4


def test_a_star_import_includes_the_old_names():
    names = {}
    exec("from common.control.roles import *\nfrom common.control.plan import *", names)
    assert {"Role", "Roles", "no_calls", "News", "together", "Plan"} <= names.keys()


def test_an_unknown_name_is_still_an_error():
    with pytest.raises(ImportError, match="cannot import name 'Nothing'"):
        from common.control.roles import Nothing  # noqa: F401
    with pytest.raises(ModuleNotFoundError):
        importlib.import_module("common.control.nothing")


@pytest.mark.parametrize("module", ["etcd_operator.api.care", "es_operator.client", "prom_operator.observe"])
def test_an_old_module_can_be_the_first_import(module):
    subprocess.run([sys.executable, "-c", f"from {module} import *"], cwd=ROOT, check=True)
