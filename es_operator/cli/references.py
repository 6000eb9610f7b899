"""The objects that only the specs of Elasticsearch name."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import CONFIG_MAP, JsonDict
from common.sdk.forecast import ObjectReference, named_at
from common.sdk.kube import STORAGE_CLASS


def references(manifest: JsonDict) -> Iterator[ObjectReference]:
    """Yield those in the fields of the legacy kind."""
    yield from named_at(manifest, STORAGE_CLASS, "spec", "storage", "storage-class")
    yield from named_at(manifest, CONFIG_MAP, "spec", "cerebro", "configuration", if_missing="note")
