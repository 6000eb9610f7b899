"""Defers the imports of the official Kubernetes client that the `triad` command does not need.

Any part of the client would otherwise load its OAuth and Google libraries, requests and pydantic. A module's
`__lazy_modules__` makes the named imports lazy (PEP 810), so whatever is used after all is still imported.
`sys.set_lazy_imports` would also affect the modules that are imported for their side effects.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType

_DEFERRED = {
    "kubernetes": ("kubernetes",),
    "kubernetes.client.configuration": ("multiprocessing",),
    "kubernetes.stream.ws_client": ("certifi", "requests.utils"),
}
"""By the importing module. The package's own name stands for `from . import`."""


def defer_unused_imports() -> None:
    """Defer them in the modules that have not been imported yet."""
    if _FINDER not in sys.meta_path:
        sys.meta_path.insert(0, _FINDER)


class _Loader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        vars(module)["__lazy_modules__"] = _DEFERRED[self.name]
        super().exec_module(module)


class _Finder:
    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path, target) if name in _DEFERRED else None
        if spec is None or not isinstance(spec.loader, SourceFileLoader):
            return None
        spec.loader = _Loader(name, spec.loader.path)
        return spec


_FINDER = _Finder()
