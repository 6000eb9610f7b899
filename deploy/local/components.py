"""Start the control plane components."""

from __future__ import annotations

import os
import ssl
import time
import urllib.request
from pathlib import Path
from urllib.error import URLError

from . import pki
from .builds import BUILDS, STORE, kubernetes_program
from .processes import log_tail, running, start
from .settings import Instance
from .shell import Trouble

PROGRAMS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy", "kubelet", "kubectl")
# A multi-node cluster reacts to a lost node sooner than Kubernetes' defaults of 50 and 300 seconds.
NODE_GRACE_SECONDS = 20
TOLERATION_SECONDS = 20


def link_programs(instance: Instance) -> None:
    """Link the Kubernetes executables into the instance's bin folder."""
    folder = instance.folder / "bin"
    folder.mkdir(exist_ok=True)
    for name in PROGRAMS:
        link = folder / name
        built = kubernetes_program(name, instance.kubernetes)
        if link.is_symlink() and link.readlink() == built:
            continue
        link.unlink(missing_ok=True)
        link.symlink_to(built)


def start_control_plane(instance: Instance) -> None:
    """Start etcd, the API server and the controller manager. Pods cannot run without a node."""
    start(instance, "etcd", _etcd(instance))
    start(instance, "kube-apiserver", _apiserver(instance))
    pki.kubeconfig(instance, "admin", instance.kubeconfig)
    wait_until_ready(instance)
    start(instance, "kube-controller-manager", _controller_manager(instance))


def wait_until_ready(instance: Instance, timeout_seconds: float = 240.0) -> None:
    """Wait until the API server is ready. Raises Trouble on timeout or if a component exits."""
    deadline = time.monotonic() + timeout_seconds
    while not api_ready(instance):
        for name in ("etcd", "kube-apiserver"):
            if not running(instance, name):
                raise Trouble(f"{name} exited. Its log ends with:\n{log_tail(instance, name)}")
        if time.monotonic() > deadline:
            raise Trouble(f"the API server is not ready:\n{log_tail(instance, 'kube-apiserver')}")
        time.sleep(0.1)


def api_ready(instance: Instance) -> bool:
    """Probe /readyz with the administrator's certificate."""
    folder = instance.folder / "pki"
    try:
        context = ssl.create_default_context(cafile=str(folder / "ca.crt"))
        context.load_cert_chain(folder / "admin.crt", folder / "admin.key")
        handlers = [urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)]
        with urllib.request.build_opener(*handlers).open(f"{instance.server}/readyz", timeout=3) as response:
            return bool(response.status == 200)
    except URLError, OSError:
        return False


def _etcd(instance: Instance) -> list[str | Path]:
    return [
        BUILDS[STORE].output / "server",
        f"--data-dir={instance.folder / 'etcd'}",
        "--listen-client-urls=http://127.0.0.1:2379",
        "--advertise-client-urls=http://127.0.0.1:2379",
        "--listen-peer-urls=http://127.0.0.1:2380",
        "--quota-backend-bytes=8589934592",
        "--unsafe-no-fsync",  # the cluster does not outlive a crash of the machine anyway
        "--log-level=warn",
    ]


def _admission_flags(instance: Instance) -> list[str]:
    """The production profile checks owner references as OpenShift does. ADMISSION=strict adds mutating policies."""
    strict = os.environ.get("ADMISSION") == "strict"
    owners = ",OwnerReferencesPermissionEnforcement" if strict or instance.production else ""
    policies = [
        "--feature-gates=MutatingAdmissionPolicy=true",
        "--runtime-config=admissionregistration.k8s.io/v1beta1=true",
    ]
    return [f"--enable-admission-plugins=NodeRestriction{owners}", *(policies if strict else [])]


def _apiserver(instance: Instance) -> list[str | Path]:
    folder = instance.folder / "pki"
    tolerations = [
        f"--default-{taint}-toleration-seconds={TOLERATION_SECONDS}" for taint in ("not-ready", "unreachable")
    ]
    return [
        instance.folder / "bin" / "kube-apiserver",
        "--etcd-servers=http://127.0.0.1:2379",
        # Pods connect through the kubernetes Service, so loopback is not enough.
        "--bind-address=0.0.0.0",
        f"--advertise-address={instance.address}",
        "--secure-port=6443",
        f"--client-ca-file={folder}/ca.crt",
        f"--tls-cert-file={folder}/apiserver.crt",
        f"--tls-private-key-file={folder}/apiserver.key",
        f"--kubelet-client-certificate={folder}/apiserver-kubelet.crt",
        f"--kubelet-client-key={folder}/apiserver-kubelet.key",
        f"--kubelet-certificate-authority={folder}/ca.crt",
        "--kubelet-preferred-address-types=InternalIP",
        "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
        f"--service-account-key-file={folder}/service-account.key",
        f"--service-account-signing-key-file={folder}/service-account.key",
        "--authorization-mode=Node,RBAC",
        *_admission_flags(instance),
        f"--service-cluster-ip-range={instance.services}",
        "--allow-privileged=true",
        # Benchmarks create a thousand clusters at once and must not be throttled by these limits.
        "--max-requests-inflight=3000",
        "--max-mutating-requests-inflight=1500",
        *(tolerations if instance.multi_node else []),
    ]


def _controller_manager(instance: Instance) -> list[str | Path]:
    folder = instance.folder / "pki"
    config = instance.folder / "controller-manager.kubeconfig"
    pki.kubeconfig(instance, "controller-manager", config)
    node_monitor = [f"--node-monitor-grace-period={NODE_GRACE_SECONDS}s", "--node-monitor-period=2s"]
    return [
        instance.folder / "bin" / "kube-controller-manager",
        f"--kubeconfig={config}",
        f"--authentication-kubeconfig={config}",
        f"--authorization-kubeconfig={config}",
        "--leader-elect=false",
        "--use-service-account-credentials=true",
        f"--service-account-private-key-file={folder}/service-account.key",
        f"--root-ca-file={folder}/ca.crt",
        f"--cluster-signing-cert-file={folder}/ca.crt",
        f"--cluster-signing-key-file={folder}/ca.key",
        f"--cluster-cidr={instance.pods}",
        f"--service-cluster-ip-range={instance.services}",
        f"--flex-volume-plugin-dir={instance.folder}/flexvolume",
        # The default of 20 requests a second makes a hundred new StatefulSets wait for a minute.
        "--kube-api-qps=500",
        "--kube-api-burst=1000",
        f"--feature-gates={os.environ.get('CONTROLLER_GATES', '')}",
        *(node_monitor if instance.multi_node else []),
    ]
