"""Lists each kind once, so that code that looks at one cluster can run for hundreds."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any, cast

from common.kube.errors import ApiError
from common.kube.resource import Resource
from common.workload.names import INSTANCE_LABEL

if TYPE_CHECKING:
    from common.cli.api import Api, Object


@dataclass(frozen=True)
class Listing:
    """The result of one list request."""

    resource: Resource
    items: list[Object]

    @cached_property
    def by_namespace(self) -> dict[str, list[Object]]:
        """The objects with their apiVersion and kind, which the items of a list lack."""
        grouped = defaultdict(list)
        for item in self.items:
            typed = {"apiVersion": self.resource.api_version, "kind": self.resource.kind, **item}
            grouped[item["metadata"].get("namespace", "")].append(typed)
        return dict(grouped)

    @cached_property
    def by_instance(self) -> dict[str, list[Object]]:
        """The objects by the name of their cluster."""
        grouped = defaultdict(list)
        for item in self.items:
            grouped[(item["metadata"].get("labels") or {}).get(INSTANCE_LABEL, "")].append(item)
        return dict(grouped)


class SharedLists:
    """A client that remembers each list, or its error. The lists never change, so do not poll with it."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._lists: dict[tuple[Resource, str | None, str, str], Listing | ApiError] = {}

    def __getattr__(self, name: str) -> Any:
        return getattr(self._api, name)

    def as_api(self) -> Api:
        """Return this client for code that takes any."""
        return cast("Api", self)

    def listing(self, resource: Resource, namespace: str | None, labels: str = "", fields: str = "") -> Listing:
        """List a kind in one namespace or in all. Raises ApiError."""
        query = (resource, namespace, labels, fields)
        if query not in self._lists:
            try:
                self._lists[query] = Listing(resource, self._api.list_(*query))
            except ApiError as error:
                self._lists[query] = error
        if isinstance(found := self._lists[query], ApiError):
            raise found
        return found

    def list_(self, resource: Resource, namespace: str | None, labels: str = "", fields: str = "") -> list[Object]:
        """A selector of one instance is answered from the list of all instances."""
        terms = labels.split(",")
        own = next((term for term in terms if term.startswith(f"{INSTANCE_LABEL}=")), None)
        any_instance = ",".join(INSTANCE_LABEL if term == own else term for term in terms)
        found = self.listing(resource, namespace, any_instance, fields)
        return list(found.items if own is None else found.by_instance.get(own.partition("=")[2], ()))
