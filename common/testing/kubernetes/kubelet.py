"""The fake scheduler and kubelet. All containers of a pod share one state, and exited init containers are omitted."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from ipaddress import IPv4Address

from common.features.resize.sizes import run_once
from common.json_types import JsonDict
from common.kube.resource import NODE, POD, PVC
from common.testing.kubernetes.api import KUBELET_FINALIZER, Api
from common.testing.kubernetes.documents import at, condition_of, is_terminating, name_of
from common.testing.kubernetes.pods import FakePod, Processes, ProcessExit, Program, environment, missing_reference
from common.testing.kubernetes.resizes import RESIZE_SECONDS, resize_condition, resources_of
from common.testing.kubernetes.volumes import Volume, Volumes, claims_of
from common.text import timestamp

STOP_SECONDS = 2.0
FIRST_BACKOFF_SECONDS = 10.0
MAX_BACKOFF_SECONDS = 300.0
_FIRST_ADDRESS = IPv4Address("127.71.0.1")
"""On loopback, in case a model fails to intercept a connection."""


@dataclass
class _Run:
    pod: FakePod
    due: float
    """When the process starts, continues or has stopped."""
    program: Program | None = None
    stopping: bool = False
    has_started: bool = False
    restarts: int = 0
    last_exit: JsonDict | None = None
    generation: int = 0
    """Of the last spec whose resources were applied."""
    resize_due: float = 0.0


def is_job_pod(pod: JsonDict) -> bool:
    """Whether a pod runs to completion."""
    return bool(pod["spec"].get("restartPolicy", "Always") != "Always")


class Kubelet:
    """Runs the pods of all nodes."""

    processes: Processes

    def __init__(self, api: Api, volumes: Volumes) -> None:
        self._api = api
        self._volumes = volumes
        self._runs: dict[str, _Run] = {}
        self._address = _FIRST_ADDRESS
        self._halted: set[str] = set()
        self.pods: dict[str, FakePod] = {}
        """The scheduled pods that have not finished, by name."""
        self.supports_resize = True
        """If False, it reports no resources, as before Kubernetes 1.33."""
        self.resize_refusals: dict[str, str] = {}
        """The pods that it does not resize, with Infeasible, Deferred, Error or no reason."""
        self.broken_images: set[str] = set()
        """The images that cannot be pulled."""
        self.keeps_mounts = False
        """If True, a container restarts although a ConfigMap or Secret that its pod has mounted is gone."""
        self.choose_node: Callable[[list[str]], str] = self._least_loaded
        """Picks one of the nodes that fit a pod."""

    @property
    def next_due(self) -> float:
        """When the next process starts, continues or has stopped."""
        now = self._api.now()
        times = (due for run in self._runs.values() for due in (run.due, run.resize_due))
        return min((due for due in times if due > now), default=math.inf)

    @property
    def is_progressing(self) -> bool:
        """Whether a process is starting, working or stopping. One in a crash loop is not."""
        return any(run.due > self._api.now() and (run.stopping or not run.restarts) for run in self._runs.values())

    def halt(self, node: str) -> None:
        """Kill the processes of a node, and report nothing more about its pods."""
        self._halted.add(node)
        for run in self._runs.values():
            if run.pod.manifest["spec"]["nodeName"] == node:
                self._stop(run)
                run.due = run.resize_due = 0.0

    def resume(self, node: str) -> None:
        """Run the pods of a halted node again."""
        self._halted.remove(node)

    def crash(self, name: str, message: str) -> None:
        """Report that the process of a pod has exited with an error."""
        self._exit(self._runs[name], 1, message)

    def force_delete(self, name: str) -> None:
        """Kill the processes of a pod, and delete it without a grace period."""
        self._api.delete(POD, name)
        if name in self._runs:
            self._stop(self._runs[name])
            self.remove(name)

    def remove(self, name: str) -> None:
        """Complete the deletion of a pod."""
        self._forget(self.pods[name])
        self._api.finalize(POD, name, KUBELET_FINALIZER)

    def sync(self) -> None:
        """Take the next step for each pod."""
        for manifest in self._api.all(POD):
            self.sync_pod(manifest)

    def sync_pod(self, manifest: JsonDict) -> None:
        """Take the next step for one pod."""
        run = self._runs.get(name_of(manifest))
        if run is not None:
            run.pod.manifest = manifest
            if manifest["spec"]["nodeName"] not in self._halted:
                self._sync_run(run)
        elif manifest["status"]["phase"] == "Pending":
            self._schedule(manifest)

    def _schedule(self, manifest: JsonDict) -> None:
        """Choose a node that can mount the volumes, and has any required neighbor. Resources are ignored."""
        name = name_of(manifest)
        spec = manifest["spec"]
        if spec.get("schedulingGates"):
            return self._report_unscheduled(manifest, "Scheduling is blocked by scheduling gates", "SchedulingGated")
        volumes = {one["name"]: Volume() for one in spec.get("volumes", ()) if "emptyDir" in one}
        for volume_name, claim in claims_of(manifest).items():
            volume = self._volumes.of(claim)
            if volume is None or is_terminating(self._api.require(PVC, claim)) or self._api.now() < volume.available_at:
                return self._report_unscheduled(manifest, f'persistentvolumeclaim "{claim}" is not available')
            volumes[volume_name] = volume
        nodes = [name_of(node) for node in self._api.all(NODE) if _fits(spec, node)]
        if neighbors := self._nodes_of_neighbors(spec):
            nodes = [node for node in neighbors if not at(self._api.get(NODE, node), "spec", "taints")]
        nodes = [node for node in nodes if all(volume.node in ("", node) for volume in volumes.values())]
        if not nodes:
            return self._report_unscheduled(manifest, "No node is available")
        node = spec.get("nodeName") or self.choose_node(nodes)
        self._address += 1
        pod = FakePod(self._api.patch(POD, name, {"spec": {"nodeName": node}}), str(self._address), volumes)
        self.pods[name] = pod
        self._runs[name] = _Run(pod, self._api.now() + self.processes.start_seconds(pod))
        return self._report(self._runs[name], "Pending", {"waiting": {"reason": "ContainerCreating"}})

    def _least_loaded(self, nodes: list[str]) -> str:
        load = Counter(pod.manifest["spec"]["nodeName"] for pod in self.pods.values())
        return min(nodes, key=load.__getitem__)

    def _nodes_of_neighbors(self, spec: JsonDict) -> list[str]:
        term = at(spec, "affinity", "podAffinity", "requiredDuringSchedulingIgnoredDuringExecution", 0)
        labels = at(term, "labelSelector", "matchLabels")
        neighbors = (pod for pod in self.pods.values() if labels and labels.items() <= pod.labels.items())
        return [pod.manifest["spec"]["nodeName"] for pod in neighbors]

    def _sync_run(self, run: _Run) -> None:
        pod = run.pod
        try:
            if is_terminating(pod.manifest):
                self._terminate(run)
            elif self._api.now() < run.due:
                return
            elif not pod.running:
                self._start(run)
            elif run.program is not None:
                run.due = self._api.now() + next(run.program)
            elif self.processes.is_ready(pod) != pod.ready:
                pod.ready = not pod.ready
                self._report(run, "Running", pod.manifest["status"]["containerStatuses"][0]["state"])
            elif run.generation != pod.manifest["metadata"]["generation"]:
                self._resize(run)
        except StopIteration as result:
            if run.program is None:
                raise
            self._exit(run, 0, result.value or "")
        except ProcessExit as failure:
            self._exit(run, failure.code, str(failure))

    def _resize(self, run: _Run) -> None:
        pod = run.pod
        run.resize_due = run.resize_due or self._api.now() + RESIZE_SECONDS
        is_due = self._api.now() >= run.resize_due and pod.name not in self.resize_refusals
        if is_due or pod.resources == resources_of(pod.manifest):
            _apply_resources(run)
        self._report(run, "Running", pod.manifest["status"]["containerStatuses"][0]["state"])

    def _start(self, run: _Run) -> None:
        pod = run.pod
        if blocker := self._start_blocker(run):
            reason, message = blocker
            self._report(run, "Pending", {"waiting": {"reason": reason, "message": message}})
            return
        run.has_started = True
        _apply_resources(run)
        pod.env = environment(self._api, pod.container)
        if is_job_pod(pod.manifest):
            run.program = self.processes.run_job(pod)
        else:
            self.processes.start(pod)
        pod.running = True
        self._report(run, "Running", {"running": {"startedAt": timestamp(self._api.now())}})

    def _start_blocker(self, run: _Run) -> tuple[str, str] | None:
        if run.pod.container.get("image") in self.broken_images:
            return "ImagePullBackOff", "the image cannot be pulled"
        return missing_reference(self._api, run.pod.manifest, is_mounted=self.keeps_mounts and run.has_started)

    def _exit(self, run: _Run, code: int, message: str) -> None:
        run.pod.running = run.pod.ready = False
        state = {"terminated": {"reason": "Error" if code else "Completed", "exitCode": code, "message": message}}
        if is_job_pod(run.pod.manifest):
            self._report(run, "Failed" if code else "Succeeded", state)
            self._forget(run.pod)
            return
        run.due = self._api.now() + min(FIRST_BACKOFF_SECONDS * 2**run.restarts, MAX_BACKOFF_SECONDS)
        run.restarts += 1
        run.last_exit = state
        self._report(run, "Running", {"waiting": {"reason": "CrashLoopBackOff", "message": "back-off restarting"}})

    def _terminate(self, run: _Run) -> None:
        if not run.stopping:
            run.stopping = True
            run.due = self._api.now() + STOP_SECONDS
            self._stop(run)
        elif self._api.now() >= run.due:
            self.remove(run.pod.name)

    def _stop(self, run: _Run) -> None:
        pod = run.pod
        if run.program is not None:
            run.program.close()
        elif pod.running:
            self.processes.stop(pod)
        pod.running = pod.ready = False

    def _forget(self, pod: FakePod) -> None:
        del self._runs[pod.name]
        del self.pods[pod.name]

    def _report(self, run: _Run, phase: str, state: JsonDict) -> None:
        pod = run.pod
        shared = {"ready": pod.ready, "restartCount": run.restarts, "state": state, "lastState": run.last_exit or {}}
        spec = pod.manifest["spec"]
        status: JsonDict = {
            "phase": phase,
            "conditions": [
                self._condition(pod.manifest, "PodScheduled", True),
                self._condition(pod.manifest, "ContainersReady", pod.ready),
                self._condition(pod.manifest, "Ready", pod.ready),
            ],
            "containerStatuses": [self._container_status(pod, one) | shared for one in spec["containers"]],
        }
        if sidecars := [one for one in spec.get("initContainers", ()) if one["name"] not in run_once(pod.manifest)]:
            status["initContainerStatuses"] = [self._container_status(pod, one) | shared for one in sidecars]
        if run.resize_due:
            status["conditions"].append(resize_condition(self.resize_refusals.get(pod.name, "")))
        self._api.set_status(POD, pod.name, status if phase == "Pending" else {**status, "podIP": pod.ip})

    def _container_status(self, pod: FakePod, container: JsonDict) -> JsonDict:
        status = {"name": container["name"], "image": container.get("image", "")}
        if pod.running and self.supports_resize:
            status["resources"] = pod.resources[container["name"]]
        return status

    def _report_unscheduled(self, manifest: JsonDict, message: str, reason: str = "Unschedulable") -> None:
        condition = {**self._condition(manifest, "PodScheduled", False), "reason": reason, "message": message}
        self._api.set_status(POD, name_of(manifest), {"phase": "Pending", "conditions": [condition]})

    def _condition(self, manifest: JsonDict, type_: str, holds: bool) -> JsonDict:
        known = condition_of(manifest, type_)
        if known.get("status") == str(holds):
            return known
        return {"type": type_, "status": str(holds), "lastTransitionTime": timestamp(self._api.now())}


def _apply_resources(run: _Run) -> None:
    run.pod.resources = resources_of(run.pod.manifest)
    run.generation = run.pod.manifest["metadata"]["generation"]
    run.resize_due = 0.0


def _fits(spec: JsonDict, node: JsonDict) -> bool:
    selected = (spec.get("nodeSelector") or {}).items() <= node["metadata"]["labels"].items()
    return selected and not at(node, "spec", "unschedulable") and not at(node, "spec", "taints")
