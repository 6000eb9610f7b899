"""How far a volume move has come, and the extra node that it needs."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk.resources import es_keys
from common.sdk.workload import decode_or
from es_operator.workload.layout import Layout

MOVE_ANNOTATION = es_keys.VOLUME_MOVE


class MoveProgress(Struct, frozen=True, omit_defaults=True):
    """The step that a move has reached. If this record is lost, the extra node is drained and the move starts again."""

    group: str = ""
    """The StatefulSet that has an extra node; empty if no move is in progress."""
    pvc: str = ""
    """The UID of the PVC whose node is being drained."""
    finishing: bool = False
    """Whether the extra node is being removed."""


def encode_progress(progress: MoveProgress) -> dict[str, str | None]:
    """Encode the progress as an annotation of the resource."""
    return {MOVE_ANNOTATION: msgspec.json.encode(progress).decode() if progress.group else None}


def decode_progress(annotations: Mapping[str, str]) -> MoveProgress:
    """Decode the annotation. An unreadable one counts as lost."""
    return decode_or(annotations[MOVE_ANNOTATION], MoveProgress()) if MOVE_ANNOTATION in annotations else MoveProgress()


def with_extra_node(layout: Layout, progress: MoveProgress) -> Layout:
    """Return the layout with the extra node that this progress calls for, and no other."""
    groups = []
    for group in layout.groups:
        extra = group.name == progress.group and not progress.finishing and group.spec_count > 0
        groups.append(replace(group, count=group.spec_count + extra, extra=extra) if extra != group.extra else group)
    return replace(layout, groups=tuple(groups))
