"""The operator's settings for Jobs, published in the description of its snapshot CRD. Pure.

The `triad` command needs them for its own Job. Its user may not read the operator's Deployment or the CRD, but the API
server serves the description to every authenticated user through OpenAPI.
"""

from __future__ import annotations

from collections.abc import Mapping

import msgspec
from msgspec import Struct

from common.json_types import JsonDict
from common.workload.manifests import decode_or_none
from common.workload.registry import IMAGE_VARIABLE, Registry

_HEADING = "\n\nThe operator's settings for Jobs: "


class JobDefaults(Struct, frozen=True, rename="camel", kw_only=True, omit_defaults=True):
    """What an operator applies to every Job."""

    image: str
    mirror: str = ""
    pull_secrets: tuple[str, ...] = ()
    assigned_uids: bool = False

    @property
    def registry(self) -> Registry:
        """The rewriting of images and pull secrets."""
        return Registry(mirror=self.mirror, pull_secrets=self.pull_secrets, operator_image=self.image)


def publish(crds: list[JsonDict], environment: Mapping[str, str], *, assigned_uids: bool) -> list[JsonDict]:
    """Add the settings to the snapshot CRD, if the environment names an image. Raises ValueError for a bad setting."""
    if not environment.get(IMAGE_VARIABLE):
        return crds
    registry = Registry.from_environment(environment)
    defaults = JobDefaults(
        image=registry.operator_image,
        mirror=registry.mirror,
        pull_secrets=registry.pull_secrets,
        assigned_uids=assigned_uids,
    )
    for crd in crds:
        if crd["spec"]["names"]["kind"].endswith("Snapshot"):
            for version in crd["spec"]["versions"]:
                version["schema"]["openAPIV3Schema"]["description"] += _HEADING + msgspec.json.encode(defaults).decode()
    return crds


def published(description: str) -> JobDefaults | None:
    """Return the settings in the description of a snapshot kind, if it has them."""
    return decode_or_none(description.partition(_HEADING)[2], JobDefaults)
