"""What the applications have in common: most of the manifest, and how their objects are read."""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA, ROTATE_CA
from common.kube.quantity import to_bytes, to_millis
from common.text import epoch
from deploy.install.cluster import pod_is_ready
from deploy.local.images.programs import BUSYBOX
from tests.chaos.histories.actions import SCHEDULES, SITES, Desired
from tests.chaos.histories.checks import CLASS_STAYS, Backup, part_of
from tests.chaos.histories.destination import BACKUP_PVC, Destination
from tests.chaos.histories.recorder import Recorder
from tests.chaos.histories.timeline import Pod, Run, Spec, Status, Volume
from tests.chaos.writer import Writer
from tests.e2e.recreation.destinations import manifest

Json = dict[str, Any]
NAME = SITES[0]
PASSWORD = "password-of-a-history"
PASSWORD_SECRET = {"name": "password", "key": "password"}
PASSWORD_MANIFEST = manifest("Secret", PASSWORD_SECRET["name"], stringData={PASSWORD_SECRET["key"]: PASSWORD})
RESTART = "example.com/restart"
SLOW_START_SECONDS = 8
LEAP_DAY = "0 0 29 2 *"
CLOSED_WINDOWS = [{"schedule": LEAP_DAY, "duration": "1m"}]
RESOURCES = {"requests": {"cpu": "10m", "memory": "64Mi"}}
REPORTED_TIME_MARGIN_SECONDS = 15.0
"""The time in a status can be later than the moment at which the data was read."""


