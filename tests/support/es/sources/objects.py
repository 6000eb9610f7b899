"""Builds the objects that the stand-ins have in common."""

import base64
from dataclasses import dataclass

VERSION = "8.19.0"
PASSWORD = "kept-from-the-source"
IMAGE = f"docker.elastic.co/elasticsearch/elasticsearch:{VERSION}"
HOME = "/usr/share/elasticsearch"
ECK_API = "elasticsearch.k8s.elastic.co/v1"
ECK_LABEL = "elasticsearch.k8s.elastic.co/cluster-name"
JAVA = "-XX:TieredStopAtLevel=1"  # halves the CPU time of a start
RESOURCES = {"requests": {"cpu": "50m", "memory": "512Mi"}, "limits": {"memory": "768Mi"}}
RESTRICTED = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
READ_ONLY = {**RESTRICTED, "privileged": False, "readOnlyRootFilesystem": True, "runAsNonRoot": True}
ECK_CRD = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "elasticsearches.elasticsearch.k8s.elastic.co"},
    "spec": {
        "group": "elasticsearch.k8s.elastic.co",
        "scope": "Namespaced",
        "names": {"kind": "Elasticsearch", "plural": "elasticsearches", "shortNames": ["es"]},
        "versions": [
            {
                "name": "v1",
                "served": True,
                "storage": True,
                "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
            }
        ],
    },
}


@dataclass
class Source:
    name: str
    """What `triad migrate` is given."""
    objects: list
    service: str
    """The one that clients use."""
    ca: str
    """The CA that they trust."""

    def of_kind(self, kind):
        return [found for found in self.objects if found["kind"] == kind]

    def get(self, kind, name):
        return next(found for found in self.of_kind(kind) if found["metadata"]["name"] == name)

    @property
    def pods(self):
        sets = self.of_kind("StatefulSet")
        return [f"{s['metadata']['name']}-{i}" for s in sets for i in range(s["spec"]["replicas"])]


def make(kind, name, labels, **body):
    api_version = {"StatefulSet": "apps/v1", "PodDisruptionBudget": "policy/v1", "Elasticsearch": ECK_API}
    metadata = {"name": name, "labels": dict(labels)}
    return {"apiVersion": api_version.get(kind, "v1"), "kind": kind, "metadata": metadata, **body}


def secret(name, labels, data):
    values = {key: value.encode() if isinstance(value, str) else value for key, value in data.items()}
    return make("Secret", name, labels, data={key: base64.b64encode(value).decode() for key, value in values.items()})


def service(name, labels, selector, ports, *, headless=False):
    more = {"clusterIP": "None", "publishNotReadyAddresses": True} if headless else {}
    return make("Service", name, labels, spec={"selector": selector, "ports": ports, **more})


def budget(name, labels, selector):
    return make("PodDisruptionBudget", name, labels, spec={"maxUnavailable": 1, "selector": {"matchLabels": selector}})


def anti_affinity(selector):
    term = {"labelSelector": {"matchLabels": selector}, "topologyKey": "kubernetes.io/hostname"}
    preferred = [{"weight": 100, "podAffinityTerm": term}]
    return {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": preferred}}


def variables(values):
    def source(value):
        return {"valueFrom": value} if isinstance(value, dict) else {"value": value}

    return [{"name": name, **source(value)} for name, value in values.items()]


def field(path):
    return {"fieldRef": {"fieldPath": path}}


def stateful_set(name, labels, selector, container, pod, *, service_name, claim, user=1000, replicas=3, **spec):
    node = {
        "name": "elasticsearch",
        "image": IMAGE,
        "resources": RESOURCES,
        "readinessProbe": {"tcpSocket": {"port": 9200}, "periodSeconds": 3},
        **container,
    }
    security = {"fsGroup": user, "runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}}
    storage = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "256Mi"}}}
    spec |= {
        "replicas": replicas,
        "serviceName": service_name,
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": selector},
        "template": {
            "metadata": {"labels": dict(labels)},
            "spec": {"securityContext": security, "containers": [node], **pod},
        },
        "volumeClaimTemplates": [{"metadata": {"name": claim}, "spec": storage}] if claim else [],
    }
    return make("StatefulSet", name, labels, spec=spec)
