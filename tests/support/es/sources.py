"""Stand-ins for the objects that ECK and Elastic's and Bitnami's charts create, written from their documentation.

They keep the names, labels, owners, volumes, certificates and settings. To fit a restricted namespace, they use the
options that turn off the sysctl container and memory mapping.
"""

import base64
import json
from dataclasses import dataclass
from ipaddress import IPv4Address

from es_operator.act.auth import hash_password
from tests.support.certificates import CLIENT, SERVER, ca, certificate, secret_data
from tests.support.helm_records import record_data

VERSION, PASSWORD = "8.19.0", "kept-from-the-source"
IMAGE = f"docker.elastic.co/elasticsearch/elasticsearch:{VERSION}"
HOME = "/usr/share/elasticsearch"
ECK_API = "elasticsearch.k8s.elastic.co/v1"
ECK_LABEL = "elasticsearch.k8s.elastic.co/cluster-name"
JAVA = "-XX:TieredStopAtLevel=1"  # halves the CPU time of a start
RESOURCES = {"requests": {"cpu": "50m", "memory": "512Mi"}, "limits": {"memory": "768Mi"}}
RESTRICTED = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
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
        "securityContext": RESTRICTED,
        "readinessProbe": {"tcpSocket": {"port": 9200}, "periodSeconds": 3},
        "lifecycle": {"preStop": {"exec": {"command": ["sleep", "3"]}}},
        **container,
    }
    security = {"runAsUser": user, "fsGroup": user, "runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}}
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


def released(name, objects):
    """Add what Helm adds to a release's objects, and its record of the release."""
    for found in objects:
        found["metadata"]["annotations"] = {"meta.helm.sh/release-name": name}
        found["metadata"]["labels"]["app.kubernetes.io/managed-by"] = "Helm"
    record = record_data(name, *(("elasticsearch", found["kind"], found["metadata"]["name"]) for found in objects))
    labels = {"owner": "helm", "name": name, "version": "1", "status": "deployed"}
    return [*objects, secret(f"sh.helm.release.v1.{name}.v1", labels, record)]


def elastic_chart(namespace):
    name, authority = "logs-master", ca("elasticsearch-ca")
    selector = {"app": name}
    labels = {**selector, "release": "search", "chart": "elasticsearch"}
    names = [name, f"{name}.{namespace}", f"{name}.{namespace}.svc"]
    leaf = certificate(name, authority, names=names, usages=[SERVER, CLIENT])
    tiers = "data_content,data_hot,data_warm,data_cold"
    settings = {
        "node.name": field("metadata.name"),
        "cluster.initial_master_nodes": "".join(f"{name}-{i}," for i in range(3)),
        "node.roles": f"master,data,{tiers},ingest,ml,remote_cluster_client,transform,",
        "discovery.seed_hosts": f"{name}-headless",
        "cluster.name": "logs",
        "network.host": "0.0.0.0",
        "ELASTIC_PASSWORD": {"secretKeyRef": {"name": f"{name}-credentials", "key": "password"}},
        "ES_JAVA_OPTS": f"-Xms256m -Xmx256m {JAVA}",
        "xpack.security.enabled": "true",
        "xpack.security.transport.ssl.verification_mode": "certificate",
    }
    for part in ("transport", "http"):
        files = {"key": "tls.key", "certificate": "tls.crt", "certificate_authorities": "ca.crt"}
        settings[f"xpack.security.{part}.ssl.enabled"] = "true"
        settings |= {f"xpack.security.{part}.ssl.{key}": f"{HOME}/config/certs/{file}" for key, file in files.items()}
    container = {
        "env": variables(settings),
        "ports": [{"name": "http", "containerPort": 9200}, {"name": "transport", "containerPort": 9300}],
        "volumeMounts": [
            {"name": name, "mountPath": f"{HOME}/data"},
            {"name": "elasticsearch-certs", "mountPath": f"{HOME}/config/certs", "readOnly": True},
            {"name": "esconfig", "mountPath": f"{HOME}/config/elasticsearch.yml", "subPath": "elasticsearch.yml"},
        ],
    }
    volumes = [
        {"name": "esconfig", "configMap": {"name": f"{name}-config"}},
        {"name": "elasticsearch-certs", "secret": {"secretName": f"{name}-certs"}},
    ]
    ports = [{"name": "http", "port": 9200}, {"name": "transport", "port": 9300}]
    config = "node.store.allow_mmap: false\nindices:\n  queries.cache.size: 5%\n"
    objects = [
        secret(f"{name}-certs", labels, secret_data(leaf, authority)),
        secret(f"{name}-credentials", labels, {"username": "elastic", "password": PASSWORD}),
        make("ConfigMap", f"{name}-config", labels, data={"elasticsearch.yml": config}),
        service(name, labels, labels, ports),
        service(f"{name}-headless", labels, selector, ports, headless=True),
        budget(f"{name}-pdb", {}, selector),
        stateful_set(
            name, labels, selector, container, {"volumes": volumes}, service_name=f"{name}-headless", claim=name
        ),
    ]
    return Source("search", released("search", objects), name, authority.certificate.decode())


def bitnami_chart(namespace):
    """Three nodes with all roles, and two coordinating nodes, which have no PVC and get the clients' requests."""
    name, authority = "search-elasticsearch", ca("elasticsearch-ca")
    common = {"app.kubernetes.io/name": "elasticsearch", "app.kubernetes.io/instance": "search"}
    chart = {**common, "helm.sh/chart": "elasticsearch-21.6.3", "app.kubernetes.io/managed-by": "Helm"}
    domain, config = f"{namespace}.svc.cluster.local", "/opt/bitnami/elasticsearch/config"
    ports = [
        {"name": "tcp-rest-api", "port": 9200, "targetPort": "rest-api"},
        {"name": "tcp-transport", "port": 9300, "targetPort": "transport"},
    ]
    objects = [
        secret(name, chart, {"elasticsearch-password": PASSWORD}),
        make("ConfigMap", name, chart, data={"my_elasticsearch.yml": "node.store.allow_mmap: false\n"}),
        service(name, chart, {**common, "app.kubernetes.io/component": "coordinating-only"}, ports),
    ]
    for role, component, replicas in (("master", "master", 3), ("coordinating", "coordinating-only", 2)):
        group, master = f"{name}-{role}", role == "master"
        selector = {**common, "app.kubernetes.io/component": component}
        labels = {**chart, **selector}
        names = [f"*.{group}-hl.{domain}", f"{group}-hl.{domain}", group, IPv4Address("127.0.0.1"), "localhost"]
        names = names if master else [name, f"{name}.{domain}", *names]
        leaf = certificate(group, authority, names=names, usages=[SERVER, CLIENT])
        values = {
            "IS_DEDICATED_NODE": "no" if master else "yes",
            "NODE_ROLES": "master" if master else "",
            "TRANSPORT_PORT_NUMBER": "9300",
            "HTTP_PORT_NUMBER": "9200",
            "CLUSTER_NAME": "elastic",
            "CLUSTER_HOSTS": f"{name}-master-hl.{domain},{name}-coordinating-hl.{domain}",
            "CLUSTER_MASTER_HOSTS": " ".join(f"{name}-master-{i}" for i in range(3)),
            "ADVERTISED_HOSTNAME": f"$(MY_POD_NAME).{group}-hl.{domain}",
            "HEAP_SIZE": "256m",
            "ENABLE_SECURITY": "true",
            "PASSWORD": {"secretKeyRef": {"name": name, "key": "elasticsearch-password"}},
            "TLS_VERIFICATION_MODE": "full",
            "ENABLE_REST_TLS": "true",
            "TLS_USE_PEM": "true",
        }
        own = {"BITNAMI_DEBUG": "false", "MY_POD_NAME": field("metadata.name"), "ES_JAVA_OPTS": JAVA}
        container = {
            "image": f"docker.io/bitnami/elasticsearch:{VERSION}-debian-12-r0",
            "env": variables(own | {f"ELASTICSEARCH_{key}": value for key, value in values.items()}),
            "ports": [{"name": "rest-api", "containerPort": 9200}, {"name": "transport", "containerPort": 9300}],
            "volumeMounts": [
                {"name": "data", "mountPath": "/bitnami/elasticsearch/data"},
                {"name": "config", "mountPath": f"{config}/my_elasticsearch.yml", "subPath": "my_elasticsearch.yml"},
                {"name": "elasticsearch-certificates", "mountPath": f"{config}/certs", "readOnly": True},
            ],
        }
        volumes = [
            {"name": "config", "configMap": {"name": name}},
            {"name": "elasticsearch-certificates", "secret": {"secretName": f"{group}-crt"}},
            *([] if master else [{"name": "data", "emptyDir": {}}]),
        ]
        options = {"service_name": f"{group}-hl", "claim": "data" * master, "user": 1001, "replicas": replicas}
        objects += [
            secret(f"{group}-crt", labels, secret_data(leaf, authority)),
            service(f"{group}-hl", labels, selector, ports, headless=True),
            budget(group, labels, selector),
            stateful_set(group, labels, selector, container, {"volumes": volumes}, **options),
        ]
    return Source("search", released("search", objects), name, authority.certificate.decode())


def eck(namespace, count=3):
    """The first object is ECK's resource. A test makes it the owner of all objects without the soft owner labels."""
    name, group = "search", "search-es-default"
    labels = {"common.k8s.elastic.co/type": "elasticsearch", ECK_LABEL: name}
    selector = {**labels, "elasticsearch.k8s.elastic.co/statefulset-name": group}
    soft = {**labels, "eck.k8s.elastic.co/owner-name": name, "eck.k8s.elastic.co/owner-kind": "Elasticsearch"}
    http_ca, transport_ca = ca("search-http"), ca("search-transport")
    names = [f"search-es-http.{namespace}.es.local", "search-es-http", f"search-es-http.{namespace}.svc"]
    http = secret_data(certificate("search-es-http", http_ca, names=names, usages=[SERVER, CLIENT]), http_ca, http_ca)
    transport = {"ca.crt": transport_ca.certificate}
    for pod in (f"{group}-{i}" for i in range(count)):
        leaf = certificate(pod, transport_ca, names=[f"{pod}.{group}"], usages=[SERVER, CLIENT])
        transport |= {f"{pod}.tls.crt": leaf.certificate + transport_ca.certificate, f"{pod}.tls.key": leaf.key}
    users = {"elastic": PASSWORD, "elastic-internal": "only-for-eck", "shop": "for-the-shop"}
    realm = {
        "users": "".join(f"{user}:{hash_password(password.encode())}\n" for user, password in users.items()),
        "users_roles": "superuser:elastic,elastic-internal\nviewer:shop\n",
    }
    config = {"node.store.allow_mmap": False}
    spec = {
        "version": VERSION,
        "auth": {"fileRealm": [{"secretName": "shop"}]},
        "nodeSets": [{"name": "default", "count": count, "config": config}],
    }
    ports = [{"name": "https", "port": 9200}]
    objects = [
        make("Elasticsearch", name, {}, spec=spec),
        secret("shop", {}, {"username": "shop", "password": users["shop"], "roles": "viewer"}),
        secret("search-es-elastic-user", soft, {"elastic": PASSWORD}),
        secret("search-es-http-certs-public", soft, {key: http[key] for key in ("tls.crt", "ca.crt")}),
        secret("search-es-http-certs-internal", labels, http),
        secret(f"{group}-es-transport-certs", selector, transport),
        secret("search-es-xpack-file-realm", labels, realm),
        secret(f"{group}-es-config", selector, {"elasticsearch.yml": json.dumps(_eck_settings(group, count) | config)}),
        make("ConfigMap", "search-es-unicast-hosts", labels, data={"unicast_hosts.txt": ""}),
        service("search-es-http", labels, labels, ports),
        service("search-es-internal-http", labels, labels, ports),
        service("search-es-transport", labels, labels, [{"name": "tls-transport", "port": 9300}], headless=True),
        service(group, selector, selector, ports, headless=True),
        budget("search-es-default", labels, labels),
        _eck_stateful_set(group, selector, count),
    ]
    return Source(name, objects, "search-es-http", http_ca.certificate.decode())


def _eck_settings(group, count):
    return {
        "cluster.name": "search",
        "node.name": "${POD_NAME}",
        "network.host": "0",
        "network.publish_host": "${POD_IP}",
        "node.attr.k8s_node_name": "${NODE_NAME}",
        "cluster.routing.allocation.awareness.attributes": "k8s_node_name",
        "cluster.initial_master_nodes": [f"{group}-{i}" for i in range(count)],
        "discovery.seed_providers": "file",
        "discovery.seed_hosts": [],
        "path.data": f"{HOME}/data",
        "xpack.security": {
            "enabled": True,
            "authc": {
                "reserved_realm.enabled": False,
                "realms": {"file.file1.order": -100, "native.native1.order": -99},
            },
            "http.ssl": {"enabled": True, "key": "http-certs/tls.key", "certificate": "http-certs/tls.crt"},
            "transport.ssl": {
                "enabled": True,
                "verification_mode": "certificate",
                "key": "transport-certs/${POD_NAME}.tls.key",
                "certificate": "transport-certs/${POD_NAME}.tls.crt",
                "certificate_authorities": ["transport-certs/ca.crt"],
            },
        },
    }


def _eck_stateful_set(group, selector, count):
    mounted = {
        "http-certificates": (f"{HOME}/config/http-certs", "search-es-http-certs-internal"),
        "transport-certificates": (f"{HOME}/config/transport-certs", f"{group}-es-transport-certs"),
        "xpack-file-realm": ("/mnt/elastic-internal/xpack-file-realm", "search-es-xpack-file-realm"),
        "elasticsearch-config": ("/mnt/elastic-internal/elasticsearch-config", f"{group}-es-config"),
    }
    local, hosts = "elastic-internal-elasticsearch-config-local", "elastic-internal-unicast-hosts"
    volumes = [{"name": f"elastic-internal-{v}", "secret": {"secretName": name}} for v, (_, name) in mounted.items()]
    volumes += [{"name": local, "emptyDir": {}}, {"name": hosts, "configMap": {"name": "search-es-unicast-hosts"}}]
    files = (
        "xpack-file-realm/users",
        "xpack-file-realm/users_roles",
        "elasticsearch-config/elasticsearch.yml",
        "unicast-hosts/unicast_hosts.txt",
    )
    links = " ".join(f"/mnt/elastic-internal/{file}" for file in files)
    init = {
        "name": "elastic-internal-init-filesystem",
        "image": IMAGE,
        "securityContext": RESTRICTED,
        "command": ["bash", "-ec", f"cp -r config/. /mnt/local && ln -sf {links} /mnt/local"],
        "volumeMounts": [{"name": local, "mountPath": "/mnt/local"}],
    }
    container = {
        "env": variables({
            "POD_IP": field("status.podIP"),
            "POD_NAME": field("metadata.name"),
            "NODE_NAME": field("spec.nodeName"),
            "HEADLESS_SERVICE_NAME": group,
            "ES_JAVA_OPTS": f"-Xms256m -Xmx256m {JAVA}",
        }),
        "ports": [{"name": "https", "containerPort": 9200}, {"name": "transport", "containerPort": 9300}],
        "volumeMounts": [
            {"name": "elasticsearch-data", "mountPath": f"{HOME}/data"},
            {"name": local, "mountPath": f"{HOME}/config"},
            {"name": hosts, "mountPath": "/mnt/elastic-internal/unicast-hosts"},
            *({"name": f"elastic-internal-{volume}", "mountPath": path} for volume, (path, _) in mounted.items()),
        ],
    }  # fmt: skip
    labels = {**selector, "elasticsearch.k8s.elastic.co/version": VERSION}
    pod = {"initContainers": [init], "volumes": volumes}
    options = {"service_name": group, "claim": "elasticsearch-data", "updateStrategy": {"type": "OnDelete"}}
    return stateful_set(group, labels, selector, container, pod, replicas=count, **options)


SOURCES = {"eck": eck, "elastic": elastic_chart, "bitnami": bitnami_chart}
