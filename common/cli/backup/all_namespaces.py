"""A client for commands that look at every cluster, whose number must not decide the number of requests."""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from common.cli.api import Api, Object
from common.kube.errors import Forbidden
from common.kube.resource import Resource


class AllNamespaces(Api):
    """Lists each kind once in all namespaces, and answers later lists without a selector from that."""

    def __init__(self, api: Api) -> None:
        super().__init__(api.access, api.timeout)
        self._api = api
        self._listed: dict[Resource, dict[str, list[Object]]] = {}
        self.forbidden: dict[Resource, Forbidden] = {}
        """The kinds that could not be listed, also if a caller has ignored the error."""

    def request(self, *arguments: Any, **options: Any) -> bytes:
        """Send a request through the session's connections."""
        return self._api.request(*arguments, **options)

    def list_(self, resource: Resource, namespace: str | None, labels: str = "", fields: str = "") -> list[Object]:
        """List the objects of a namespace, or of all. Raises Forbidden unless the user may list all."""
        if labels or fields:
            return self._api.list_(resource, namespace, labels, fields)
        if resource not in self._listed and resource not in self.forbidden:
            self._read(resource)
        if resource in self.forbidden:
            raise self.forbidden[resource]
        listed = self._listed[resource]
        return [one for name in (listed if namespace is None else [namespace]) for one in listed.get(name, ())]

    def _read(self, resource: Resource) -> None:
        try:
            found = self._api.list_(resource, None)
        except Forbidden as error:
            self.forbidden[resource] = error
            return
        self._listed[resource] = defaultdict(list)
        for one in found:
            self._listed[resource][one["metadata"].get("namespace", "")].append(one)
