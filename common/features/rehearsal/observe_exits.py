"""Reads why containers have failed, from their termination messages."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial

from msgspec import Raw

from common.features.rehearsal.observation import Exit
from common.json_types import JsonDict
from common.kube.lookup import Lookup
from common.kube.objects import ContainerState, Pod
from common.kube.resource import POD, SECRET
from common.kube.secrets import decode_secret
from common.workload.mounts import find_mounts, walk
from common.workload.scrubbing import Scrubber

MAX_OUTPUT_LENGTH = 1500


async def observe_exits(
    pods: Iterable[Pod],
    lookup: Lookup,
    pick: Callable[[str], str] = lambda output: "",
    is_expected: Callable[[str], bool] = lambda output: False,
) -> tuple[Exit, ...]:
    """Return the last failure of each container. An init container that has since succeeded has none."""
    exits = []
    for pod in pods:
        meta = pod.metadata
        for container in (*pod.status.init_container_statuses, *pod.status.container_statuses):
            ended = container.last_exit
            keeps_exiting = container.restart_count > 0 and container in pod.status.container_statuses
            if ended is None or not (ended.exit_code or keeps_exiting) or is_expected(ended.message):
                continue
            cache_key = f"{meta.uid}/{container.name}/{hash(ended)}"
            cause = await lookup.derived(POD, meta.namespace, cache_key, partial(_describe, pod, ended, lookup, pick))
            message = f"Container {container.name} of pod {meta.name} {cause}"
            is_down = container.state.running is None
            exits.append(Exit(pod_uid=meta.uid, restarts=container.restart_count, is_down=is_down, message=message))
    return tuple(exits)


async def _describe(pod: Pod, ended: ContainerState, lookup: Lookup, pick: Callable[[str], str]) -> str:
    if ended.reason == "OOMKilled":
        return "ran out of memory. Raise its memory limit."
    cause = f"exited with code {ended.exit_code}"
    secrets = await _secret_values(pod, lookup)
    if secrets is None or not ended.message.strip():
        return cause
    scrubber = Scrubber(secrets)
    if picked := pick(ended.message):
        return f"{cause}: {scrubber.text(picked)[:MAX_OUTPUT_LENGTH]}"
    return f"{cause}: {scrubber.text(ended.message).strip()[-MAX_OUTPUT_LENGTH:]}"


async def _secret_values(pod: Pod, lookup: Lookup) -> list[str] | None:
    """Return the values that a pod could print, or None if it is gone."""
    namespace = pod.metadata.namespace
    live = await lookup.live(POD, namespace, pod.metadata.name, JsonDict)
    if live is None:
        return None
    for _, value in walk(live["spec"]):
        if isinstance(value, dict):
            value.pop("optional", None)  # find_mounts skips optional Secrets
    values: list[str] = []
    for name in {mount.name for mount in find_mounts(live["spec"]) if mount.resource == SECRET}:
        if (raw := await lookup.live(SECRET, namespace, name, Raw)) is not None:
            data = decode_secret(bytes(raw)).data
            values += (value.decode(errors="replace") for key, value in data.items() if key != "username")
    return values
