"""Destinations that outlive a test's namespace: a container in Azurite, and a retained volume."""

from contextlib import contextmanager

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from deploy.local.images.prebuilt import AZURITE
from tests.e2e.recreation import backup
from tests.support.storages import ACCOUNT, ACCOUNT_KEY, age_key, create_container

NAMESPACE = "e2e-azurite"
PORT = 10000
ENDPOINT = f"http://azurite.{NAMESPACE}.svc:{PORT}/{ACCOUNT}"


def manifest(kind, name, api_version="v1", **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


@contextmanager
def azurite_in_cluster(cluster, kubeconfig):
    """Yield the URL at which this machine reaches it."""
    make_images(kubeconfig, "azurite")
    container = {
        "name": "azurite",
        "image": AZURITE,
        "args": ["--blobHost=0.0.0.0", "--location=/data"],
        "env": [{"name": "AZURITE_ACCOUNTS", "value": f"{ACCOUNT}:{ACCOUNT_KEY}"}],
        "resources": {"requests": {"cpu": "50m", "memory": "200Mi"}, "limits": {"cpu": "1", "memory": "1Gi"}},
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
        "readinessProbe": {"tcpSocket": {"port": PORT}, "periodSeconds": 1},
        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }
    security = {"runAsNonRoot": True, "runAsUser": 65532, "seccompProfile": {"type": "RuntimeDefault"}}
    spec = {"securityContext": security, "containers": [container], "volumes": [{"name": "data", "emptyDir": {}}]}
    pod = {"metadata": {"labels": {"app": "azurite"}}, "spec": spec}
    deployment = {"selector": {"matchLabels": {"app": "azurite"}}, "template": pod}
    cluster.apply(manifest("Namespace", NAMESPACE))
    try:
        cluster.apply(manifest("Deployment", "azurite", "apps/v1", spec=deployment), NAMESPACE)
        cluster.apply(
            manifest("Service", "azurite", spec={"selector": {"app": "azurite"}, "ports": [{"port": PORT}]}), NAMESPACE
        )

        def ready():
            status = cluster.get("apps/v1", "Deployment", NAMESPACE, "azurite").get("status", {})
            return State(status.get("readyReplicas") == 1, str(status))

        eventually(ready, 180, "Azurite")
        yield f"http://{cluster.pods(NAMESPACE, 'app=azurite')[0]['status']['podIP']}:{PORT}/{ACCOUNT}"
    finally:
        backup.delete_namespace(cluster, NAMESPACE)


class Destination:
    """Has what `Application` needs of a bucket. `give_access` prepares a new or recreated namespace."""

    def __init__(self, cluster, namespace, *, encrypted):
        self.cluster = cluster
        self.namespace = namespace
        self.key = age_key() if encrypted else ""

    def destination(self):
        return self.location | ({"clientEncryption": {"secretName": "backup-keys"}} if self.key else {})

    def give_key(self, key):
        self.cluster.apply(manifest("Secret", "backup-keys", stringData={"key.txt": key}), self.namespace)

    def give_access(self):
        if self.key:
            self.give_key(self.key)

    def keep(self):
        """Prepare for the deletion of the namespace."""

    def discard(self):
        """Clean up after the test."""


class Container(Destination):
    def __init__(self, cluster, namespace, url, *, encrypted):
        super().__init__(cluster, namespace, encrypted=encrypted)
        name = f"e2e-{namespace[-4:]}"
        create_container(url, name)
        self.location = {"azure": {"account": ACCOUNT, "container": name}, "endpoint": ENDPOINT, "secretName": "azure"}
        self.url = f"azure://{ACCOUNT}/{name}"

    def give_access(self):
        super().give_access()
        self.cluster.apply(manifest("Secret", "azure", stringData={"account-key": ACCOUNT_KEY}), self.namespace)
        if self.cluster.list_(
            "networking.k8s.io/v1", "NetworkPolicy", NAMESPACE
        ):  # the production profile denies by default
            rule = {"to": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": NAMESPACE}}}]}
            spec = {"podSelector": {}, "policyTypes": ["Egress"], "egress": [rule]}
            self.cluster.apply(manifest("NetworkPolicy", "azurite", "networking.k8s.io/v1", spec=spec), self.namespace)


class Volume(Destination):
    def __init__(self, cluster, namespace, *, encrypted, name="backups", mode="ReadWriteMany"):
        super().__init__(cluster, namespace, encrypted=encrypted)
        self.name = name
        self.location = {"volume": {"claimName": name}}
        self.url = f"pvc://{name}"
        self._spec = {"accessModes": [mode], "resources": {"requests": {"storage": "512Mi"}}}

    def give_access(self):
        super().give_access()
        if "volumeName" in self._spec:
            backup.release(self.cluster, self._spec["volumeName"])
        claim = manifest("PersistentVolumeClaim", self.name, spec=self._spec)
        claim["metadata"]["annotations"] = {"triad.dev/accept-reclaim-policy": "true"}
        self.cluster.apply(claim, self.namespace)

    def keep(self):
        self._spec["volumeName"] = backup.bound_volumes(self.cluster, self.namespace)[self.name]
        self._reclaim("Retain")

    def discard(self):
        if "volumeName" in self._spec:
            self._reclaim("Delete")

    def _reclaim(self, policy):
        patch = {"spec": {"persistentVolumeReclaimPolicy": policy}}
        self.cluster.patch("v1", "PersistentVolume", None, self._spec["volumeName"], patch)
