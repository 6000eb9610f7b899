"""The Alertmanagers and AlertmanagerConfigs to compare, read from the YAML files in this folder."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import msgspec
import yaml

from deploy.local.builds import NEWEST_ALERTMANAGER
from tests.parity.credentials import credentials
from tests.support.prom.observations import alertmanager, alertmanager_config

Manifest = dict[str, Any]

URLS = {
    "plain": "https://hooks.example.com/x",
    "padded": " https://hooks.example.com/x\n",
    "template": "https://{{ .CommonLabels.team }}.example.com/",
    "slack": "https://slack.com/api/chat.postMessage",
}
"""The Secret `urls`, which every case has besides `credentials` and the ConfigMap `settings`."""


class Case(msgspec.Struct, frozen=True, eq=False, forbid_unknown_fields=True):
    """One namespace with an Alertmanager for each version, and the AlertmanagerConfigs c0, c1 and so on."""

    title: str
    versions: tuple[str, ...] = (f"v{NEWEST_ALERTMANAGER}",)
    alertmanager: Manifest = {}
    own: str = ""
    """The base configuration in the Alertmanager's Secret."""
    configs: tuple[Manifest, ...] = ()
    """Specs. By default, a spec routes everything to its receiver `us`."""
    receivers: tuple[Manifest, ...] = ()
    """Each is the receiver `us` of one more AlertmanagerConfig."""
    elsewhere: tuple[Manifest, ...] = ()
    """Like `receivers`, but in a second namespace."""
    explained: dict[str, str] = {}
    """Why we differ on purpose, by a pattern. See docs/reference/prometheus-differences.md."""
    explained_unless_adopted: dict[str, str] = {}
    """Like `explained`, but an Alertmanager that we adopted from prometheus-operator must not differ there."""

    @property
    def names(self) -> list[str]:
        """The names of the Alertmanagers."""
        return [version.replace(".", "-") for version in self.versions]

    def manifests(self, namespace: str) -> Iterator[Manifest]:
        """Yield all objects, the Alertmanagers last."""
        other = f"{namespace}-other"
        labels = {"case": namespace}
        for name in (namespace, other) if self.elsewhere else (namespace,):
            yield {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}
        yield from credentials(namespace)
        for name, data in (("urls", URLS), ("own", {"alertmanager.yaml": self.own})):
            metadata = {"name": name, "namespace": namespace}
            yield {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": data}
        for where, specs in ((namespace, [*self.configs, *_specs(self.receivers)]), (other, _specs(self.elsewhere))):
            for i, spec in enumerate(specs):
                yield alertmanager_config(f"c{i}", spec, where)
        common = {
            "replicas": 0,
            "configSecret": "own",
            "alertmanagerConfigSelector": {},
            "alertmanagerConfigNamespaceSelector": {"matchLabels": labels},
        }
        for name, version in zip(self.names, self.versions, strict=True):
            yield alertmanager(name, namespace, **{**common, "version": version, **self.alertmanager})


def _specs(receivers: tuple[Manifest, ...]) -> list[Manifest]:
    return [{"receivers": [{"name": "us", **receiver}]} for receiver in receivers]


def cases() -> list[Case]:
    """Return all cases. A top-level key that starts with a dot only holds YAML anchors."""
    return [
        msgspec.convert({"title": title, **case}, Case)
        for path in sorted(Path(__file__).parent.glob("*.yaml"))
        for title, case in yaml.load(path.read_text(), yaml.CSafeLoader).items()
        if not title.startswith(".")
    ]