class Application(ABC):
    """One cluster in its own namespace."""

    api_version = "data.triad.dev/v1"
    run_api_version = "data.triad.dev/v1"
    kind: str
    deployment: str
    images: tuple[str, ...]
    versions: tuple[str, str]
    """Before and after the upgrade."""
    cluster_field = "clusterName"
    stateful_set = NAME
    ca_secret = f"{NAME}-ca"
    restores_in_place = False
    remedies: Mapping[str, tuple[str, ...]] = {CLASS_STAYS: ("unset-class", "settle", "set-class")}
    """The steps that the status tells the user to take, by reason."""

    def __init__(
        self,
        options: tuple[str, ...],
        recorder: Recorder,
        destination: Destination,
        scratch: Path,
        *,
        recovers: bool = False,
    ) -> None:
        self.recovers = recovers
        self.site = NAME
        self.options = options
        self.recorder = recorder
        self.destination = destination
        self.scratch = scratch
        self.snapshot_kind = f"{self.kind.removesuffix('Cluster')}Snapshot"
        self.restore_kind = f"{self.kind.removesuffix('Cluster')}Restore"
        self.rehearsal_kind = f"{self.kind.removesuffix('Cluster')}Rehearsal"
        self.run_kinds = (self.snapshot_kind, self.restore_kind, self.rehearsal_kind)
        self.copies: set[str] = set()
        """The names of the rehearsals' copies."""
        self.reported_backups: set[str] = set()
        self.recovery_points: set[Backup] = set()
        self.emptied_members: set[str] = set()
        """The members that have lost their disk since the last recovery."""

    @abstractmethod
    def spec(self, desired: Desired) -> Json:
        """Return the spec of the cluster's resource."""

    @abstractmethod
    def restore_spec(self, name: str, snapshot: str, desired: Desired) -> Json | None:
        """Return the spec of a restore, or None if it cannot be written before the snapshot has succeeded."""

    @abstractmethod
    def client(self, writer: str, restore: str = "") -> Writer:
        """Return a client of the cluster, or of the copy that a restore has made."""

    def register(self) -> list[Path]:
        """Make the application known to the `triad` command, and return the folders that Python must search."""
        return []

    def writers(self, desired: Desired) -> list[str]:
        """Name the parts of the cluster that hold their own data. A snapshot covers the first."""
        return [NAME]

    def covered_parts(self, schedule: str, desired: Desired) -> list[str]:
        """Return what a run of a schedule saves."""
        return [part_of(writer) for writer in self.writers(desired)]

    def backup_problem(self, desired: Desired) -> str:
        """Say what keeps a backup that runs all the time from working."""
        return ""

    def saved(self, resource: Json) -> Iterator[tuple[str, str]]:
        """Yield the part and the time of each scheduled backup in a status."""
        for entry in resource.get("status", {}).get("snapshots", ()):
            if entry.get("schedule") in SCHEDULES.values():
                yield from ((part, entry["time"]) for part in self.covered_parts(entry["schedule"], Desired(1)))

    def schedules(self, desired: Desired) -> list[Json]:
        """With a retention of one, a single snapshot of too little data would replace the good one."""
        times = "* * * * *" if "schedule" in self.options else LEAP_DAY
        regular = {"name": "regular", "schedule": times, "destination": self.destination.spec}
        if not self.recovers:
            return [regular]
        elsewhere = self.destination.under(f"second-of-{desired.site}")
        second = {"name": "second", "schedule": LEAP_DAY, "destination": elsewhere}
        return [{**schedule, "retention": {"count": 1}} for schedule in (regular, second)]

    def manifests(self, desired: Desired) -> list[Json]:
        """Return what the user applies. The cluster's resource is last."""
        resource = manifest(self.kind, desired.site, self.api_version, spec=self.spec(desired))
        resource["metadata"]["annotations"] = self.annotations(desired)
        return [resource]

    def annotations(self, desired: Desired) -> dict[str, str]:
        return dict.fromkeys((ROTATE_CA, REMOVE_PREVIOUS_CA), str(desired.rotations)) if desired.rotations else {}

    def snapshot_spec(self, name: str) -> Json:
        return {"clusterName": self.site}

    def rehearsal_spec(self, desired: Desired) -> Json:
        """Rehearse a restart, with the upgrade if that is still to come."""
        edited = replace(desired, upgraded=True, restarts=desired.restarts + 1)
        return {self.cluster_field: self.site, "template": self.spec(edited), "members": 1}

    def remains_of_copies(self) -> list[str]:
        return [f"{kind} {name}" for kind, name in self.recorder.names() if any(one in name for one in self.copies)]

    def resources(self, desired: Desired) -> Json:
        return {"requests": {**RESOURCES["requests"], "cpu": f"{desired.millicores}m"}}

    def common_spec(self, desired: Desired) -> Json:
        recovery = {"restoreFrom": {"optional": True}} if self.recovers else {}
        return {
            **recovery,
            "version": self.versions[desired.upgraded],
            "paused": desired.paused,
            "hibernated": desired.hibernated,
            "maintenanceWindows": CLOSED_WINDOWS if desired.window_closed else [],
            "snapshots": self.schedules(desired),
        }

    def member_spec(self, desired: Desired) -> Json:
        template: Json = {"metadata": {"annotations": {RESTART: str(desired.restarts)}}}
        if "slow" in self.options:
            delay = {"name": "slow", "image": BUSYBOX, "command": ["sleep", str(SLOW_START_SECONDS)]}
            template["spec"] = {"initContainers": [delay]}
        storage = {"size": f"{desired.mebibytes}Mi"}
        if desired.names_class:
            storage["storageClassName"] = desired.storage_class
        return {"podTemplate": template, "storage": storage, "resources": self.resources(desired)}

    def expected(self, desired: Desired) -> Spec:
        stateful_set = self.stateful_set.replace(NAME, desired.site)
        return Spec(
            members=frozenset(f"{stateful_set}-{ordinal}" for ordinal in range(desired.size)),
            version=self.versions[desired.upgraded].removeprefix("v"),
            restart=str(desired.restarts),
            storage_class=desired.storage_class if desired.names_class else "",
            volume_bytes=desired.mebibytes << 20,
            hibernated=desired.hibernated,
            standby=desired.standby,
            millicores=desired.millicores,
        )

    def stored_backups(self) -> set[str]:
        return set(self.destination.objects())

    def succeeded(self, snapshot: str) -> Json | None:
        """Return the status of a snapshot if it has succeeded."""
        status = self.recorder.get(self.snapshot_kind, snapshot).get("status", {})
        return status if status.get("phase") == "Succeeded" else None

    def custom_kinds(self) -> list[tuple[str, str]]:
        runs = [(self.run_api_version, kind) for kind in self.run_kinds]
        return [(self.api_version, self.kind), *runs]

    def project(self, found: Json) -> Pod | Volume | Status | Run | None:
        """Return what the checks need of an object, and note the snapshots that it reports."""
        kind = found["kind"]
        name = found["metadata"]["name"]
        status = found.get("status", {})
        member = re.search(rf"\b({self.stateful_set}|{SITES[1]})(-shard-\d)?-\d$", name)
        if kind == "Pod":
            return _pod(found) if member and member.start() == 0 else None
        if kind == "PersistentVolumeClaim":
            return _volume(found, member[0] if member else "") if member or name == BACKUP_PVC else None
        is_cluster = kind == self.kind and name in SITES
        if kind == self.snapshot_kind or is_cluster:
            self._note_backups(found)
        if is_cluster:
            return self.status(found)
        if copy := status.get("copyName"):
            self.copies = self.copies | {copy}  # another thread reads the set
        if kind in self.run_kinds and re.fullmatch(r"(snapshot|restore|rehearsal)-\d+", name):
            ready = conditions_of(found).get("Ready", {})
            return Run(name, status.get("phase", "Pending"), ready.get("reason", ""), ready.get("message", ""))
        return None

    def _note_backups(self, resource: Json) -> None:
        status = resource.get("status", {})
        is_on_demand = status.get("phase") == "Succeeded" and "schedule" not in resource["spec"]
        if is_on_demand or not self.recovers:  # otherwise retention applies
            entries = [*status.get("snapshots", ()), *([status] if is_on_demand else ())]
            self.reported_backups.update(entry["key"] for entry in entries if entry.get("key"))
            return
        for part, time in self.saved(resource):
            self.recovery_points.add(Backup(part, epoch(time) - self.recorder.epoch - REPORTED_TIME_MARGIN_SECONDS))

    def status(self, resource: Json) -> Status:
        conditions = conditions_of(resource)
        ready = conditions.get("Ready", {})
        status = resource.get("status", {})
        operations = status.get("operations", ())
        reasons = {condition.get("reason", "") for condition in conditions.values()}
        if "spec.storage" in conditions.get("FieldsNotActedOn", {}).get("message", ""):
            reasons.add(CLASS_STAYS)  # etcd and the SDK have one reason for all fields without effect
        return Status(
            ready=ready.get("status") == "True",
            running=tuple(one["type"] for one in operations if one["state"] == "Running"),
            waiting=tuple((one["type"], one.get("waitsFor", "")) for one in operations if one["state"] == "Waiting"),
            reasons=tuple(sorted(reasons)),
            leader=status.get("leader", ""),
            message=ready.get("message", "the edit has not been observed"),
        )


