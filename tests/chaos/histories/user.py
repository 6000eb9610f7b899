"""Carries out a history's actions as a user would: `triad plan`, and then the edit."""

from __future__ import annotations

import json
from pathlib import Path

import yaml

from deploy.install.waiting import State, eventually
from tests.chaos.histories import disasters
from tests.chaos.histories.actions import ALL_PROFILES, LOSSES, after
from tests.chaos.histories.applications.application import Application, Json
from tests.chaos.histories.checks import Evidence, Loss
from tests.chaos.histories.preview import triad_plan
from tests.chaos.histories.sequence import History
from tests.chaos.histories.timeline import Edit, Prediction
from tests.e2e.recreation.destinations import manifest

DELETION_TIMEOUT_SECONDS = 120


def prediction_of(plan: Json) -> Prediction:
    """Read the output of `triad plan -o json`."""
    resources = plan["resources"]
    restarts = [restart["pod"] for resource in resources for restart in resource["restarts"]]
    losses = [loss for resource in resources for loss in resource["dataLoss"]]
    return Prediction(
        stops=(*restarts, *(pod for resource in resources for pod in resource["removed"])),
        deleted_volumes=tuple(loss["name"] for loss in losses if loss["kind"] == "PersistentVolumeClaim"),
        loses_data=any(not loss["replicated"] for loss in losses),
        unknown=any(resource["unknown"] for resource in resources),
    )


