"""Directories, names and addresses of local cluster instances."""

from __future__ import annotations

import fcntl
import json
import os
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path
from typing import Union

from .shell import Trouble

SOURCE = Path(__file__).resolve().parent
TREE = SOURCE.parent.parent
MODULES = SOURCE / "modules"

VETH_NETWORKS = IPv4Network("10.245.0.0/16")
POD_NETWORKS = IPv4Network("10.244.0.0/16")
SERVICE_NETWORKS = IPv4Network("10.96.0.0/12")
WORKER_NETWORKS = IPv4Network("10.248.0.0/13")
MAX_WORKERS = 7  # a cluster has eight /24 networks: one for the links to its workers, and one for the pods of each
ZONES = ("zone-a", "zone-b", "zone-c")
REGION = "local"
PROFILES = ("plain", "production")
KUBERNETES_RELEASES = ("1.34", "1.30", "1.37")  # in both, the first is the default
INSTANCES = 256  # the number of /24 pod networks and of /20 Service networks


def cache_folder() -> Path:
    """Return the content-addressed build cache, which all checkouts and instances share."""
    return Path(os.environ.get("TRIAD_CACHE") or "~/.cache/triad").expanduser()


def state_root() -> Path:
    """Return the parent of all instance directories. It holds containerd's overlays, so it cannot be on overlayfs."""
    return Path(os.environ.get("TRIAD_STATE") or "/var/lib/triad")


def kind_root() -> Path:
    """Return the parent of the kind clusters' directories, which a user without root can write to."""
    return Path(os.environ.get("XDG_STATE_HOME") or "~/.local/state").expanduser() / "triad" / "kind"


@dataclass(frozen=True)
class Instance:
    """One local cluster. All its addresses derive from its number, so instances never collide."""

    name: str
    number: int
    folder: Path
    multi_node: bool = False
    """Whether applications run on workers. The instance's own node then runs only the control plane and add-ons."""
    profile: str = PROFILES[0]
    kubernetes: str = KUBERNETES_RELEASES[0]

    @property
    def production(self) -> bool:
        """Whether the cluster has the restrictions of a production cluster."""
        return self.profile == "production"

    @property
    def cluster(self) -> Instance:
        """The cluster that this host belongs to."""
        return self

    @property
    def cgroup(self) -> str:
        """The path below each cgroup hierarchy, and kubelet's `cgroupRoot`."""
        return f"triad-{self.name}"

    @property
    def worker_network(self) -> IPv4Network:
        """The addresses of all workers and their pods; routed from the machine if the cluster has workers."""
        return IPv4Network((int(WORKER_NETWORKS.network_address) + 2048 * self.number, 21))

    @property
    def veth(self) -> IPv4Network:
        """The /30 network between the machine and the cluster's network namespace."""
        return IPv4Network((int(VETH_NETWORKS.network_address) + 4 * self.number, 30))

    @property
    def host_address(self) -> IPv4Address:
        """The machine's address, as seen from the cluster."""
        return self.veth[1]

    @property
    def address(self) -> IPv4Address:
        """The API server's address, as seen from the machine."""
        return self.veth[2]

    @property
    def pods(self) -> IPv4Network:
        """The pod network. It is routed from the machine, so that an operator outside the cluster can reach pods."""
        return IPv4Network((int(POD_NETWORKS.network_address) + 256 * self.number, 24))

    @property
    def node_address(self) -> IPv4Address:
        """The bridge's address: the pods' gateway, and the node's InternalIP."""
        return self.pods[1]

    @property
    def services(self) -> IPv4Network:
        """The Service network, which is also routed from the machine."""
        return IPv4Network((int(SERVICE_NETWORKS.network_address) + 4096 * self.number, 20))

    @property
    def dns_address(self) -> IPv4Address:
        """The cluster IP of CoreDNS."""
        return self.services[10]

    @property
    def interface(self) -> str:
        """The machine's end of the veth pair. It uses the number, because Linux allows only 15 characters."""
        return f"triad{self.number}"

    @property
    def server(self) -> str:
        """The API server's URL."""
        return f"https://{self.address}:6443"

    @property
    def kubeconfig(self) -> Path:
        """The administrator's kubeconfig."""
        return self.folder / "kubeconfig"

    @property
    def logs(self) -> Path:
        """The directory with one log file per component."""
        return self.folder / "log"

    @property
    def kubectl(self) -> Path:
        """The kubectl that matches the cluster's version."""
        return self.folder / "bin" / "kubectl"


@dataclass(frozen=True)
class Worker:
    """A node of a multi-node cluster. A replacement reuses the slot, and so the addresses, but never the name."""

    cluster: Instance
    name: str
    slot: int
    """From 1 to MAX_WORKERS."""

    @property
    def folder(self) -> Path:
        """The node's disk."""
        return self.cluster.folder / "workers" / self.name

    @property
    def logs(self) -> Path:
        """The directory with one log file per component."""
        return self.folder / "log"

    @property
    def cgroup(self) -> str:
        """Nested in the cluster's, so that taking the cluster down ends the node's processes too."""
        return f"{self.cluster.cgroup}/{self.name}"

    @property
    def zone(self) -> str:
        """The value of its topology.kubernetes.io/zone label."""
        return ZONES[(self.slot - 1) % len(ZONES)]

    @property
    def interface(self) -> str:
        """The bridge in the control plane's namespace that the node is plugged into."""
        return f"worker{self.slot}"

    @property
    def gateway(self) -> IPv4Address:
        """The control plane's address on the node's /30 link."""
        return self.cluster.worker_network[4 * self.slot + 1]

    @property
    def node_address(self) -> IPv4Address:
        """The node's InternalIP."""
        return self.gateway + 1

    @property
    def pods(self) -> IPv4Network:
        """The addresses of its pods."""
        return IPv4Network((self.cluster.worker_network[256 * self.slot], 24))


