"""The Secrets and ConfigMaps that specs name, and the live clusters that name one."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress

from common.cli.api import Api, Object
from common.cli.applications import applications
from common.cli.features.values import value
from common.cli.preview.dry_run import Outcome
from common.control.checks.missing_mounts import missing_reason
from common.control.plan import SpecFinding
from common.kube.errors import Forbidden
from common.kube.resource import CONFIG_MAP, SECRET
from common.resources.validate import FieldPath
from common.workload.mounts import Mount, field_name, find_mounts, walk


def mounts(manifest: Object) -> dict[Mount, FieldPath]:
    """Return what the pods of a resource need to start."""
    return find_mounts(manifest.get("spec"), value(manifest, str, "apiVersion").partition("/")[0])


def references(manifest: Object) -> dict[Mount, FieldPath]:
    """Return the mounts, and whatever else has the shape of a reference. Only the operator can judge those."""
    found = mounts(manifest)
    for path, item in walk(manifest.get("spec"), ("spec",)):
        field = field_name(path)
        names_secret = field.lower().endswith(("secret", "secrets", "secretname", "securesettings"))
        key = value(item, str, "key")
        name = item if isinstance(item, str) else value(item, str, "name")
        if name and (names_secret or key) and "volumes" not in path and not value(item, bool, "optional"):
            found.setdefault(Mount(CONFIG_MAP if field.startswith("configMap") else SECRET, name, key), path)
    return found


class LiveClusters:
    """Lists the clusters of each namespace once."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._listed: dict[str, list[Object]] = {}

    def of(self, namespace: str) -> list[Object]:
        """Return those that the user may list."""
        if namespace not in self._listed:
            self._listed[namespace] = []
            for kind in (kind for application in applications() for kind in application.clusters):
                with suppress(Forbidden):
                    self._listed[namespace] += self._api.list_(kind.resource, namespace)
        return self._listed[namespace]


def removed_keys(outcomes: Sequence[Outcome], clusters: LiveClusters) -> Iterator[SpecFinding]:
    """Report the removal of a key that a cluster mounts. An edited cluster reports that itself."""
    edited = {(o.resource.kind, o.namespace, o.name) for o in outcomes if o.changed}
    for outcome in outcomes:
        removed = _keys(outcome.before) - _keys(outcome.after) if outcome.changed else ()
        subject = (outcome.resource.kind, outcome.namespace, outcome.name)
        for mount in (Mount(outcome.resource, outcome.name, key) for key in sorted(removed)):
            for cluster in clusters.of(outcome.namespace):
                name = cluster["metadata"]["name"]
                if mount in mounts(cluster) and (cluster["kind"], outcome.namespace, name) not in edited:
                    message = f"The pods of {cluster['kind']} {name} cannot start without the key {mount.key}. Keep it"
                    yield SpecFinding(missing_reason(mount), message, subject=subject)


def _keys(stored: Object | None) -> set[str]:
    return {*value(stored, dict, "data"), *value(stored, dict, "binaryData")}