class User:
    """Never waits for the operator."""

    def __init__(self, history: History, application: Application, evidence: Evidence, folder: Path) -> None:
        self.desired = history.initial
        self.rotated_ca = ""
        """The CA at the time of the last request to rotate it."""
        self._profile = ALL_PROFILES[history.application]
        self._application = application
        self._recorder = application.recorder
        self._cluster = application.recorder.cluster
        self._namespace = application.recorder.namespace
        self._evidence = evidence
        self._folder = folder
        self._snapshots: list[str] = []

    def create(self) -> None:
        self._apply("create", self._application.manifests(self.desired))

    def can(self, action: str) -> bool:
        """An action that makes no sense is skipped, so that any step can be cut from a history."""
        return after(action, self.desired, self._profile) is not None

    def do(self, action: str) -> None:
        desired = after(action, self.desired, self._profile)
        self.desired = desired
        if action == "snapshot":
            # It is sent after the plan of an edit that follows at once, so that both reach the operator together.
            self._snapshots.append(f"snapshot-{desired.snapshots}")
        elif action == "restore":
            self._evidence.sources[f"restore-{desired.restores}"] = f"snapshot-{desired.snapshots}"
            self.send_runs()
        elif action == "rehearse":
            self._evidence.rehearsals[f"rehearsal-{desired.rehearsals}"] = f"snapshot-{desired.snapshots}"
            self.send_runs()
        elif action == "delete-pod":
            self._delete_pod()
        elif action == "lose-disk":
            self._lose_disk()
        elif action in LOSSES:
            self._lose_cluster(action)
        else:
            if action == "rotate-ca":
                self.rotated_ca = self.current_ca()
            if action in ("recreate", "orphan"):
                self._delete_resource(action)
            self._apply(action, self._application.manifests(desired))

    def start_empty(self) -> None:
        """Delete the resource and the members' PVCs, and apply it again."""
        self._delete_resource("recreate")
        frame = self._recorder.frames()[-1]
        for volume in frame.volumes.values():
            if volume.member:
                self._recorder.add(Edit("start-empty", frame.spec, lost_volume=volume.uid), self._members())
                self._delete("v1", "PersistentVolumeClaim", volume.name)
        self.create()

    def current_ca(self) -> str:
        return self._recorder.get("Secret", self._application.ca_secret).get("data", {}).get("tls.crt", "")

    def send_runs(self) -> None:
        """Create the requested snapshots, and the rehearsals and restores that can be requested by now."""
        self._send_snapshots()
        self._send_rehearsals()
        application = self._application
        for name, snapshot in self._evidence.sources.items():
            if name not in self._evidence.requested and (
                spec := application.restore_spec(name, snapshot, self.desired)
            ):
                self._evidence.requested[name] = self._recorder.now()
                self._apply(
                    "restore", [manifest(application.restore_kind, name, application.run_api_version, spec=spec)]
                )

    def _send_rehearsals(self) -> None:
        application = self._application
        for name, snapshot in self._evidence.rehearsals.items():
            if name not in self._evidence.requested and application.succeeded(snapshot):
                spec = application.rehearsal_spec(self.desired)
                resource = manifest(application.rehearsal_kind, name, application.run_api_version, spec=spec)
                self._evidence.requested[name] = self._recorder.now()
                self._cluster.apply(resource, self._namespace)

    def _send_snapshots(self) -> None:
        application = self._application
        for name in self._snapshots:
            spec = application.snapshot_spec(name)
            resource = manifest(application.snapshot_kind, name, application.run_api_version, spec=spec)
            self._evidence.requested[name] = self._recorder.now()
            self._cluster.apply(resource, self._namespace)
        self._snapshots.clear()

    def _apply(self, action: str, manifests: list[Json]) -> None:
        prediction = self._plan(action, manifests)
        self._send_snapshots()
        written = [self._cluster.apply(one, self._namespace) for one in manifests]
        edit = Edit(action, self._application.expected(self.desired), prediction)
        self._recorder.add(edit, max(written, key=lambda one: int(one["metadata"]["resourceVersion"])))

    def _plan(self, action: str, manifests: list[Json]) -> Prediction:
        text = yaml.safe_dump_all(json.loads(json.dumps(manifests)))  # the copy has no aliases
        path = self._application.scratch / "manifests.yaml"
        path.write_text(text)
        arguments = ["--kubeconfig", self._cluster.kubeconfig, "-n", self._namespace, "--allow-new", "-f", str(path)]
        began = self._recorder.now()
        output, errors = triad_plan([*arguments, "-o", "json"], self._application.register())
        with (self._folder / "plans.txt").open("a") as file:
            print(
                f"# {began:.1f} s to {self._recorder.now():.1f} s: {action}", text, errors, output, sep="\n", file=file
            )
        assert output, f"triad plan failed: {errors}"
        return prediction_of(json.loads(output))

    def _members(self) -> Json:
        path = self._cluster.path("v1", "Pod", self._namespace)
        listed = json.loads(self._cluster.request("GET", path))
        return {
            **listed,
            "items": [pod for pod in listed["items"] if self._application.project({**pod, "kind": "Pod"})],
        }

    def _note_deletion(self, action: str, listed: Json, pods: list[Json]) -> None:
        uids = frozenset(pod["metadata"]["uid"] for pod in pods)
        self._recorder.add(Edit(action, self._application.expected(self.desired), deleted_pods=uids), listed)

    def _delete_pod(self) -> None:
        self._send_snapshots()
        listed = self._members()
        for pod in listed["items"][:1]:
            self._note_deletion("delete-pod", listed, [pod])
            self._cluster.delete("v1", "Pod", self._namespace, pod["metadata"]["name"])

    def _lose_disk(self) -> None:
        frame = self._recorder.frames()[-1]
        member = min(frame.spec.members - {frame.spec.leader})
        volume = next(volume for volume in frame.volumes.values() if volume.member == member)
        pods = frozenset({frame.pods[member].uid})
        self._recorder.add(Edit("lose-disk", frame.spec, deleted_pods=pods, lost_volume=volume.uid), self._members())
        self._application.emptied_members.add(member)
        disasters.lose_disk(self._application, volume.name)

    def _lose_cluster(self, action: str) -> None:
        self._send_snapshots()
        began = self._recorder.now()
        self._note_deletion(action, self._members(), [])
        if action == "wipe":
            disasters.lose_resources(self._application)
        else:
            disasters.lose_namespace(self._application)
        self._evidence.losses.append(Loss(began, self._recorder.now()))
        self._application.emptied_members.clear()
        self._application.site = self.desired.site
        self.create()

    def _delete_resource(self, action: str) -> None:
        self._send_snapshots()
        orphan = action == "orphan"
        listed = self._members()
        self._note_deletion(action, listed, [] if orphan else listed["items"])
        self._delete(self._application.api_version, self._application.kind, self.desired.site, orphan=orphan)

    def _delete(self, api_version: str, kind: str, name: str, *, orphan: bool = False) -> None:
        """Wait until the object is gone, as kubectl does."""
        resource = (api_version, kind, self._namespace, name)
        policy = {"propagationPolicy": "Orphan" if orphan else "Background"}
        self._cluster.request("DELETE", self._cluster.path(*resource), policy)
        eventually(
            lambda: State(not self._cluster.get(*resource), "it exists"), DELETION_TIMEOUT_SECONDS, "the deletion"
        )
