"""Reads the end of containers' logs."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from common.cli.doctor.survey import Unreadable, container_statuses, explain, name_of
from common.kube.errors import ApiError, Unreachable
from common.kube.resource import POD

if TYPE_CHECKING:
    from common.cli.api import Api, Object

MAX_LINES = 5000
MAX_BYTES = 1 << 20
MAX_READ_BYTES = 16 << 20
_RESOURCE_KEY = re.compile(r"""key(?:": "|=')[\w.-]+/(?P<namespace>[a-z0-9-]+)/""")


class Log(NamedTuple):
    """The log of a container's current or previous run."""

    namespace: str
    pod: str
    container: str
    previous: bool

    @property
    def path(self) -> tuple[str, ...]:
        """Its place in the archive."""
        name = f"{self.container}.previous" if self.previous else self.container
        return "namespaces", self.namespace, "logs", self.pod, name


def logs_of(pod: Object) -> Iterator[Log]:
    """Yield the logs of the containers that have run."""
    for name, status in container_statuses(pod).items():
        state = status.get("state", {})
        if "running" in state or "terminated" in state:
            yield Log(pod["metadata"]["namespace"], name_of(pod), name, previous=False)
        if "terminated" in status.get("lastState", {}):
            yield Log(pod["metadata"]["namespace"], name_of(pod), name, previous=True)


def read_log(api: Api, log: Log) -> tuple[str, bool]:
    """Return the end of a log, and whether it was cut. Raises Unreadable."""
    query = {"container": log.container, "tailLines": str(MAX_LINES), "limitBytes": str(MAX_READ_BYTES)}
    query["previous"] = "true" if log.previous else ""
    try:
        raw = api.request("GET", POD.path(log.namespace, log.pod, "log"), query=query)
    except Unreachable as error:  # a node that is down must not cost the rest of the archive
        raise Unreadable(error.message) from None
    except ApiError as error:
        raise Unreadable(explain(error, "get pods/log")) from None
    if raw.startswith(b"unable to retrieve container logs"):  # the kubelet sends this with status 200
        raise Unreadable("The node has already deleted the container")
    return tail(raw), len(raw) > MAX_BYTES or raw.count(b"\n") >= MAX_LINES


def tail(raw: bytes) -> str:
    """Return whole lines only: the scrubber would not recognize half of a secret."""
    if len(raw) >= MAX_READ_BYTES:
        raw = raw[: raw.rfind(b"\n") + 1]
    if len(raw) > MAX_BYTES:
        raw = raw[-MAX_BYTES:].partition(b"\n")[2]
    return raw.decode(errors="surrogateescape")


def only_namespace(text: str, namespace: str) -> str:
    """Drop the lines of an operator's log that are about resources of other namespaces, whose Secrets were not read."""
    keys = ((line, _RESOURCE_KEY.search(line)) for line in text.split("\n"))
    return "\n".join(line for line, key in keys if key is None or key["namespace"] == namespace)
