"""The life cycle of the workers of a multi-node cluster. Callers hold the cluster's lock."""

from __future__ import annotations

import shutil
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from . import cgroups, containerd, kubectl, network, node, pki, settings
from .images.oci import Image
from .processes import running
from .progress import say
from .settings import Instance, Worker
from .shell import Trouble, run


def named(instance: Instance, name: str) -> Worker:
    """The worker with this name. Raises Trouble for any other name, including the control plane node's."""
    workers = {worker.name: worker for worker in settings.workers(instance)}
    if name not in workers:
        advice = f"use one of {', '.join(workers)}" if workers else "start a cluster with `make cluster NODES=3`"
        raise Trouble(f"the cluster {instance.name} has no worker {name}; {advice}")
    return workers[name]


def check_count(instance: Instance, nodes: int) -> None:
    """Raise Trouble if adding workers cannot bring the cluster to this number of nodes."""
    if instance.multi_node != (nodes > 1):
        kind = "several nodes" if instance.multi_node else "one node"
        raise Trouble(
            f"NODES={nodes}: the cluster {instance.name} was created for {kind}; run `make cluster-down` first"
        )
    if (present := len(settings.workers(instance))) > nodes:
        raise Trouble(
            f"NODES={nodes}: the cluster {instance.name} has {present} workers; "
            "remove some with `python3 -m deploy.local node remove NAME`"
        )


def start_all(instance: Instance, count: int, images: Sequence[Image]) -> None:
    """Add workers until there are `count`, then reconnect and power on all of them."""
    # A kubelet may not give its own node a role.
    run(kubectl.words(instance, "label", "--overwrite", "node", instance.name, f"{node.CONTROL_PLANE_ROLE}="))
    for _ in range(count - len(settings.workers(instance))):
        settings.allocate_worker(instance)
    workers = settings.workers(instance)
    for worker in workers:
        pki.issue_kubelet(worker)  # one at a time: openssl keeps the CA's serial number in a file
    with ThreadPoolExecutor() as pool:
        list(pool.map(partial(power_on, images=images), workers))


def power_on(worker: Worker, images: Sequence[Image] = ()) -> None:
    """Boot a worker from its disk, with a working network, and wait until it is Ready."""
    if not running(worker, "namespaces"):
        _stop(worker)
    cgroups.create(worker)
    network.plug_in(worker)
    network.set_partitioned(worker, partitioned=False)
    containerd.start_containerd(worker)
    containerd.import_pending(worker)
    containerd.import_images(worker, images)
    node.start_agents(worker)
    node.wait_until_node_is_ready(worker)
    say(f"{worker.name}: ready in {worker.zone}")


def power_off(worker: Worker) -> None:
    """Kill every process of a worker. Its disk and its Node object stay."""
    _stop(worker)
    say(f"{worker.name}: powered off")


def partition(worker: Worker) -> None:
    """Cut a worker off from the other nodes, the control plane and the machine. Its pods keep running."""
    network.set_partitioned(worker, partitioned=True)
    say(f"{worker.name}: partitioned")


def reconnect(worker: Worker) -> None:
    """End a partition."""
    network.set_partitioned(worker, partitioned=False)
    say(f"{worker.name}: reconnected")


def remove(worker: Worker) -> None:
    """Destroy a worker with its node-local volumes, and delete its Node object as a cloud controller would."""
    _stop(worker)
    run(kubectl.words(worker.cluster, "delete", "node", worker.name, "--ignore-not-found"))
    shutil.rmtree(worker.folder)
    say(f"{worker.name}: removed")


def _stop(worker: Worker) -> None:
    # The link goes first. Otherwise the kernel would tell every peer that the killed processes' connections closed.
    network.unplug(worker)
    cgroups.end(worker)
    containerd.clear_runtime_state(worker)
