"""Finds I/O, clocks and randomness in the pure modules of an operator and in all first-party code that they import.

A module is pure unless its path marks it as effectful, so a new module or subject is checked without being listed.
Imports are compared with an allowlist, so a new client library fails the check as well.
"""

import ast
from functools import cache

from tests.support.sdk import EXPORTS

PACKAGES = ("common", "etcd_operator", "es_operator", "prom_operator")
WIRING = {
    *("__main__", "operator", "watches"),
    *("prom_operator.crd_diff", "prom_operator.flags", "prom_operator.scope", "prom_operator.kubelet.flags"),
}
PURE_LIBRARIES = {
    *("__future__", "abc", "base64", "binascii", "bisect", "calendar", "collections", "contextlib", "copy"),
    *("dataclasses", "datetime", "decimal", "difflib", "enum", "fnmatch", "fractions", "functools", "graphlib"),
    *("hmac", "ipaddress", "itertools", "json", "math", "operator", "posixpath", "re", "shlex", "string", "struct"),
    *("textwrap", "types", "typing", "unicodedata", "urllib.parse", "zlib", "zoneinfo", "ast", "gzip", "hashlib"),
    *("jinja2", "msgspec", "yaml"),
}
CLOCKS = {"now", "utcnow", "today"}
IMPURE_BUILTINS = {"open", "print", "input", "__import__", "eval", "exec"}


def read_modules(root):
    """The source text of every first-party module, by dotted name."""
    paths = (path for package in PACKAGES for path in sorted((root / package).rglob("*.py")))
    return {".".join(p.relative_to(root).with_suffix("").parts).removesuffix(".__init__"): p.read_text() for p in paths}


def phase(module):
    """What a module of an operator may do. Its folder is its subject, so its name says this."""
    _, *parts = module.split(".")
    if module in WIRING or (len(parts) == 1 and parts[0] in WIRING):
        return "wiring"
    if parts[:1] in (["api"], ["client"], ["cli"]):
        return parts[0]
    if "jobs" in parts:
        return "jobs"
    first_word = module.rpartition(".")[2].partition("_")[0]
    return first_word if first_word in ("observe", "act", "controller") else "pure"


def must_be_pure(module):
    package, *parts = module.split(".")
    if module.startswith("common.replicated."):
        return parts[1] not in {"jobs", "refresh_volume", "observe", "operator", "runs", "rehearsal"}
    if module.startswith("common.features.volumes."):
        return parts[2] not in {"observe", "default_class"}
    return package != "common" and bool(parts) and phase(module) in ("api", "pure")


def violations(modules, allowed=frozenset()):
    """One line for each impurity, with the imports that lead to it. `allowed` holds (module, library) pairs."""
    queue = [(name,) for name in modules if must_be_pure(name)]
    visited = {chain[0] for chain in queue}
    found = []
    for chain in queue:
        module = chain[-1]
        for node in _relevant(modules[module]):
            problems = [_impurity(node)]
            for name in _imported(node, module, modules):
                if name in modules:
                    if name not in visited:
                        visited.add(name)
                        queue.append((*chain, name))
                elif not {name, name.partition(".")[0]} & PURE_LIBRARIES and (module, name) not in allowed:
                    problems.append(f"imports {name}")
            found += [f"{' -> '.join(chain)}:{node.lineno} {problem}" for problem in problems if problem]
    return found


@cache
def _relevant(source):
    nodes = _executed(ast.parse(source))
    return [node for node in nodes if isinstance(node, ast.Import | ast.ImportFrom) or _impurity(node)]


def _executed(node):
    """All nodes except those under `if TYPE_CHECKING:`."""
    for child in ast.iter_child_nodes(node):
        if not (isinstance(child, ast.If) and ast.unparse(child.test) == "TYPE_CHECKING"):
            yield child
            yield from _executed(child)


def _imported(node, module, modules):
    if isinstance(node, ast.Import):
        names = [alias.name for alias in node.names]
    elif isinstance(node, ast.ImportFrom):
        if node.module in EXPORTS:  # it imports each name on first use
            return [name for lazy in _lazy_imports(node) for name in _imported(lazy, module, modules)]
        base = "." * node.level + (node.module or "")
        names = [base, *(name for alias in node.names if (name := f"{base}.{alias.name}") in modules)]
    else:
        return []
    # Importing a module also runs the __init__.py of each package above it.
    parents = [name.rsplit(".", n)[0] for name in names if name in modules for n in range(1, name.count(".") + 1)]
    return [name for name in dict.fromkeys(names + parents) if name != module]


def _lazy_imports(node):
    for alias in node.names:
        home, name = EXPORTS[node.module][alias.name]
        yield ast.ImportFrom(home, [ast.alias(name)], 0)


def _impurity(node):
    match node:
        case ast.Await() | ast.AsyncFor() | ast.AsyncWith():
            return "awaits"
        case ast.Call(func=ast.Attribute(attr=name)) if name in CLOCKS:
            return "reads the clock"
        case ast.Attribute(value=ast.Name(id="datetime" | "date"), attr=name) if name in CLOCKS:
            return "reads the clock"
        case ast.Call(func=ast.Name(id=name)) if name in IMPURE_BUILTINS:
            return f"calls {name}()"
    return None
