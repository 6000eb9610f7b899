"""An etcd cluster without an operator: a headless Service and a StatefulSet with three members."""

from __future__ import annotations

from typing import Any

from etcd_operator.membership.learner_observation import GUARDED_PROBE
from tests.e2e.restricted import restricted


def unmanaged_manifests(name: str, version: str, storage: str) -> list[dict[str, Any]]:
    """Return the manifests, with the operator's probes and security settings. The StatefulSet comes last."""
    labels = {"app": "etcd", "etcd_cluster": name}
    members = ",".join(f"{name}-{i}=http://{name}-{i}.{name}:2380" for i in range(3))
    ports = [{"name": "client", "port": 2379}, {"name": "peer", "port": 2380}]
    service = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": name},
        "spec": {"clusterIP": "None", "publishNotReadyAddresses": True, "selector": labels, "ports": ports},
    }
    container = {
        "name": "etcd",
        "image": f"quay.io/coreos/etcd:v{version}",
        "command": ["/usr/local/bin/etcd"],
        "args": [
            "--name=$(POD_NAME)",
            "--data-dir=/var/etcd/data",
            "--listen-peer-urls=http://0.0.0.0:2380",
            "--listen-client-urls=http://0.0.0.0:2379",
            "--listen-metrics-urls=http://0.0.0.0:2381",
            f"--initial-advertise-peer-urls=http://$(POD_NAME).{name}:2380",
            f"--advertise-client-urls=http://$(POD_NAME).{name}:2379",
            f"--initial-cluster={members}",
            "--initial-cluster-state=new",
            f"--initial-cluster-token={name}",
        ],
        "env": [{"name": "POD_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}],
        "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}},
        "startupProbe": {"tcpSocket": {"port": 2381}, "periodSeconds": 2, "failureThreshold": 900},
        "livenessProbe": {"httpGet": {"path": "/livez", "port": 2381}, "timeoutSeconds": 5, "failureThreshold": 6},
        "readinessProbe": {"httpGet": {"path": "/readyz", "port": 2381}, "timeoutSeconds": 5, **GUARDED_PROBE},
        "volumeMounts": [{"name": "data", "mountPath": "/var/etcd"}],
    }
    claim = {
        "metadata": {"name": "data"},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": storage}}},
    }
    stateful_set = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": name},
        "spec": {
            "replicas": 3,
            "serviceName": name,
            "podManagementPolicy": "Parallel",
            "selector": {"matchLabels": labels},
            "template": {
                "metadata": {"labels": labels},
                "spec": restricted({"securityContext": {"fsGroup": 65532}, "containers": [container]}),
            },
            "volumeClaimTemplates": [claim],
        },
    }
    return [service, stateful_set]
