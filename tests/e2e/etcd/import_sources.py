"""Clusters to import: one laid out like a release of the Bitnami chart, and one like coreos/etcd-operator's.

Both are stand-ins that run the upstream etcd image. They have the originals' names, URLs, labels, Secrets and etcd
settings. Of Bitnami's entry point, only the part that interferes with an import is reproduced.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from common.features.certificates.spec import KeyPair
from deploy.install.cluster import Cluster, pod_is_ready, why_not_ready
from deploy.install.waiting import State, eventually
from deploy.local.images.programs import BUSYBOX
from tests.e2e.restricted import restricted
from tests.support.certificates import CLIENT, SERVER, certificate

Manifest = dict[str, Any]
READY_WITHIN = 300  # seconds
CERTS = "/opt/bitnami/etcd/certs"
JWT_SETTINGS = "jwt,priv-key={folder}/jwt-token.pem,sign-method=RS256,ttl=10m"
IGNORED = ["command"]
"""For `importFrom.ignore`: the script is in the command here, and in the image in a real release."""
PASSWORD_KEY = "etcd-root-password"
_PASSWORDS = "/opt/bitnami/etcd/secrets"
_PORTS = {"client": 2379, "peer": 2380}
_REJOIN = """
[ -z "$ETCD_ROOT_PASSWORD_FILE" ] || export ETCDCTL_USER="root:$(/tools/busybox cat "$ETCD_ROOT_PASSWORD_FILE")"
healthy=
for url in $MEMBER_URLS; do
  case $url in *//$ETCD_NAME.*) continue;; esac
  if [ -d "$ETCD_DATA_DIR/member" ] && etcdctl --endpoints="$url" endpoint health; then healthy="$healthy $url"; fi
done
set -- $healthy
if [ $# -ge "$ENOUGH" ] && list=$(etcdctl --endpoints="$1" member list); then
  case $list in *"$ETCD_INITIAL_ADVERTISE_PEER_URLS"*) ;; *)
    /tools/busybox rm -rf "$ETCD_DATA_DIR"
    added=$(etcdctl --endpoints="$1" member add "$ETCD_NAME" --peer-urls="$ETCD_INITIAL_ADVERTISE_PEER_URLS") || exit
    eval "$(echo "$added" | /tools/busybox sed -n 's/^ETCD_/export ETCD_/p')";;
  esac
fi
exec etcd
"""
"""A removed member that finds half of the release's pods healthy deletes its data and adds itself as a voter."""


@dataclass(frozen=True, kw_only=True)
class Source:
    """The objects of a source cluster."""

    manifests: list[Manifest]
    service: str
    """The name of the Service that clients use."""
    endpoint: str
    selector: str
    size: int

    @property
    def host(self) -> str:
        """The name with which clients reach the Service."""
        return self.endpoint.partition("//")[2].partition(":")[0]

    def start(self, cluster: Cluster, namespace: str) -> str:
        """Create the objects, wait for the pods, and return the host:port of the client Service."""
        for manifest in self.manifests:
            cluster.apply(manifest, namespace)

        def ready() -> State:
            pods = cluster.pods(namespace, self.selector)
            return State(sum(map(pod_is_ready, pods)) == self.size, "; ".join(map(why_not_ready, pods)))

        eventually(ready, READY_WITHIN, "the source cluster")
        service = cluster.get("v1", "Service", namespace, self.service)
        assert service is not None
        return f"{service['spec']['clusterIP']}:2379"


