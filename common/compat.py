"""Keeps the Python names of earlier releases working, from the tables in aliases/.

An import hook serves modules that no longer exist, and adds the old names to the others when they are imported.
The public surface is declared in docs/reference/python.md.
"""

from __future__ import annotations

import functools
import inspect
import sys
import tomllib
from collections.abc import Mapping, Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from pathlib import Path
from types import ModuleType
from typing import Any

_FILES = [tomllib.loads(path.read_text()) for path in sorted(Path(__file__).with_name("aliases").glob("*.toml"))]
ALIASES = {
    section: {module: entry for file in _FILES for module, entry in file[section].items()} for section in _FILES[0]
}
_MODULES, _NAMES, _MEMBERS, _PARAMETERS = (ALIASES[key] for key in ("modules", "names", "members", "parameters"))


def install() -> None:
    """Register the import hook, once."""
    if _Finder not in sys.meta_path:
        sys.meta_path.insert(0, _Finder)


class _Finder:
    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if not any(name in table for table in ALIASES.values()):
            return None
        spec = PathFinder.find_spec(name, path, target)
        # A folder that only holds stale bytecode is found as a namespace package, which has no loader.
        if spec is None or spec.loader is None:
            spec = ModuleSpec(name, None, is_package=True)
        spec.loader = _Loader(spec.loader)  # type: ignore[assignment]
        return spec


class _Loader:
    """Runs a module's own loader, if the module still exists, and then adds its aliases."""

    def __init__(self, loader: Any) -> None:
        self._loader = loader

    def __getattr__(self, name: str) -> object:
        return getattr(self._loader, name)

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        name = module.__name__
        if self._loader is not None:
            self._loader.exec_module(module)
        if name in _MODULES or name in _NAMES:
            vars(module)["__getattr__"] = functools.partial(_resolve, module)
        for path, renamed in _PARAMETERS.get(name, {}).items():
            *owners, attribute = path.split(".")
            owner = functools.reduce(getattr, owners, module)
            setattr(owner, attribute, _accepting(vars(owner)[attribute], renamed))
        for class_name, renamed in _MEMBERS.get(name, {}).items():
            for old, new in renamed.items():
                setattr(getattr(module, class_name), old, _Member(new))


def _resolve(module: ModuleType, name: str) -> object:
    """An old name of the module: its own entry in the table, or else the same name in the module's successor."""
    names = _NAMES.get(module.__name__, {})
    successor = _MODULES.get(module.__name__)
    if name == "__all__":
        inherited = vars(import_module(successor)) if successor else ()
        return sorted(each for each in {*vars(module), *inherited, *names} if not each.startswith("_"))
    home, _, new = names.get(name, name).rpartition(".")
    home = home or successor or module.__name__
    if name.startswith("__") or new not in vars(target := import_module(home)):
        raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")
    return vars(target)[new]


class _Member:
    """The old name of a method, property or field."""

    def __init__(self, new: str) -> None:
        self._new = new

    def __get__(self, instance: object, owner: type) -> object:
        return getattr(owner if instance is None else instance, self._new)

    def __set__(self, instance: object, value: object) -> None:
        setattr(instance, self._new, value)


def _accepting(function: Any, renamed: Mapping[str, str]) -> Any:
    """The function, which also accepts the old names of its keyword arguments."""
    if isinstance(function, classmethod | staticmethod):
        return type(function)(_accepting(function.__func__, renamed))

    def call(*args: object, **kwargs: object) -> Any:
        # The old name wins, because dataclasses.replace passes the current value under the new one.
        for old in renamed.keys() & kwargs.keys():
            kwargs[renamed[old]] = kwargs.pop(old)
        return function(*args, **kwargs)

    async def call_async(*args: object, **kwargs: object) -> object:
        return await call(*args, **kwargs)

    return functools.wraps(function)(call_async if inspect.iscoroutinefunction(function) else call)
