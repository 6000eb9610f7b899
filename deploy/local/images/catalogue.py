"""All image recipes by name, and the default selection."""

from __future__ import annotations

import os
from collections.abc import Iterable, Sequence

from ..builds import Build, build_all
from ..progress import Schedule
from ..shell import Trouble
from . import elasticsearch, old_etcd, opensearch, operators, postgres, prebuilt, programs
from .oci import Image
from .recipe import Recipe

RECIPES = {
    recipe.name: recipe
    for recipe in (
        *programs.RECIPES,
        *prebuilt.RECIPES,
        *old_etcd.RECIPES,
        *operators.RECIPES,
        *elasticsearch.RECIPES,
        *opensearch.RECIPES,
        *postgres.RECIPES,
    )
}

# No pod runs without these, so they are always included.
NODE = ("pause", "busybox", "coredns")
# The S3 server comes first because it starts with the node.
DEFAULT = (
    "versitygw",
    "operators",
    "etcd-3.5.35",
    "etcd-3.6.16",
    "elasticsearch-8.19.0",
    "prometheus",
    "alertmanager",
    "config-reloader",
)
MANUAL_ETCD = "etcd-3.6.16"
"""The image and the build of the release in the manual's examples."""
DEMO_LATER = ("config-reloader", MANUAL_ETCD)
"""The images that the default demo compiles in the background, once its first cluster is ready."""


def chosen() -> list[str]:
    """Return the images named in `IMAGES`: `default` adds the default set, `none` selects only the node's images."""
    return os.environ.get("IMAGES", "").replace(",", " ").split() or ["default"]


def named(names: Iterable[str]) -> list[Recipe]:
    """Return the named recipes in order, without duplicates."""
    requested: list[str] = []
    for name in names:
        match name:
            case "default":
                requested += DEFAULT
            case "none":
                continue
            case _:
                requested.append(name)
    if unknown := sorted(set(requested) - set(RECIPES)):
        raise Trouble(f"no such image: {', '.join(unknown)}; there are {', '.join(RECIPES)}")
    return [RECIPES[name] for name in dict.fromkeys(requested)]


def builds(recipes: Iterable[Recipe]) -> list[Build]:
    """Return the builds that the recipes need."""
    return list(dict.fromkeys(build for recipe in recipes for build in recipe.builds))


def make(recipes: Sequence[Recipe]) -> list[Image]:
    """Build the images, reusing cached layers."""
    build_all(builds(recipes))
    schedule = Schedule([(f"image {recipe.name}", recipe.seconds) for recipe in recipes])
    return [schedule.run(recipe.make) for recipe in recipes]
