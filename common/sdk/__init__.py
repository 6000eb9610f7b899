"""The public interface for writing an operator. __init__.pyi lists its names; see docs/sdk.

Each name is imported on first use, so that pure rules and short-lived Jobs do not load the Kubernetes client.
"""

import os
import re
from importlib import import_module

with open(os.path.join(os.path.dirname(__file__), "__init__.pyi")) as _stub:
    _MODULES = {name: module for module, name in re.findall(r"^from (\S+) import (\w+)", _stub.read(), re.MULTILINE)}
__all__ = sorted(_MODULES)


def __getattr__(name: str) -> object:
    if name not in _MODULES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return globals().setdefault(name, getattr(import_module(_MODULES[name]), name))
