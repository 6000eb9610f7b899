"""Lets code that looks at one cluster run for hundreds, without a request for each."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any, cast

from common.kube.errors import Forbidden
from common.kube.resource import Resource
from common.workload.names import INSTANCE_LABEL

if TYPE_CHECKING:
    from common.cli.api import Api, Object

_Query = tuple[Resource, str | None, str, str]


def with_shared_lists(api: Api) -> Api:
    """Return a client that lists each kind once per namespace. Its lists never change, so do not poll with it."""
    return cast("Api", _SharedLists(api))


class _SharedLists:
    def __init__(self, api: Api) -> None:
        self._api = api
        self._lists: dict[_Query, dict[str | None, list[Object]] | Forbidden] = {}

    def __getattr__(self, name: str) -> Any:
        return getattr(self._api, name)

    def list_(self, resource: Resource, namespace: str | None, labels: str = "", fields: str = "") -> list[Object]:
        """A selector of one instance is answered from the list of all instances."""
        terms = labels.split(",")
        own = next((term for term in terms if term.startswith(f"{INSTANCE_LABEL}=")), None)
        query = (resource, namespace, ",".join(INSTANCE_LABEL if term == own else term for term in terms), fields)
        if query not in self._lists:
            self._lists[query] = self._by_instance(query)
        if isinstance(found := self._lists[query], Forbidden):
            raise found
        return list(found.get(own and own.partition("=")[2], ()))

    def _by_instance(self, query: _Query) -> dict[str | None, list[Object]] | Forbidden:
        """All objects are under None."""
        try:
            items = self._api.list_(*query)
        except Forbidden as error:
            return error
        grouped = defaultdict[str | None, list["Object"]](list)
        for item in items:
            grouped[(item["metadata"].get("labels") or {}).get(INSTANCE_LABEL, "")].append(item)
        return {**grouped, None: items}
