"""Start a node's scheduler, kubelet and kube-proxy, and restore the sysctls that kubelet changes."""

from __future__ import annotations

import json
import time
from pathlib import Path

from . import kubectl, pki, settings
from .containerd import socket
from .processes import log_tail, running, start
from .settings import Host, Instance, Worker
from .shell import Trouble, succeeds

# kubelet changes these sysctls, and they are not namespaced.
KERNEL_SETTINGS = ("vm/overcommit_memory", "kernel/panic", "kernel/panic_on_oops")
CONTROL_PLANE_ROLE = "node-role.kubernetes.io/control-plane"
ZONE_LABEL = "topology.kubernetes.io/zone"
REGION_LABEL = "topology.kubernetes.io/region"
LEASE_SECONDS = 12  # kubelet renews its lease four times in this period


def start_node(instance: Instance) -> None:
    """Start the scheduler, kubelet and kube-proxy. containerd must be running."""
    config = instance.folder / "scheduler.kubeconfig"
    pki.kubeconfig(instance, "scheduler", config)
    scheduler = instance.folder / "bin" / "kube-scheduler"
    start(instance, "kube-scheduler", [scheduler, "--leader-elect=false", f"--kubeconfig={config}"])
    remember_kernel_settings()
    start_agents(instance)


def start_agents(host: Host) -> None:
    """Start kubelet and kube-proxy. containerd must be running."""
    folder = host.folder
    programs = host.cluster.folder / "bin"
    pki.kubeconfig(host.cluster, pki.kubelet_user(host), folder / "kubelet.kubeconfig")
    pki.kubeconfig(host.cluster, "proxy", folder / "proxy.kubeconfig")
    (folder / "kubelet.json").write_text(json.dumps(kubelet_config(host) | _multi_node_config(host), indent=2))
    kubelet: list[str | Path] = [
        programs / "kubelet",
        f"--config={folder}/kubelet.json",
        f"--kubeconfig={folder}/kubelet.kubeconfig",
        f"--hostname-override={host.name}",
        f"--node-ip={host.node_address}",
        f"--root-dir={folder}/kubelet",
        f"--cert-dir={folder}/kubelet/pki",
    ]
    if isinstance(host, Worker):
        kubelet.append(f"--node-labels={ZONE_LABEL}={host.zone},{REGION_LABEL}={settings.REGION}")
    start(host, "kubelet", kubelet)
    proxy: list[str | Path] = [
        programs / "kube-proxy",
        f"--kubeconfig={folder}/proxy.kubeconfig",
        f"--hostname-override={host.name}",
        "--proxy-mode=iptables",
        f"--cluster-cidr={host.cluster.worker_network if isinstance(host, Worker) else host.pods}",
        "--conntrack-max-per-core=0",  # the limit is machine-wide and cannot be raised from a namespace
    ]
    start(host, "kube-proxy", proxy)


def _multi_node_config(host: Host) -> dict[str, object]:
    if isinstance(host, Worker):
        return {"nodeLeaseDurationSeconds": LEASE_SECONDS}
    if host.multi_node:
        taint = {"key": CONTROL_PLANE_ROLE, "effect": "NoSchedule"}
        return {"nodeLeaseDurationSeconds": LEASE_SECONDS, "registerWithTaints": [taint]}
    return {}


def kubelet_config(host: Host) -> dict[str, object]:
    """Return a configuration that works without CAP_SYS_RESOURCE, with cgroup v1 or v2, and with or without swap."""
    folder = host.folder
    certificates = host.cluster.folder / "pki"
    return {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "authentication": {
            "anonymous": {"enabled": False},
            "webhook": {"enabled": True},
            "x509": {"clientCAFile": f"{certificates}/ca.crt"},
        },
        "authorization": {"mode": "Webhook"},
        "tlsCertFile": f"{certificates}/{pki.kubelet_user(host)}.crt",
        "tlsPrivateKeyFile": f"{certificates}/{pki.kubelet_user(host)}.key",
        "cgroupDriver": "cgroupfs",
        "cgroupRoot": f"/{host.cgroup}",
        "failCgroupV1": False,
        "enforceNodeAllocatable": [],
        "localStorageCapacityIsolation": False,
        "failSwapOn": False,
        "containerRuntimeEndpoint": f"unix://{socket(host)}",
        "clusterDNS": [str(host.cluster.dns_address)],
        "clusterDomain": "cluster.local",
        "resolvConf": _resolv_conf(host),
        "volumePluginDir": f"{folder}/flexvolume",
        "evictionHard": {"memory.available": "100Mi", "nodefs.available": "1%", "imagefs.available": "1%"},
        # Images cannot be pulled again, so none may be collected.
        "imageGCHighThresholdPercent": 100,
        "imageMinimumGCAge": "720h",
        "maxPods": 200,
        "containerLogMaxSize": "500Mi",  # `kubectl logs` shows nothing from before a rotation
        # Shorter than the defaults, which suit large clusters, so that tests wait less.
        "syncFrequency": "10s",
        "nodeStatusUpdateFrequency": "5s",
        "serializeImagePulls": False,
        "registryPullQPS": 0,
    }


def wait_until_node_is_ready(host: Host, timeout_seconds: float = 240.0) -> None:
    """Wait until the Node is Ready. Raises Trouble on timeout or if a component exits."""
    command = kubectl.words(host.cluster, "wait", "--for=condition=Ready", "--timeout=5s", f"node/{host.name}")
    deadline = time.monotonic() + timeout_seconds
    while not succeeds(command):
        for name in ("containerd", "kubelet"):
            if not running(host, name):
                raise Trouble(f"{name} exited. Its log ends with:\n{log_tail(host, name)}")
        if time.monotonic() > deadline:
            raise Trouble(f"the node {host.name} is not ready:\n{log_tail(host, 'kubelet')}")
        time.sleep(0.2)


def remember_kernel_settings() -> None:
    """Save the sysctls before the first node on this machine starts."""
    with settings.locked("kernel"):
        record = _record()
        if not record.exists():
            values = {name: Path("/proc/sys", name).read_text() for name in KERNEL_SETTINGS}
            record.write_text(json.dumps(values))


def restore_kernel_settings() -> None:
    """Restore the saved sysctls once the last node on this machine has stopped."""
    with settings.locked("kernel"):
        if any(_has_node(instance) for instance in settings.every()) or not _record().exists():
            return
        for name, value in json.loads(_record().read_text()).items():
            Path("/proc/sys", name).write_text(value)
        _record().unlink()


def _has_node(instance: Instance) -> bool:
    return (instance.folder / "kubelet.json").exists()


def _record() -> Path:
    return settings.state_root() / "kernel-settings.json"


def _resolv_conf(host: Host) -> str:
    """Copy the name servers. /etc/resolv.conf may link into /run, which is hidden in the mount namespace."""
    path = host.folder / "resolv.conf"
    try:
        lines = Path("/etc/resolv.conf").read_text().splitlines()
    except FileNotFoundError:
        lines = []
    path.write_text("".join(f"{line}\n" for line in lines if line.startswith("nameserver")))
    return str(path)
