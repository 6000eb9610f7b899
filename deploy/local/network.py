"""The cluster's namespaces: its own network, and its own view of a few folders that programs insist on.

All mounts, rules, routes and bridges are made inside, so the machine's own stay as they are, and all vanish with the
last process inside. On the machine there is only one end of a veth pair, with the routes to pods and services.
"""

from __future__ import annotations

import json
import os
import time
from pathlib import Path

from .processes import enter_words, log_tail, running, start
from .settings import Host, Instance, Worker
from .shell import Trouble, run, succeeds

KINDS = ("net", "mnt")

# What has fixed paths: containerd's shims, the CNI's namespaces and iptables' lock in /run, the plugins' records in
# /var/lib/cni, kubelet's links in /var/log. Shared again, because kubelet and containerd pass mounts to each other.
MOUNTS = """
set -e
mount --make-rprivate /
mount -t tmpfs -o mode=755 run /run
mkdir -p /run/lock /run/netns "$1/private/var/lib/cni" "$1/private/var/log" /var/lib/cni
mount --bind "$1/private/var/lib/cni" /var/lib/cni
mount --bind "$1/private/var/log" /var/log
mount --make-rshared /
exec sleep infinity
"""

# kubelet's device plugin socket ignores --root-dir, and kubelets that start together would compete for it.
WORKER_MOUNTS = f"""
set -e
mkdir -p "$1/private/var/lib/kubelet" /var/lib/kubelet
mount --bind "$1/private/var/lib/kubelet" /var/lib/kubelet
{MOUNTS}"""

NETWORK = """
set -e
ip link set lo up
ip address replace "$2/30" dev eth0
ip link set eth0 up
ip route replace default via "$1"
ip link show kbr0 >/dev/null 2>&1 || ip link add kbr0 type bridge
ip address replace "$3/$4" dev kbr0
ip link set kbr0 up
bridged=/proc/sys/net/bridge/bridge-nf-call-iptables # else a pod could not reach a Service whose pod is its neighbour
[ ! -e $bridged ] || echo 1 > $bridged
echo 1 > /proc/sys/net/ipv4/ip_forward
"""


def unused(number: int) -> bool:
    """Whether nobody else on this machine, or beyond its routes, has the addresses of that number."""
    instance = Instance("candidate", number, Path("/nonexistent"))
    routes = json.loads(run(["ip", "-json", "-4", "route", "show", "table", "all"]) or "[]")
    taken = {str(route.get("dst", "")) for route in routes} | {str(route.get("dev", "")) for route in routes}
    ours = {str(instance.veth), str(instance.pods), str(instance.services), instance.interface}
    ours.add(str(instance.worker_network))
    return not ours & taken and not succeeds(["ip", "link", "show", instance.interface])


def create(instance: Instance) -> None:
    """Make the namespaces and connect them; each part only if it is missing."""
    succeeds(["modprobe", "--all", "overlay", "br_netfilter"])  # where they are not part of the kernel
    _create_namespaces(instance, MOUNTS)
    if not succeeds(["ip", "link", "show", instance.interface]):
        pid = str(running(instance, "namespaces"))
        peer = ["peer", "name", "eth0", "netns", pid]
        run(["ip", "link", "add", instance.interface, "type", "veth", *peer])
    run(["ip", "address", "replace", f"{instance.host_address}/30", "dev", instance.interface])
    run(["ip", "link", "set", instance.interface, "up"])
    addresses = [str(instance.host_address), str(instance.address), str(instance.node_address)]
    prefix = str(instance.pods.prefixlen)
    run([*enter_words(instance), "sh", "-c", NETWORK, "sh", *addresses, prefix])
    routed = [instance.pods, instance.services]
    if instance.multi_node:
        routed.append(instance.worker_network)
        # Packets for unused addresses vanish, instead of returning to the machine by the default route.
        run([*enter_words(instance), "ip", "route", "replace", "blackhole", str(instance.worker_network)])
    for network in routed:
        run(["ip", "route", "replace", str(network), "via", str(instance.address), "dev", instance.interface])


def remove(instance: Instance) -> None:
    """The machine's end of the pair goes, and its routes with it; the rest went with the processes."""
    if succeeds(["ip", "link", "show", instance.interface]):
        run(["ip", "link", "delete", instance.interface])


def plug_in(worker: Worker) -> None:
    """Create a worker's namespaces and link them to the control plane's, which routes between all nodes."""
    _create_namespaces(worker, WORKER_MOUNTS)
    ip = [*enter_words(worker.cluster), "ip"]
    # The address is on a bridge that outlives the worker. If its interface went away, the kernel would forget the
    # connections that were masqueraded through it, and clients would get a reset instead of silence.
    if not succeeds([*ip, "link", "show", worker.interface]):
        run([*ip, "link", "add", worker.interface, "type", "bridge"])
    if not succeeds([*ip, "link", "show", _port(worker)]):
        peer = ["peer", "name", "eth0", "netns", str(running(worker, "namespaces"))]
        run([*ip, "link", "add", _port(worker), "type", "veth", *peer])
    run([*ip, "link", "set", _port(worker), "master", worker.interface, "up"])
    run([*ip, "address", "replace", f"{worker.gateway}/30", "dev", worker.interface])
    run([*ip, "link", "set", worker.interface, "up"])
    addresses = [worker.gateway, worker.node_address, worker.pods[1], worker.pods.prefixlen]
    run([*enter_words(worker), "sh", "-c", NETWORK, "sh", *map(str, addresses)])
    run([*ip, "route", "replace", str(worker.pods), "via", str(worker.node_address)])


def unplug(worker: Worker) -> None:
    """Delete a worker's link. Packets for it are dropped until its partition is ended."""
    set_partitioned(worker, partitioned=True)
    link = [*enter_words(worker.cluster), "ip", "link"]
    if succeeds([*link, "show", _port(worker)]):
        run([*link, "delete", _port(worker)])


def _port(worker: Worker) -> str:
    return f"{worker.interface}-port"


def set_partitioned(worker: Worker, *, partitioned: bool) -> None:
    """Start or stop silently dropping every packet to and from a worker and its pods."""
    iptables = [*enter_words(worker.cluster), "iptables", "--wait", "--table", "mangle"]
    for chain, direction in (("PREROUTING", "--in-interface"), ("POSTROUTING", "--out-interface")):
        rule = [chain, direction, worker.interface, "--jump", "DROP"]
        if succeeds([*iptables, "--check", *rule]) != partitioned:
            run([*iptables, "--append" if partitioned else "--delete", *rule])


def _create_namespaces(host: Host, mounts: str) -> None:
    if not running(host, "namespaces"):
        unshare = ["unshare", "--net", "--mount", "--propagation", "private"]
        start(host, "namespaces", [*unshare, "sh", "-c", mounts, "sh", host.folder], inside=False)
        _wait_for_keeper(host)


def _wait_for_keeper(host: Host, patience_seconds: float = 60.0) -> None:
    """Until the keeper has become `sleep`: any earlier its namespaces may not be there, or not be as they should."""
    deadline = time.monotonic() + patience_seconds
    while time.monotonic() < deadline and (pid := running(host, "namespaces")):
        mine = [os.readlink(f"/proc/self/ns/{kind}") for kind in KINDS]
        its = [os.readlink(f"/proc/{pid}/ns/{kind}") for kind in KINDS]
        if not set(mine) & set(its) and Path(f"/proc/{pid}/comm").read_text() == "sleep\n":
            return
        time.sleep(0.01)
    raise Trouble(f"no new network and mount namespaces here:\n{log_tail(host, 'namespaces')}")
