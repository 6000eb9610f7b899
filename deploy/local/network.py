"""The cluster's network and mount namespaces.

All mounts, iptables rules, routes and bridges are created inside them and disappear with their last process. The
machine gets only one end of a veth pair and the routes to pods and Services.
"""

from __future__ import annotations

import json
import os
import time
from pathlib import Path

from .processes import log_tail, nsenter_command, running, start
from .settings import Host, Instance, Worker
from .shell import Trouble, run, succeeds

NAMESPACE_TYPES = ("net", "mnt")

# These paths cannot be configured: /run (containerd's shims, CNI namespaces, the iptables lock), /var/lib/cni (CNI
# state) and /var/log (kubelet's links). Propagation is shared again because kubelet and containerd exchange mounts.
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
# Without its own MAC address, a bridge takes the lowest of its ports, so the gateway's would change with the pods.
ip link show kbr0 >/dev/null 2>&1 || ip link add kbr0 address 02:00:00:00:00:01 type bridge
ip address replace "$3/$4" dev kbr0
ip link set kbr0 up
bridged=/proc/sys/net/bridge/bridge-nf-call-iptables # else a pod could not reach a Service whose pod is its neighbour
[ ! -e $bridged ] || echo 1 > $bridged
echo 1 > /proc/sys/net/ipv4/ip_forward
"""


def unused(number: int) -> bool:
    """Return whether the machine has no route or interface that conflicts with this instance number."""
    instance = Instance("candidate", number, Path("/nonexistent"))
    routes = json.loads(run(["ip", "-json", "-4", "route", "show", "table", "all"]) or "[]")
    taken = {str(route.get("dst", "")) for route in routes} | {str(route.get("dev", "")) for route in routes}
    ours = {str(instance.veth), str(instance.pods), str(instance.services), instance.interface}
    ours.add(str(instance.worker_network))
    return not ours & taken and not succeeds(["ip", "link", "show", instance.interface])


def create(instance: Instance) -> None:
    """Create the namespaces and connect them to the machine. This is idempotent."""
    succeeds(["modprobe", "--all", "overlay", "br_netfilter"])  # in case they are not built into the kernel
    _create_namespaces(instance, MOUNTS)
    if not succeeds(["ip", "link", "show", instance.interface]):
        pid = str(running(instance, "namespaces"))
        peer = ["peer", "name", "eth0", "netns", pid]
        run(["ip", "link", "add", instance.interface, "type", "veth", *peer])
    run(["ip", "address", "replace", f"{instance.host_address}/30", "dev", instance.interface])
    run(["ip", "link", "set", instance.interface, "up"])
    addresses = [str(instance.host_address), str(instance.address), str(instance.node_address)]
    prefix = str(instance.pods.prefixlen)
    run([*nsenter_command(instance), "sh", "-c", NETWORK, "sh", *addresses, prefix])
    routed = [instance.pods, instance.services]
    if instance.multi_node:
        routed.append(instance.worker_network)
        # Packets for unused addresses vanish, instead of returning to the machine by the default route.
        run([*nsenter_command(instance), "ip", "route", "replace", "blackhole", str(instance.worker_network)])
    for network in routed:
        run(["ip", "route", "replace", str(network), "via", str(instance.address), "dev", instance.interface])


def remove(instance: Instance) -> None:
    """Delete the machine's end of the veth pair, which also removes its routes."""
    if succeeds(["ip", "link", "show", instance.interface]):
        run(["ip", "link", "delete", instance.interface])


def plug_in(worker: Worker) -> None:
    """Create a worker's namespaces and link them to the control plane's, which routes between all nodes."""
    _create_namespaces(worker, WORKER_MOUNTS)
    ip = [*nsenter_command(worker.cluster), "ip"]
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
    run([*nsenter_command(worker), "sh", "-c", NETWORK, "sh", *map(str, addresses)])
    run([*ip, "route", "replace", str(worker.pods), "via", str(worker.node_address)])


def unplug(worker: Worker) -> None:
    """Delete a worker's link. Packets for it are dropped until its partition is ended."""
    set_partitioned(worker, partitioned=True)
    link = [*nsenter_command(worker.cluster), "ip", "link"]
    if succeeds([*link, "show", _port(worker)]):
        run([*link, "delete", _port(worker)])


def _port(worker: Worker) -> str:
    return f"{worker.interface}-port"


def set_partitioned(worker: Worker, *, partitioned: bool) -> None:
    """Start or stop silently dropping every packet to and from a worker and its pods."""
    iptables = [*nsenter_command(worker.cluster), "iptables", "--wait", "--table", "mangle"]
    for chain, direction in (("PREROUTING", "--in-interface"), ("POSTROUTING", "--out-interface")):
        rule = [chain, direction, worker.interface, "--jump", "DROP"]
        if succeeds([*iptables, "--check", *rule]) != partitioned:
            run([*iptables, "--append" if partitioned else "--delete", *rule])


def _create_namespaces(host: Host, mounts: str) -> None:
    if not running(host, "namespaces"):
        unshare = ["unshare", "--net", "--mount", "--propagation", "private"]
        start(host, "namespaces", [*unshare, "sh", "-c", mounts, "sh", host.folder], inside=False)
        _wait_for_namespaces(host)


def _wait_for_namespaces(host: Host, timeout_seconds: float = 60.0) -> None:
    """Wait until the process that holds the namespaces has finished its setup and executed `sleep`."""
    deadline = time.monotonic() + timeout_seconds
    while time.monotonic() < deadline and (pid := running(host, "namespaces")):
        outer = [os.readlink(f"/proc/self/ns/{kind}") for kind in NAMESPACE_TYPES]
        inner = [os.readlink(f"/proc/{pid}/ns/{kind}") for kind in NAMESPACE_TYPES]
        if not set(outer) & set(inner) and Path(f"/proc/{pid}/comm").read_text() == "sleep\n":
            return
        time.sleep(0.01)
    raise Trouble(f"cannot create network and mount namespaces:\n{log_tail(host, 'namespaces')}")
