"""Decodes the Secrets in which Helm 3 and 4 record the revisions of a release.

A release has no such Secret in its namespace if Argo CD rendered it, or if Flux has another storageNamespace.
Source: Helm, pkg/storage/driver and pkg/action.
"""

from __future__ import annotations

import base64
import re
import zlib
from collections.abc import Iterator, Mapping

import msgspec
from msgspec import Struct

from common.limits.compression import decompress
from common.manifests.document import InputError, value_at
from common.manifests.limits import Usage
from common.manifests.parse import parse

RECORD_PREFIX = "sh.helm.release.v1."
RECORD_KEY = "release"
MAX_RECORD_BYTES = 16 << 20
_SOURCE = re.compile(r"^---\n# Source: (.*)\n", re.MULTILINE)


class UnreadableRecord(ValueError):
    """The Secret holds no release. The message never quotes it."""


class ReleaseObject(Struct, frozen=True):
    """An object in the manifest of a release. Its content is omitted, because it can be secret."""

    kind: str
    name: str
    subchart: str = ""
    """The path of its subchart in the values, such as `backend.etcd`. Empty for the release's own chart."""


class ReleaseRecord(Struct, frozen=True):
    """One revision of a release."""

    name: str
    objects: tuple[ReleaseObject, ...] = ()
    hooks: tuple[str, ...] = ()
    """The names of its hooks, which are not among the objects."""
    damaged: bool = False
    """Whether it stands for a record that cannot be decoded, which may have any object."""

    def find(self, kind: str, name: str) -> ReleaseObject | None:
        """Return the object with this kind and name."""
        return next((found for found in self.objects if (found.kind, found.name) == (kind, name)), None)

    def objects_of(self, subchart: str) -> tuple[ReleaseObject, ...]:
        """Return the objects of a subchart and of those below it; for an empty string, all objects."""
        return tuple(o for o in self.objects if not subchart or f"{o.subchart}.".startswith(f"{subchart}."))


class _Hook(Struct):
    name: str = ""


class _Stored(Struct):
    name: str
    manifest: str = ""
    hooks: tuple[_Hook, ...] = ()


def record_selector(release: str) -> str:
    """Return the label selector for the Secrets of a release."""
    return f"owner=helm,name={release}"


def newest_record(labels_by_secret: Mapping[str, Mapping[str, str]]) -> str | None:
    """Return the name of the Secret whose objects `helm uninstall` would delete; None if it has done so."""
    revisions = {
        int(labels["version"]): name
        for name, labels in labels_by_secret.items()
        if labels.get("version", "").isdecimal()
    }
    if not revisions:
        return None
    newest = revisions[max(revisions)]
    return None if labels_by_secret[newest].get("status") == "uninstalled" else newest


def decode_record(data: Mapping[str, bytes]) -> ReleaseRecord:
    """Decode the data of a Secret, which Helm encodes in base64 once more than Kubernetes. Raises UnreadableRecord."""
    try:
        content = decompress(base64.b64decode(data.get(RECORD_KEY, b"")), MAX_RECORD_BYTES)
        stored = msgspec.json.decode(content, type=_Stored)
        return ReleaseRecord(stored.name, tuple(_objects(stored.manifest)), tuple(hook.name for hook in stored.hooks))
    except ValueError, RecursionError, zlib.error, msgspec.DecodeError, InputError:
        raise UnreadableRecord("The record of the Helm release is damaged or too large") from None


def _objects(manifest: str) -> Iterator[ReleaseObject]:
    """A post-renderer, such as Flux's, can drop the comments that name the templates, and so the subcharts."""
    usage = Usage()
    parts = ["", *_SOURCE.split(manifest)]
    for template, text in zip(parts[::2], parts[1::2], strict=True):
        subchart = ".".join(template.partition("/templates/")[0].split("/charts/")[1:])
        for document, _ in parse(text.encode(), template, usage):
            kind = value_at(document, "kind")
            name = value_at(document, "metadata", "name")
            if isinstance(kind, str) and isinstance(name, str):
                yield ReleaseObject(kind, name, subchart)
