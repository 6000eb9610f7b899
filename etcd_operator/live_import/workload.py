"""The Kubernetes objects that run the source of a live import."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import JsonMapping, ObjectMeta
from common.sdk.helm import ReleaseRecord, release_of


class SourceService(Struct, frozen=True):
    """A Service of the source."""

    name: str
    selector: dict[str, str]
    ready_pods: tuple[str, ...] = ()
    """The ready pods of the source that it selects."""


class SourceWorkload(Struct, frozen=True, kw_only=True):
    """What was found of the source in the cluster's namespace."""

    stateful_set: ObjectMeta | None = None
    pod_specs: tuple[JsonMapping, ...] = ()
    """That of the StatefulSet's template, then those of the pods."""
    services: tuple[SourceService, ...] = ()
    cron_jobs: tuple[str, ...] = ()
    record: ReleaseRecord | None = None
    secrets: tuple[str, ...] = ()
    """The Secrets in the new cluster's spec that would be deleted with the source's release."""
    unread: str = ""
    """Why the objects could not be read."""

    @property
    def release(self) -> str:
        """The name of the Helm release, or an empty string."""
        meta = self.stateful_set
        return "" if meta is None else release_of(meta.labels, meta.annotations)

    @property
    def subchart(self) -> str:
        """The path of etcd's values in the release, or an empty string."""
        if self.record is None or self.stateful_set is None:
            return ""
        found = self.record.find("StatefulSet", self.stateful_set.name)
        return "" if found is None else found.subchart

    def helm_value(self, name: str) -> str:
        """Return the path of one of the etcd chart's values in the release."""
        return f"{self.subchart}.{name}" if self.subchart else name


class Difference(Struct, frozen=True):
    """A part of the source that the new cluster lacks, or that endangers it."""

    name: str
    """What `spec.importFrom.ignore` calls it."""
    message: str
    blocks: bool = False

    def __str__(self) -> str:
        return f"{self.name}: {self.message}"
