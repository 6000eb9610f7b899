"""What the API server says about itself, for an observation. Every authenticated client may ask."""

from __future__ import annotations

import re
from contextlib import suppress

from msgspec import Struct

from common.kube.lookup import Lookup, LookupForbidden
from common.kube.resource import Resource

OPENSHIFT_GROUP = "security.openshift.io"


class _RootEndpoint(Resource, frozen=True):
    """An endpoint that is no resource, such as /version."""

    def path(self, namespace: str | None = None, name: str | None = None, subresource: str | None = None) -> str:
        return f"/{name}"


_ROOT = _RootEndpoint("", "", "", "")


class _ServerVersion(Struct, rename="camel"):
    git_version: str


async def kubernetes_version(lookup: Lookup) -> tuple[int, ...]:
    """Return the major and the minor version, or an empty tuple if they are unknown."""
    with suppress(LookupForbidden):
        if (found := await lookup.get(_ROOT, None, "version", _ServerVersion)) is not None:
            return tuple(map(int, re.findall(r"\d+", found.git_version)[:2]))
    return ()


async def serves_group(lookup: Lookup, group: str) -> bool:
    """Whether an API group is known to be registered."""
    with suppress(LookupForbidden):
        return await lookup.serves_group(group)
    return False
