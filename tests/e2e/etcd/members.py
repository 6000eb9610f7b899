"""Query and damage individual members, as etcdctl or a failing disk would."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

from aetcd import rpc

from deploy.install.waiting import TIMEOUT_FACTOR, State, eventually
from etcd_operator.client.cluster import EtcdError, Session, UnhealthyClusterError, session
from etcd_operator.client.responses import MemberStatus
from tests.e2e.etcd.conftest import CLIENT_PORT, Etcd
from tests.e2e.restricted import restricted
from tests.support.clients.connection import Attempt, Dial
from tests.support.clients.connection import Session as Connection

TIMEOUT_SECONDS = 5.0 * TIMEOUT_FACTOR
"""The operator's shorter timeouts rely on its next reconcile. A test asks once, on cores that other tests share."""
LIMITS = Attempt(TIMEOUT_SECONDS, True)
SHELL_IMAGE = "docker.io/library/busybox:1.36"


def ask[X](etcd: Etcd, pod: str, question: Callable[[Session], Awaitable[X]]) -> X:
    """Send a request to the member in a pod."""

    async def asked() -> X:
        async with session(etcd.pods()[pod]["status"]["podIP"], CLIENT_PORT) as member:
            member._read_timeout = member._write_timeout = TIMEOUT_SECONDS
            return await question(member)

    return asyncio.run(asked())


def status(etcd: Etcd, pod: str) -> MemberStatus:
    """Return the status that the member in a pod reports."""
    return ask(etcd, pod, lambda member: member.status())


def leader(etcd: Etcd) -> str:
    """Return the leader's pod."""
    statuses = {pod: status(etcd, pod) for pod in etcd.pods()}
    return next(pod for pod, s in statuses.items() if s.member_id == s.leader_id)


def put(etcd: Etcd, *pairs: tuple[bytes, bytes]) -> None:
    """Write through the Service. Raises AioRpcError if etcd rejects the write."""

    async def written() -> None:
        connection = Connection(f"{etcd.address()}:{CLIENT_PORT}", Dial(()))
        try:
            for key, value in pairs:
                await connection.put(rpc.PutRequest(key=key, value=value), LIMITS)
        finally:
            await connection.close()

    asyncio.run(written())


def compact(etcd: Etcd) -> None:
    """Compact all history."""
    any_pod = next(iter(etcd.pods()))
    revision = status(etcd, any_pod).revision
    ask(etcd, any_pod, lambda member: member.compact(revision))


def add_unmanaged(etcd: Etcd, url: str) -> int:
    """Add a member like `etcdctl member add`, and return its ID.

    etcd rejects this until all members have been connected for a while.
    """
    pod = leader(etcd)
    ids = list[int]()

    def added() -> State:
        try:
            ids.append(ask(etcd, pod, lambda member: member.add_learner(url)))
        except UnhealthyClusterError as error:
            return State(False, str(error))
        return State(True, "")

    eventually(added, 30)
    return ids[0]


def remove(etcd: Etcd, pod: str) -> None:
    """Remove the member in a pod like `etcdctl member remove`.

    etcd rejects this until all members have been connected for a while.
    """
    id_ = status(etcd, pod).member_id
    through = next(p for p in etcd.pods() if p != pod)

    def removed() -> State:
        try:
            ask(etcd, through, lambda member: member.remove(id_))
        except EtcdError as error:
            return State("not found" in str(error), str(error))
        return State(True, "")

    eventually(removed, 60, f"the removal of {pod}")


def corrupt(etcd: Etcd, pod: str) -> None:
    """Overwrite all but the first two pages of a member's database."""
    pages = "$(($(stat -c %s $f) / 4096 - 2))"
    _run_on_volume(etcd, pod, f"dd if=/dev/urandom of=$f bs=4096 seek=2 count={pages} conv=notrunc")


def flip(etcd: Etcd, pod: str, word: str) -> None:
    """Corrupt a member's database silently: change the last letter of every occurrence of a word to B."""
    find = f"""{{o = $1; sub(/^ *[0-9]+ /, ""); i = index($0, "{word}"); if (i) print o + i + {len(word) - 2}}}"""
    each = "printf B | dd of=$f bs=1 seek=$o conv=notrunc; n=$((n + 1))"
    script = f"n=0; for o in $(strings -t d $f | awk '{find}'); do {each}; done; test $n -gt 0"
    _run_on_volume(etcd, pod, script)


def _run_on_volume(etcd: Etcd, pod: str, script: str) -> None:
    """Run a script in a second pod that mounts a member's volume. $f is the member's database."""
    script = f"f=/spoiled/data/member/snap/db; {script}"
    name = f"spoil-{pod}"
    container: dict[str, Any] = {
        "name": "spoil",
        "image": SHELL_IMAGE,
        "command": ["sh", "-c", script],
        "volumeMounts": [{"name": "data", "mountPath": "/spoiled"}],
    }
    spec = {
        "restartPolicy": "Never",
        "securityContext": {"runAsUser": 65532, "runAsGroup": 65532, "fsGroup": 65532},
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": f"data-{pod}"}}],
        "containers": [container],
    }
    etcd.cluster.apply(
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": restricted(spec)}, etcd.namespace
    )

    def ended() -> State:
        found = etcd.cluster.get("v1", "Pod", etcd.namespace, name) or {}
        phase = found.get("status", {}).get("phase", "")
        assert phase != "Failed", found.get("status")
        return State(phase == "Succeeded", phase)

    eventually(ended, 120, name)
    etcd.cluster.delete("v1", "Pod", etcd.namespace, name)