def conditions_of(resource: Json) -> dict[str, Json]:
    """Return the conditions that describe the current generation, by type."""
    generation = resource["metadata"]["generation"]
    conditions = resource.get("status", {}).get("conditions", ())
    return {one["type"]: one for one in conditions if one.get("observedGeneration") == generation}


def _pod(pod: Json) -> Pod:
    metadata = pod["metadata"]
    containers = pod["status"].get("containerStatuses", ())
    main = pod["spec"]["containers"][0]
    reported = next((one for one in containers if one["name"] == main["name"] and "resources" in one), main)
    return Pod(
        name=metadata["name"],
        uid=metadata["uid"],
        version=main["image"].rpartition(":")[2].removeprefix("v"),
        restart=metadata.get("annotations", {}).get(RESTART, ""),
        running=any("running" in container["state"] for container in containers),
        ready=pod_is_ready(pod),
        deleted="deletionTimestamp" in metadata,
        revision=metadata["labels"].get("controller-revision-hash", ""),
        millicores=to_millis(reported["resources"].get("requests", {}).get("cpu", 0)),
    )


def _volume(pvc: Json, member: str) -> Volume:
    metadata = pvc["metadata"]
    return Volume(
        name=metadata["name"],
        uid=metadata["uid"],
        member=member,
        storage_class=pvc["spec"].get("storageClassName", ""),
        capacity_bytes=to_bytes(pvc["status"].get("capacity", {}).get("storage", "0")),
        deleted="deletionTimestamp" in metadata,
    )
