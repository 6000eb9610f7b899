"""The repositories that the search for an optional restore has selected, as its ElasticsearchRestore records them."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.sdk import Destination
from common.sdk.resources import es_keys
from common.sdk.workload import decode_or, json_digest

SOURCES_ANNOTATION = es_keys.RECOVERY_SOURCES


class RecordedSource(Struct, frozen=True, omit_defaults=True):
    """A repository in a destination of the cluster's schedules, whose current credentials apply."""

    destination: str
    """The `destination_id`."""
    path: str
    until: str = ""


class RecoverySources(Struct, frozen=True, rename="camel", omit_defaults=True):
    """The value of the annotation."""

    sources: tuple[RecordedSource, ...] = ()
    ancestry: str = ""
    left_out: tuple[str, ...] = ()


def destination_id(destination: Destination) -> str:
    """Identify a destination by where it is, and not by how it is reached."""
    return json_digest([destination.endpoint, destination.url(), destination.prefix])


def recorded_sources(annotations: Mapping[str, str]) -> RecoverySources:
    """Decode the annotation of a restore. Without one, spec.source alone applies."""
    return decode_or(annotations.get(SOURCES_ANNOTATION, "{}"), RecoverySources())
