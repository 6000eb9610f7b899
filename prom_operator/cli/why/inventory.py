"""The Services, pods and workloads of the cluster, as far as the user may list them."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from typing import Any

from common.sdk.doctor import Reads, Unreadable, describe_scope
from prom_operator.api.shared import LabelSelector
from prom_operator.config.prometheus.kubernetes_sd import selector_text
from prom_operator.diagnosis.inventory import Listed, Unknown, converted
from prom_operator.server.selection.selectors import matches


class LiveInventory:
    """Lists objects when a chain asks for them. For many chains, `in_bulk` lists each namespace only once."""

    is_complete = True

    def __init__(self, reads: Reads, *, in_bulk: bool) -> None:
        self._reads = reads
        self._in_bulk = in_bulk
        self._listed = cache(self._list)

    def find[T: Listed](self, type_: type[T], namespace: str | None, selector: LabelSelector) -> Sequence[T]:
        """Return the matching objects of a namespace, or of all. Raises Unknown."""
        listed = self._listed(type_, namespace, "" if self._in_bulk else selector_text(selector))
        return [item for item in listed if matches(selector, item.metadata.labels)]

    def _list(self, type_: type[Listed], namespace: str | None, selector: str) -> list[Any]:
        try:
            listed = self._reads.by_namespace(type_.RESOURCE, namespace, selector)
        except Unreadable as error:
            raise Unknown(f"{error} {describe_scope(namespace)}") from None
        return list(converted(type_, (item for items in listed.values() for item in items)))
