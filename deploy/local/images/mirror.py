"""The registry that the production profile moves all images to. No server runs there: the node has both names."""

from __future__ import annotations

MIRROR = "localhost:5000/mirror/"


def mirrored(reference: str) -> str:
    """Return the name of an image in the mirror, which includes its original registry."""
    if reference.startswith(MIRROR):
        return reference
    registry, _, rest = reference.partition("/")
    if not rest:
        registry = "docker.io"
        rest = f"library/{reference}"
    elif registry != "localhost" and {".", ":"}.isdisjoint(registry):
        registry = "docker.io"
        rest = reference
    return f"{MIRROR}{registry.replace(':', '-')}/{rest}"