def bitnami_source(
    name: str,
    namespace: str,
    version: str,
    *,
    size: int = 3,
    password: str = "",
    ca: KeyPair | None = None,
    auto_peer_tls: bool = False,
) -> Source:
    """Return a release with the chart's default JWT tokens, and with client and peer certificates if there is a CA.

    The caller enables authentication with `password`, as the image would at its first start.
    """
    labels = {"app.kubernetes.io/name": "etcd", "app.kubernetes.io/instance": name}
    chart_labels = {**labels, "app.kubernetes.io/managed-by": "Helm", "helm.sh/chart": "etcd-12.0.20"}
    labels["app.kubernetes.io/component"] = "etcd"
    scheme = "https" if ca else "http"
    domain = f"{name}-headless.{namespace}.svc.cluster.local"
    peers = "https" if auto_peer_tls else scheme
    service = f"{name}.{namespace}.svc.cluster.local"
    pods = [f"{name}-{i}" for i in range(size)]
    key = rsa.generate_private_key(65537, 2048).private_bytes(
        Encoding.PEM, PrivateFormat.TraditionalOpenSSL, NoEncryption()
    )
    secrets = [secret(name, {PASSWORD_KEY: password.encode()}), secret(f"{name}-jwt-token", {"jwt-token.pem": key})]
    generated = list(secrets)
    mounted = {"token": f"{name}-jwt-token"}
    env = {
        "ETCD_NAME": "$(MY_POD_NAME)",
        "ETCD_ON_K8S": "yes",
        "ETCD_DISASTER_RECOVERY": "no",
        "ETCD_LOG_LEVEL": "info",
        "ETCD_DATA_DIR": "/bitnami/etcd/data",
        "ETCD_AUTH_TOKEN": JWT_SETTINGS.format(folder=f"{CERTS}/token"),
        "ETCD_ADVERTISE_CLIENT_URLS": f"{scheme}://$(MY_POD_NAME).{domain}:2379,{scheme}://{service}:2379",
        "ETCD_LISTEN_CLIENT_URLS": f"{scheme}://0.0.0.0:2379",
        "ETCD_INITIAL_ADVERTISE_PEER_URLS": f"{peers}://$(MY_POD_NAME).{domain}:2380",
        "ETCD_LISTEN_PEER_URLS": f"{peers}://0.0.0.0:2380",
        "ETCD_INITIAL_CLUSTER_TOKEN": "etcd-cluster-k8s",
        "ETCD_INITIAL_CLUSTER": ",".join(f"{pod}={peers}://{pod}.{domain}:2380" for pod in pods),
        "MEMBER_URLS": " ".join(f"{scheme}://{pod}.{domain}:2379" for pod in pods),
        "ENOUGH": str((size + 1) // 2),
        "ETCD_PEER_AUTO_TLS": str(auto_peer_tls).lower(),
        "PATH": "/usr/local/bin",
        **({"ETCD_ROOT_PASSWORD_FILE": f"{_PASSWORDS}/{PASSWORD_KEY}"} if password else {}),
    }
    if ca is not None:
        leaf = certificate(name, ca, names=(f"*.{domain}", service), usages=(SERVER, CLIENT))
        secrets.append(
            secret(f"{name}-tls", {"cert.pem": leaf.certificate, "key.pem": leaf.key, "ca.crt": ca.certificate})
        )
        for role, prefix in (("client", "ETCD_"), ("peer", "ETCD_PEER_")):
            mounted[role] = f"{name}-tls"
            files = {"CERT_FILE": "cert.pem", "KEY_FILE": "key.pem", "TRUSTED_CA_FILE": "ca.crt"}
            env |= {prefix + setting: f"{CERTS}/{role}/{file}" for setting, file in files.items()}
            env[f"{prefix}CLIENT_CERT_AUTH"] = "true"
        files = {"CERT": "cert.pem", "KEY": "key.pem", "CACERT": "ca.crt"}
        env |= {f"ETCDCTL_{setting}": f"{CERTS}/client/{file}" for setting, file in files.items()}
    tools = {"name": "tools", "mountPath": "/tools"}
    container = {
        **_etcd_container(version),
        "command": ["/tools/busybox", "sh", "-c", _REJOIN],
        "env": [
            {"name": "MY_POD_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
            *({"name": variable, "value": value} for variable, value in env.items()),
        ],
        "volumeMounts": [
            tools,
            {"name": "data", "mountPath": "/bitnami/etcd"},
            {"name": "password", "mountPath": _PASSWORDS},
            *({"name": role, "mountPath": f"{CERTS}/{role}"} for role in mounted),
        ],
    }
    pod = {
        "securityContext": {"runAsUser": 1001, "fsGroup": 1001},
        "terminationGracePeriodSeconds": 5,
        "initContainers": [
            {"name": "shell", "image": BUSYBOX, "command": ["cp", "/bin/busybox", "/tools"], "volumeMounts": [tools]}
        ],
        "containers": [container],
        "volumes": [{"name": "tools", "emptyDir": {}}, *_secret_volumes({**mounted, "password": name})],
    }
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "256Mi"}}}
    stateful_set = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": name},
        "spec": {
            "replicas": size,
            "serviceName": f"{name}-headless",
            "podManagementPolicy": "Parallel",
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": restricted(pod)},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
        },
    }
    services = [_service(name, labels), _service(f"{name}-headless", labels, headless=True)]
    for manifest in (*generated, *services, stateful_set):
        manifest["metadata"]["labels"] = chart_labels
    return Source(
        manifests=[*secrets, *services, stateful_set],
        service=name,
        endpoint=f"{scheme}://{service}:2379",
        selector=f"app.kubernetes.io/instance={name}",
        size=size,
    )


