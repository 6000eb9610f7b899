"""The histories whose cluster is gone, as the status of a class lists them. Pure."""

from collections.abc import Sequence
from typing import Annotated

import msgspec
from msgspec import Struct

from common.features.backups.formats.gone import GoneHistory
from common.json_types import JsonMapping
from common.resources.fields import doc

MAX_LISTED = 200
MAX_UNREAD = 20
MAX_MESSAGE_LENGTH = 400

type Memory = dict[object, tuple[float, Sequence[GoneHistory]]]
"""When each history is due again and what it had, by all that its entries depend on."""


class UnreadFolder(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """What a survey could not read."""

    namespace: Annotated[str, doc("The namespace of the folder. It is empty for a whole destination.")] = ""
    message: Annotated[str, doc("Why it was not read.")]


class Histories(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """The backups in the destinations of the class whose cluster is gone. They are surveyed every hour."""

    items: Annotated[tuple[GoneHistory, ...], doc("The largest of them.")] = ()
    unread: Annotated[tuple[UnreadFolder, ...], doc("The folders that were not read.")] = ()
    omitted: Annotated[int, doc("How many entries did not fit into these two lists.")] = 0

    @classmethod
    def bounded(cls, items: Sequence[GoneHistory], unread: Sequence[UnreadFolder]) -> Histories:
        """Return as many entries as a status can hold."""
        largest = sorted(items, key=lambda item: item.size_bytes, reverse=True)[:MAX_LISTED]
        general_first = sorted(unread, key=lambda folder: folder.namespace)[:MAX_UNREAD]
        omitted = len(items) + len(unread) - len(largest) - len(general_first)
        return cls(items=tuple(largest), unread=tuple(general_first), omitted=omitted)


def stored_histories(status: JsonMapping) -> Histories | None:
    """Return the last survey in the status of a class, or None if there was none."""
    return msgspec.convert(status.get("histories"), Histories | None)
