"""An API client that answers reads from watches, so that repeating them costs no requests."""

from __future__ import annotations

import threading
import time

import msgspec

from common.cli.api import Api, Object
from common.cli.errors import CommandError
from common.kube.errors import ApiError, Forbidden, Gone, NotFound, error_from_response
from common.kube.kubeconfig import ConfigError
from common.kube.resource import Resource

WATCH_SECONDS = 120  # the server then ends the watch, so a longer silence means a dead connection
SILENCE_SECONDS = WATCH_SECONDS + 15
RETRY_SECONDS = 2.0
POLL_SECONDS = 15.0  # for a kind that is not served or may not be watched


class WatchingApi(Api):
    """The first read of a collection starts a watch, which lasts until `close`."""

    def __init__(self, api: Api) -> None:
        super().__init__(api.access, api.timeout)
        self.changed = threading.Event()
        self.closed = False
        self._mirrors: dict[tuple[Resource, str | None, str, str], _Mirror] = {}

    def close(self) -> None:
        """Let each watch end at its next timeout."""
        self.closed = True
        super().close()

    @property
    def failing(self) -> bool:
        """Whether a watch is down, so that the answers may be out of date."""
        return any(mirror.failing for mirror in list(self._mirrors.values()))

    def get(self, resource: Resource, namespace: str | None, name: str) -> Object | None:
        """Return the object, or None if it does not exist."""
        return next(iter(self.list_(resource, namespace, fields=f"metadata.name={name}")), None)

    def list_(self, resource: Resource, namespace: str | None, labels: str = "", fields: str = "") -> list[Object]:
        """Return the objects as they were last seen."""
        key = (resource, namespace, labels, fields)
        if key not in self._mirrors:
            self._mirrors[key] = _Mirror(
                self, resource.path(namespace), {"labelSelector": labels, "fieldSelector": fields}
            )
        return self._mirrors[key].objects()


class _Mirror:
    """One collection. The constructor lists it, and raises ApiError if the server is not available."""

    def __init__(self, api: WatchingApi, path: str, selectors: dict[str, str]) -> None:
        self._api = api
        self._path = path
        self._selectors = selectors
        self._objects: dict[tuple[str, str], Object] = {}
        self._forbidden: Forbidden | None = None
        self.failing = False
        threading.Thread(target=self._follow, args=(self._list(),), daemon=True).start()

    def objects(self) -> list[Object]:
        if self._forbidden is not None:
            raise self._forbidden.with_traceback(None)
        return [found for _, found in sorted(self._objects.copy().items())]

    def _list(self) -> str:
        """Replace the objects. Return the version to watch from, or an empty string if there is nothing to watch."""
        try:
            listed = self._api.json("GET", self._path, query=self._selectors)
        except (NotFound, Forbidden) as error:
            self._objects = {}
            self._forbidden = error if isinstance(error, Forbidden) else None
            return ""
        self._objects = {_key(item): item for item in listed["items"] or ()}
        self._forbidden = None
        return str(listed["metadata"]["resourceVersion"])

    def _follow(self, version: str | None) -> None:
        while not self._api.closed:
            try:
                if version is not None:
                    time.sleep(self._watch(version))
                version = self._list()
            except ApiError, CommandError, ConfigError, OSError, msgspec.DecodeError:
                version = None
            self.failing = version is None
            self._api.changed.set()
            if self.failing:
                time.sleep(RETRY_SECONDS)

    def _watch(self, version: str) -> float:
        """Apply changes for as long as the watch can be resumed. Return the delay before the next list."""
        options = {**self._selectors, "watch": "1", "allowWatchBookmarks": "true", "timeoutSeconds": str(WATCH_SECONDS)}
        try:
            while version and not self._api.closed:
                started = time.monotonic()
                for line in self._api.lines(self._path, {**options, "resourceVersion": version}, SILENCE_SECONDS):
                    version = self._apply(msgspec.json.decode(line))
                time.sleep(max(0.0, started + RETRY_SECONDS - time.monotonic()))  # a proxy may end it at once
        except Gone:
            return RETRY_SECONDS
        except NotFound, Forbidden:
            return POLL_SECONDS
        return POLL_SECONDS

    def _apply(self, event: Object) -> str:
        found = event["object"]
        if event["type"] == "ERROR":
            raise error_from_response(found.get("code", 500), msgspec.json.encode(found))
        if event["type"] == "DELETED":
            self._objects.pop(_key(found), None)
        elif event["type"] != "BOOKMARK":
            self._objects[_key(found)] = found
        if event["type"] != "BOOKMARK":
            self._api.changed.set()
        return str(found["metadata"]["resourceVersion"])


def _key(found: Object) -> tuple[str, str]:
    return found["metadata"].get("namespace", ""), found["metadata"]["name"]
