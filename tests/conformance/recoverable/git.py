"""The manifests in Git, as a few settings that the edits change."""

import json
from dataclasses import dataclass, field

from common.keys import user_keys
from common.workload.manifests import encode_data
from tests.conformance.es.adapter import KEYS

CLASSES = ("gold", "silver")


@dataclass
class Schedule:
    bucket: str = "backups"
    folder: str = ""
    cron: str = "*/2 * * * *"
    count: int = 2


@dataclass
class Git:
    adapter: object
    name: str = ""
    """Empty until Git has a cluster."""
    labels: dict = field(default_factory=dict)
    schedules: dict = field(default_factory=lambda: {"main": Schedule()})
    """The cluster's own, which it has only without a class."""
    restore_from: dict = field(default_factory=lambda: {"optional": True})
    class_name: str | None = ""
    """None gets the default class, which is the first."""
    class_schedules: dict = field(default_factory=lambda: {name: Schedule(name) for name in CLASSES})
    tier: str = "production"
    """The label of the namespace, which the classes select."""
    backup_owner: str | None = None
    secret: str = "keys"
    """The name of the Secret with the credentials of the cluster's own schedules."""

    @property
    def is_prometheus(self):
        return self.adapter.application.cluster_field == "prometheusName"

    def request(self, fields):
        """Replace `restoreFrom`, apart from a chosen branch."""
        self.restore_from = fields | {name: value for name, value in self.restore_from.items() if name == "branch"}

    def schedules_in_use(self):
        if self.class_name == "":
            return list(self.schedules.values())
        return [self.class_schedules[self.class_name or CLASSES[0]]]

    def manifests(self):
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default"}}
        namespace["metadata"]["labels"] = {"tier": self.tier}
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": self.secret}, "data": encode_data(KEYS)}
        return [namespace, secret, *map(self._class, CLASSES), *(self._cluster() if self.name else ())]

    def _cluster(self):
        adapter = self.adapter
        own = {name: self._schedule(one) for name, one in self.schedules.items() if self.class_name == ""}
        spec = adapter.cluster_spec()
        if not self.is_prometheus:
            spec |= {"className": self.class_name, "restoreFrom": self.restore_from}
            spec["snapshots"] = [{"name": name, **schedule} for name, schedule in own.items()] or None
            return [_manifest(adapter.user.resource, self.name, spec, labels=self.labels)]
        annotations = {user_keys.CLASS: self.class_name, user_keys.RESTORE_FROM: json.dumps(self.restore_from)}
        return [
            _manifest(adapter.user.resource, self.name, spec, labels=self.labels, annotations=annotations),
            *(
                _manifest(adapter.application.snapshot, f"own-{self.name}-{name}", {"prometheusName": self.name, **one})
                for name, one in own.items()
            ),
        ]

    def _schedule(self, schedule):
        return _timing(schedule) | {"destination": self.destination(schedule)}

    def destination(self, schedule):
        prefix = f"{schedule.folder}/{self.name}" if schedule.folder else None
        return {"bucket": schedule.bucket, "prefix": prefix, "secretName": self.secret}

    def _class(self, name):
        schedule = self.class_schedules[name]
        defaults = {"snapshots": [{"name": "standard", **_timing(schedule)}]}
        destination = {
            "azure": {"account": "platform", "containerPrefix": f"{schedule.bucket}-"},
            "prefix": schedule.folder or None,
            "namespaceSecrets": {"name": "tokens"},
        }
        spec = {
            "default": name == CLASSES[0],
            "namespaceSelector": {"matchLabels": {"tier": self.tier}},
            "defaults": {"prometheus": defaults} if self.is_prometheus else defaults,
            "backups": {"destination": destination},
            "backupOwner": self.backup_owner,
        }
        return _manifest(self.adapter.application.cluster_class.resource, name, spec)


def _timing(schedule):
    return {"schedule": schedule.cron, "retention": {"count": schedule.count}}


def _manifest(resource, name, spec, **metadata):
    return {
        "apiVersion": resource.api_version,
        "kind": resource.kind,
        "metadata": {"name": name, **metadata},
        "spec": spec,
    }
