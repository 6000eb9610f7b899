"""What the modules of common.sdk export, from their source."""

import ast
from pathlib import Path

from common import sdk


def _exports(path):
    imports = (node for node in ast.parse(path.read_text()).body if isinstance(node, ast.ImportFrom))
    return {alias.asname: (node.module, alias.name) for node in imports for alias in node.names}


EXPORTS = {
    f"common.sdk.{path.stem}".removesuffix(".__init__"): _exports(path)
    for path in sorted(Path(sdk.__file__).parent.glob("*.py"))
}
"""For each module and each of its names, the module that it is imported from, and its name there."""
