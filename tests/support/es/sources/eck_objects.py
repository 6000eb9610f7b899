"""A stand-in for the objects that ECK 3.5.0 creates."""

import json
from functools import cache

from cryptography.hazmat.primitives.asymmetric import rsa

from es_operator.auth.act import hash_password
from tests.support.certificates import CLIENT, SERVER, YEAR_SECONDS, ca, certificate, secret_data
from tests.support.es.sources.objects import (
    ECK_LABEL,
    HOME,
    IMAGE,
    JAVA,
    PASSWORD,
    READ_ONLY,
    VERSION,
    Source,
    anti_affinity,
    budget,
    field,
    make,
    secret,
    service,
    stateful_set,
    variables,
)

CONFIG = f"{HOME}/config"
VALIDITY = (-600, YEAR_SECONDS)
FILE_SETTINGS = {"metadata": {"version": "1", "compatibility": "8.4.0"}, "state": {"cluster_settings": {}}}


def eck(namespace, count=3):
    """The first object is ECK's resource. A test makes it the owner of all objects without the soft owner labels."""
    name = "search"
    group = "search-es-default"
    labels = {"common.k8s.elastic.co/type": "elasticsearch", ECK_LABEL: name}
    selector = {**labels, "elasticsearch.k8s.elastic.co/statefulset-name": group}
    owner = {"name": name, "namespace": namespace, "kind": "Elasticsearch"}
    soft = labels | {f"eck.k8s.elastic.co/owner-{part}": value for part, value in owner.items()}
    http_ca = certificate("search-http", is_ca=True, key=_rsa_key(), valid=VALIDITY)
    transport_ca = ca("search-transport")
    names = [f"search-es-http.{namespace}.es.local", "search-es-http", f"search-es-http.{namespace}.svc"]
    http_leaf = certificate("search-es-http", http_ca, names=names, usages=[SERVER, CLIENT], valid=VALIDITY)
    http = secret_data(http_leaf, http_ca, http_ca)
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
        "monitoring": {"logs": {}, "metrics": {}},  # ECK writes its empty structures back
        "updateStrategy": {"changeBudget": {}},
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
        secret("search-es-http-ca-internal", labels, {"tls.crt": http_ca.certificate, "tls.key": http_ca.key}),
        secret("search-es-transport-certs-public", soft, {"ca.crt": transport_ca.certificate}),
        secret("search-es-remote-ca", labels, {"ca.crt": transport_ca.certificate}),
        secret("search-es-file-settings", labels, {"settings.json": json.dumps(FILE_SETTINGS)}),
        secret("search-es-xpack-file-realm", labels, realm),
        secret(f"{group}-es-config", selector, {"elasticsearch.yml": json.dumps(_eck_settings(group, count) | config)}),
        make("ConfigMap", "search-es-unicast-hosts", labels, data={"unicast_hosts.txt": ""}),
        make("ConfigMap", "search-es-scripts", labels, data={"pre-stop-hook-script.sh": "sleep 3\n"}),
        service("search-es-http", labels, labels, ports),
        service("search-es-internal-http", labels, labels, ports),
        service("search-es-transport", labels, labels, [{"name": "tls-transport", "port": 9300}], headless=True),
        service(group, selector, selector, ports, headless=True),
        budget("search-es-default", labels, labels),
        _eck_stateful_set(group, selector, count),
    ]
    return Source(name, objects, "search-es-http", http_ca.certificate.decode())


@cache
def _rsa_key():
    return rsa.generate_private_key(public_exponent=65537, key_size=2048)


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
        "path.logs": f"{HOME}/logs",
        "http.publish_host": "${POD_NAME}.${HEADLESS_SERVICE_NAME}.${NAMESPACE}.svc",
        "readiness.port": "8080",
        "xpack.license.upload.types": ["trial", "enterprise"],
        "xpack.security": {
            "enabled": True,
            "authc": {
                "reserved_realm.enabled": False,
                "realms": {"file.file1.order": -100, "native.native1.order": -99},
            },
            "http.ssl": {
                "enabled": True,
                "key": f"{CONFIG}/http-certs/tls.key",
                "certificate": f"{CONFIG}/http-certs/tls.crt",
                "certificate_authorities": f"{CONFIG}/http-certs/ca.crt",
            },
            "transport.ssl": {
                "enabled": True,
                "verification_mode": "certificate",
                "key": CONFIG + "/transport-certs/${POD_NAME}.tls.key",
                "certificate": CONFIG + "/transport-certs/${POD_NAME}.tls.crt",
                "certificate_authorities": [
                    f"{CONFIG}/transport-certs/ca.crt",
                    f"{CONFIG}/transport-remote-certs/ca.crt",
                ],
            },
        },
    }


