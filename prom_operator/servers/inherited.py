"""What prometheus-operator leaves behind: StatefulSets whose pod template is still its own."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from msgspec import Struct

from common.control.operator import Key, owner_key
from common.kube.objects import Object
from common.workload.names import APPLICATION, INSTANCE, KIND
from prom_operator.alertmanager import names as of_alertmanagers
from prom_operator.api import alertmanager, thanos_ruler
from prom_operator.names import OF
from prom_operator.ruler import names as of_rulers

INPUT_HASH = "prometheus-operator-input-hash"
"""Its annotation: a digest of all that it made the StatefulSet from. It writes the template when that changes."""
NOTE = "triad.dev/inherited"
"""Our annotation beside it: the same digest, and for what the template was found to be right."""
_KINDS = {
    **{names.application: key for key, names in OF.items()},
    of_alertmanagers.APPLICATION: alertmanager.KIND.key,
    of_rulers.APPLICATION: thanos_ruler.KIND.key,
}


class Inherited(Struct, frozen=True):
    """A pod template that prometheus-operator wrote last."""

    written: str
    """Its digest of what it was made from."""
    right_for: str = ""
    """What we noted of this very template; empty where nobody has looked at it yet."""
    mounts: frozenset[tuple[str, str]] = frozenset()
    """ConfigMaps and Secrets that its pods see: kind and name."""

    def note(self, right_for: str) -> str:
        """The annotation's text."""
        return f"{self.written} {right_for}"


def inherited(annotations: Mapping[str, str], template: Mapping[str, Any]) -> Inherited | None:
    """None where the template is ours. Its labels tell: annotations of the StatefulSet outlive whoever wrote them."""
    written = annotations.get(INPUT_HASH)
    if written is None or KIND in (template.get("metadata", {}).get("labels") or {}):
        return None
    noted, _, right_for = annotations.get(NOTE, "").partition(" ")
    volumes = template.get("spec", {}).get("volumes") or ()
    return Inherited(written, right_for if noted == written else "", frozenset(_mounts(volumes)))


def _mounts(volumes: Iterable[Any]) -> Iterator[tuple[str, str]]:
    for volume in volumes:
        for source in (volume, *((volume.get("projected") or {}).get("sources") or ())):
            for field, kind in (("configMap", "ConfigMap"), ("secret", "Secret")):
                if named := source.get(field):
                    yield kind, named.get("secretName") or named.get("name", "")


def pod_version(labels: Mapping[str, str]) -> str:
    """The version that a pod with these labels runs."""
    return str(labels.get("app.kubernetes.io/version", ""))


def version_label(template: Mapping[str, Any]) -> str:
    """The version that its pods run."""
    return pod_version(template.get("metadata", {}).get("labels") or {})


def owner_of(seen: Object) -> Key | None:
    """The resource that a pod, a PVC or a StatefulSet belongs to, whichever operator made it."""
    labels = seen.metadata.labels
    kind, name = _KINDS.get(labels.get(APPLICATION, "")), labels.get(INSTANCE)
    return owner_key(seen) or (Key(kind, seen.metadata.namespace, name) if kind and name else None)