def coreos_source(name: str, namespace: str, version: str, *, ca: KeyPair | None = None) -> Source:
    """Return three bare pods with emptyDirs that are never restarted, with static TLS if there is a CA."""
    labels = {"app": "etcd", "etcd_cluster": name}
    scheme = "https" if ca else "http"
    domain = f"{name}.{namespace}.svc"
    service = f"{name}-client.{namespace}.svc"
    names = [f"{name}-{suffix}" for suffix in ("x7k2p9", "4bqzv8", "m5tw6d")]
    flags = {
        "data-dir": "/var/etcd/data",
        "listen-peer-urls": f"{scheme}://0.0.0.0:2380",
        "listen-client-urls": f"{scheme}://0.0.0.0:2379",
        "initial-cluster": ",".join(f"{pod}={scheme}://{pod}.{domain}:2380" for pod in names),
        "initial-cluster-token": namespace,
    }
    secrets = []
    mounted = {}
    if ca is not None:
        hosts = (f"*.{domain}", f"*.{domain}.cluster.local", service)
        for role, prefix in (("peer", "peer-"), ("server", ""), ("etcd-client", None)):
            leaf = certificate(f"etcd {role}", ca, names=hosts, usages=(SERVER, CLIENT))
            data = {f"{role}.crt": leaf.certificate, f"{role}.key": leaf.key, f"{role}-ca.crt": ca.certificate}
            secrets.append(secret(f"{name}-{role}-tls", data))
            if prefix is not None:
                mounted[role] = f"{name}-{role}-tls"
                files = zip(("cert-file", "key-file", "trusted-ca-file"), data, strict=True)
                flags |= {prefix + flag: f"/etc/etcdtls/{role}/{file}" for flag, file in files}
                flags[f"{prefix}client-cert-auth"] = "true"

    def pod(member: str) -> Manifest:
        own = {
            "name": member,
            "initial-advertise-peer-urls": f"{scheme}://{member}.{domain}:2380",
            "advertise-client-urls": f"{scheme}://{member}.{domain}:2379",
        }
        container = {
            **_etcd_container(version),
            "command": ["/usr/local/bin/etcd", *(f"--{flag}={value}" for flag, value in (flags | own).items())],
            "volumeMounts": [
                {"name": "etcd-data", "mountPath": "/var/etcd"},
                *({"name": role, "mountPath": f"/etc/etcdtls/{role}"} for role in mounted),
            ],
        }
        spec = {
            "hostname": member,
            "subdomain": name,
            "restartPolicy": "Never",
            "terminationGracePeriodSeconds": 5,
            "containers": [container],
            "volumes": [{"name": "etcd-data", "emptyDir": {}}, *_secret_volumes(mounted)],
        }
        metadata = {"name": member, "labels": {**labels, "etcd_node": member}}
        return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": restricted(spec)}

    services = [_service(f"{name}-client", labels), _service(name, labels, headless=True)]
    return Source(
        manifests=[*secrets, *services, *map(pod, names)],
        service=f"{name}-client",
        endpoint=f"{scheme}://{service}:2379",
        selector=f"etcd_cluster={name}",
        size=len(names),
    )


def tokens_from(secret_name: str) -> Manifest:
    """Return the podTemplate with which the new members use a Bitnami release's JWT key, as the manual shows it."""
    container = {
        "name": "etcd",
        "env": [{"name": "ETCD_AUTH_TOKEN", "value": JWT_SETTINGS.format(folder="/etc/jwt")}],
        "volumeMounts": [{"name": "jwt", "mountPath": "/etc/jwt", "readOnly": True}],
    }
    return {"spec": {"containers": [container], "volumes": _secret_volumes({"jwt": secret_name})}}


def secret(name: str, data: dict[str, bytes]) -> Manifest:
    """Return a Secret."""
    text = {key: value.decode() for key, value in data.items()}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": text}


def _etcd_container(version: str) -> Manifest:
    return {
        "name": "etcd",
        "image": f"quay.io/coreos/etcd:v{version}",
        "ports": [{"name": name, "containerPort": port} for name, port in _PORTS.items()],
        "readinessProbe": {"tcpSocket": {"port": "client"}, "periodSeconds": 2},
    }


def _secret_volumes(secrets: dict[str, str]) -> list[Manifest]:
    return [{"name": name, "secret": {"secretName": secret_name}} for name, secret_name in secrets.items()]


def _service(name: str, labels: dict[str, str], *, headless: bool = False) -> Manifest:
    spec = {
        "selector": labels,
        "ports": [{"name": port_name, "port": port, "targetPort": port_name} for port_name, port in _PORTS.items()],
        **({"clusterIP": "None", "publishNotReadyAddresses": True} if headless else {}),
    }
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name, "labels": labels}, "spec": spec}
