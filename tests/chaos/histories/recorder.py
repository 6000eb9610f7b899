"""Follows the objects of a namespace with watches, so that no short-lived state is missed."""

from __future__ import annotations

import base64
import json
import threading
import time
from collections.abc import Callable, Iterable
from typing import Any

from deploy.install.cluster import Cluster, api_client
from tests.chaos.histories.timeline import Change, Edit, Frame, frames_of

WATCH_SECONDS = 60


class Recorder:
    """Keeps the newest objects, and the changes of their projections.

    Changes of different kinds are ordered by resourceVersion, which is valid because one etcd stores them all.
    """

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        self.cluster = cluster
        self.namespace = namespace
        self.began = time.monotonic()
        self.epoch = time.time()
        self._objects: dict[tuple[str, str], dict[str, Any]] = {}
        self._changes: list[tuple[int, Change]] = []
        self._frames: list[Frame] = []
        self._framed = 0
        self._closed = False
        self._failure: Exception | None = None

    def now(self) -> float:
        return time.monotonic() - self.began

    def start(self, kinds: Iterable[tuple[str, str]], project: Callable[[dict[str, Any]], Any]) -> None:
        """Watch these kinds in the empty namespace. `project` returns the subject of a change, or None."""
        for api_version, kind in kinds:
            path = self.cluster.path(api_version, kind, self.namespace)
            version = json.loads(self.cluster.request("GET", path))["metadata"]["resourceVersion"]
            threading.Thread(target=self._follow, args=(path, version, project), daemon=True).start()

    def close(self) -> None:
        self._closed = True

    def get(self, kind: str, name: str) -> dict[str, Any]:
        """Return the newest state of an object, which is empty if it does not exist."""
        return self._objects.get((kind, name), {})

    def names(self) -> list[tuple[str, str]]:
        """Return the kind and name of each object that exists."""
        return [key for key, found in list(self._objects.items()) if found]

    def secret(self, name: str, key: str) -> bytes:
        """Raises KeyError if the Secret does not exist."""
        return base64.b64decode(self.get("Secret", name)["data"][key])

    def address(self, service: str) -> str:
        """Raises KeyError if the Service does not exist."""
        return self.get("Service", service)["spec"]["clusterIP"]

    def add(self, edit: Edit, written: dict[str, Any]) -> None:
        """Record an edit at the position of the object that it wrote."""
        self._changes.append((int(written["metadata"]["resourceVersion"]), Change(self.now(), edit)))

    def frames(self) -> list[Frame]:
        """Return the states so far. Raises the error of a failed watch, because the record then has a gap."""
        if self._failure is not None:
            raise self._failure
        if self._framed != len(self._changes):
            ordered = sorted(self._changes[:], key=lambda entry: (entry[0], isinstance(entry[1].subject, Edit)))
            changes = []
            for _, change in ordered:
                changes.append(change._replace(at=max(change.at, changes[-1].at)) if changes else change)
            self._frames = frames_of(changes)
            self._framed = len(ordered)
        return self._frames

    def _follow(self, path: str, version: str, project: Callable[[dict[str, Any]], Any]) -> None:
        client = api_client(self.cluster.kubeconfig)
        previous = {}
        try:
            while not self._closed:
                for event in _watch(client, path, version):
                    found = event["object"]
                    if event["type"] == "ERROR":
                        raise ConnectionError(f"the watch of {path} failed: {found['message']}")
                    version = found["metadata"]["resourceVersion"]
                    if event["type"] == "BOOKMARK" or self._closed:
                        continue
                    key = (found["kind"], found["metadata"]["name"])
                    gone = event["type"] == "DELETED"
                    if gone:
                        found["metadata"].setdefault("deletionTimestamp", "")
                    self._objects[key] = {} if gone else found
                    subject = project(found)
                    if subject is not None and previous.get(key) != (subject, gone):
                        previous[key] = (subject, gone)
                        self._changes.append((int(version), Change(self.now(), subject, gone)))
        except Exception as failure:
            self._failure = failure
        finally:
            client.rest_client.close()


def _watch(client: Any, path: str, version: str) -> Iterable[dict[str, Any]]:
    query = f"watch=1&allowWatchBookmarks=true&timeoutSeconds={WATCH_SECONDS}&resourceVersion={version}"
    method, url, headers, _, _ = client.param_serialize("GET", f"{path}?{query}", auth_settings=["BearerToken"])
    answer = client.rest_client.request(method, url, headers=headers, _request_timeout=2 * WATCH_SECONDS)
    return (json.loads(line) for line in answer.response)