Host = Union[Instance, Worker]  # the prerequisite checks import this on Python 3.9
"""Has its own namespaces, control group and folder, and can run a kubelet."""


def workers(instance: Instance) -> list[Worker]:
    """The workers of a cluster in slot order, including those that are powered off."""
    records = instance.folder.glob("workers/*/worker.json")
    found = [Worker(instance, path.parent.name, json.loads(path.read_text())["slot"]) for path in records]
    return sorted(found, key=lambda worker: worker.slot)


def allocate_worker(instance: Instance) -> Worker:
    """Record a new worker in the lowest free slot. The caller holds the cluster's lock."""
    free = set(range(1, MAX_WORKERS + 1)) - {worker.slot for worker in workers(instance)}
    if not free:
        raise Trouble(f"the cluster {instance.name} already has {MAX_WORKERS} workers; remove one first")
    counter = instance.folder / "workers-created"
    serial = int(counter.read_text()) + 1 if counter.exists() else 1
    counter.write_text(str(serial))
    worker = Worker(instance, f"worker-{serial}", min(free))
    worker.logs.mkdir(parents=True)
    record = worker.folder / "worker.json.new"  # the provisioner reads records without the lock
    record.write_text(json.dumps({"slot": worker.slot}))
    record.rename(worker.folder / "worker.json")
    return worker


def instance_name() -> str:
    """Return $CLUSTER or the default name. Raises Trouble if it is invalid."""
    name = os.environ.get("CLUSTER") or "triad"
    if not re.fullmatch(r"[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?", name):
        raise Trouble(f"CLUSTER={name}: use up to 40 lower-case letters, digits and dashes")
    return name


def find(name: str) -> Instance | None:
    """Return the instance with this name, or None."""
    folder = state_root() / name
    try:
        record = json.loads((folder / "instance.json").read_text())
    except FileNotFoundError:
        return None
    return Instance(name, folder=folder, **record)


def chosen(name: str) -> tuple[str, str]:
    """The profile and Kubernetes release in $PROFILE and $KUBERNETES. An existing cluster keeps its own."""
    found = find(name)
    return (
        _choice("PROFILE", PROFILES, found.profile if found else None),
        _choice("KUBERNETES", KUBERNETES_RELEASES, found.kubernetes if found else None),
    )


def _choice(variable: str, known: tuple[str, ...], present: str | None) -> str:
    value = os.environ.get(variable) or present or known[0]
    if value not in known:
        raise Trouble(f"{variable}={value}: use one of {', '.join(sorted(known))}")
    if present not in (None, value):
        raise Trouble(f"{variable}={value}: the cluster was created with {present}; run `make cluster-down` first")
    return value


def every() -> list[Instance]:
    """Return all instances on this machine, including those that are no longer running."""
    names = sorted(path.parent.name for path in state_root().glob("*/instance.json"))
    return [found for name in names if (found := find(name))]


def instance_of(kubeconfig: str) -> Instance | None:
    """The local instance that this kubeconfig belongs to, if any."""
    path = Path(kubeconfig).resolve()
    return next((instance for instance in every() if instance.kubeconfig.resolve() == path), None)


def given_kubeconfig() -> str | None:
    """$KUBECONFIG, unless it is left over from a local cluster or the demo's kind cluster that was taken down."""
    path = os.environ.get("KUBECONFIG")
    if not path:
        return None
    is_generated = any(Path(path).is_relative_to(root) for root in (state_root(), kind_root()))
    if is_generated and not any(map(os.path.exists, path.split(os.pathsep))):
        return None
    return path


def lowest_free(taken: set[int], usable: Callable[[int], bool] = lambda number: True) -> int:
    """Return the lowest instance number that is free and usable."""
    for number in range(INSTANCES):
        if number not in taken and usable(number):
            return number
    raise Trouble(f"this machine already has {INSTANCES} clusters; delete one with `make cluster-down CLUSTER=NAME`")


def allocate(name: str, usable: Callable[[int], bool], *, multi_node: bool = False, **choices: str) -> Instance:
    """Find or create an instance. The lock prevents concurrent starts from taking the same number."""
    with locked("allocation"):
        if found := find(name):
            return found
        number = lowest_free({other.number for other in every()}, usable)
        instance = Instance(name, number, state_root() / name, multi_node, **choices)
        instance.logs.mkdir(parents=True, exist_ok=True)
        record = {"number": number, "multi_node": True} if multi_node else {"number": number}
        (instance.folder / "instance.json").write_text(json.dumps(record | choices))
        return instance


@contextmanager
def locked(subject: str, folder: Path | None = None) -> Iterator[None]:
    """Hold a machine-wide lock. The kernel releases it even if the process is killed."""
    folder = folder or state_root() / ".locks"
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / f"{subject}.lock").open("w") as lock_file:
        fcntl.flock(lock_file, fcntl.LOCK_EX)
        yield