def _eck_stateful_set(group, selector, count):
    mounted = {
        "remote-certificate-authorities": (f"{CONFIG}/transport-remote-certs/", "search-es-remote-ca"),
        "http-certificates": (f"{CONFIG}/http-certs", "search-es-http-certs-internal"),
        "transport-certificates": (f"{CONFIG}/transport-certs", f"{group}-es-transport-certs"),
        "xpack-file-realm": ("/mnt/elastic-internal/xpack-file-realm", "search-es-xpack-file-realm"),
        "elasticsearch-config": ("/mnt/elastic-internal/elasticsearch-config", f"{group}-es-config"),
    }
    local = "elastic-internal-elasticsearch-config-local"
    hosts = "elastic-internal-unicast-hosts"
    volumes = [{"name": f"elastic-internal-{v}", "secret": {"secretName": name}} for v, (_, name) in mounted.items()]
    volumes += [{"name": local, "emptyDir": {}}, {"name": hosts, "configMap": {"name": "search-es-unicast-hosts"}}]
    scripts = "/mnt/elastic-internal/scripts"
    labels_file = {"path": "labels", "fieldRef": {"apiVersion": "v1", "fieldPath": "metadata.labels"}}
    others = {
        "elastic-internal-elasticsearch-plugins-local": (f"{HOME}/plugins", {"emptyDir": {}}),
        "elastic-internal-scripts": (scripts, {"configMap": {"name": "search-es-scripts", "defaultMode": 0o755}}),
        "downward-api": ("/mnt/elastic-internal/downward-api", {"downwardAPI": {"items": [labels_file]}}),
        "file-settings": (f"{CONFIG}/operator", {"secret": {"secretName": "search-es-file-settings"}}),
        "elasticsearch-logs": (f"{HOME}/logs", {"emptyDir": {}}),
        "tmp-volume": ("/tmp", {"emptyDir": {}}),
    }
    volumes += [{"name": name, **volume} for name, (_, volume) in others.items()]
    volumes.append({"name": "elasticsearch-data", "persistentVolumeClaim": {"claimName": "claim-name-placeholder"}})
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
        "securityContext": dict(READ_ONLY),
        "command": ["bash", "-ec", f"cp -r config/. /mnt/local && ln -sf {links} /mnt/local"],
        "volumeMounts": [{"name": local, "mountPath": "/mnt/local"}],
    }
    container = {
        "securityContext": dict(READ_ONLY),
        "lifecycle": {"preStop": {"exec": {"command": ["bash", "-c", f"{scripts}/pre-stop-hook-script.sh"]}}},
        "env": variables(
            {
                "NAMESPACE": field("metadata.namespace"),
                "PROBE_USERNAME": "elastic-internal-probe",
                "READINESS_PROBE_PROTOCOL": "https",
                "POD_IP": field("status.podIP"),
                "POD_NAME": field("metadata.name"),
                "NODE_NAME": field("spec.nodeName"),
                "HEADLESS_SERVICE_NAME": group,
                "ES_JAVA_OPTS": f"-Xms256m -Xmx256m {JAVA}",
            }
        ),
        "ports": [{"name": "https", "containerPort": 9200}, {"name": "transport", "containerPort": 9300}],
        "volumeMounts": [
            {"name": "elasticsearch-data", "mountPath": f"{HOME}/data"},
            {"name": local, "mountPath": CONFIG},
            {"name": hosts, "mountPath": "/mnt/elastic-internal/unicast-hosts"},
            *({"name": f"elastic-internal-{volume}", "mountPath": path} for volume, (path, _) in mounted.items()),
            *({"name": name, "mountPath": path} for name, (path, _) in others.items()),
        ],
    }
    labels = {**selector, "elasticsearch.k8s.elastic.co/version": VERSION}
    labels |= {f"elasticsearch.k8s.elastic.co/node-{role}": "true" for role in ("master", "data", "ingest")}
    labels |= {"elasticsearch.k8s.elastic.co/http-scheme": "https", "eck.k8s.elastic.co/watched": "true"}
    pod = {
        "initContainers": [init],
        "volumes": volumes,
        "affinity": anti_affinity({ECK_LABEL: "search"}),
        "automountServiceAccountToken": False,
        "terminationGracePeriodSeconds": 180,
    }
    options = {"service_name": group, "claim": "elasticsearch-data", "updateStrategy": {"type": "OnDelete"}}
    return stateful_set(group, labels, selector, container, pod, replicas=count, **options)
