"""Stand-ins for Elastic's chart 8.5.1 and Bitnami's chart 22.1.7."""

from ipaddress import IPv4Address

from tests.support.certificates import CLIENT, SERVER, ca, certificate, secret_data
from tests.support.es.sources.objects import (
    HOME,
    JAVA,
    PASSWORD,
    READ_ONLY,
    RESTRICTED,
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
from tests.support.helm_records import record_data


def released(name, objects):
    """Add what Helm adds to a release's objects, and its record of the release."""
    for found in objects:
        found["metadata"]["annotations"] = {"meta.helm.sh/release-name": name}
        found["metadata"]["labels"]["app.kubernetes.io/managed-by"] = "Helm"
    record = record_data(name, *(("elasticsearch", found["kind"], found["metadata"]["name"]) for found in objects))
    labels = {"owner": "helm", "name": name, "version": "1", "status": "deployed"}
    return [*objects, secret(f"sh.helm.release.v1.{name}.v1", labels, record)]


def elastic_chart(namespace):
    name = "logs-master"
    authority = ca("elasticsearch-ca")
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
        "securityContext": {**RESTRICTED, "runAsNonRoot": True, "runAsUser": 1000},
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
    pod = {
        "volumes": volumes,
        "affinity": anti_affinity(selector),
        "automountServiceAccountToken": True,
        "enableServiceLinks": True,
        "terminationGracePeriodSeconds": 120,
    }
    ports = [{"name": "http", "port": 9200}, {"name": "transport", "port": 9300}]
    config = "node.store.allow_mmap: false\nindices:\n  queries.cache.size: 5%\n"
    objects = [
        {**secret(f"{name}-certs", labels, secret_data(leaf, authority)), "type": "kubernetes.io/tls"},
        secret(f"{name}-credentials", labels, {"username": "elastic", "password": PASSWORD}),
        make("ConfigMap", f"{name}-config", labels, data={"elasticsearch.yml": config}),
        service(name, labels, labels, ports),
        service(f"{name}-headless", labels, selector, ports, headless=True),
        budget(f"{name}-pdb", {}, selector),
        stateful_set(name, labels, selector, container, pod, service_name=f"{name}-headless", claim=name),
    ]
    return Source("search", released("search", objects), name, authority.certificate.decode())


def bitnami_chart(namespace):
    """Three nodes with all roles, and two coordinating nodes, which have no PVC and get the clients' requests."""
    name = "search-elasticsearch"
    authority = ca("elasticsearch-ca")
    common = {"app.kubernetes.io/name": "elasticsearch", "app.kubernetes.io/instance": "search"}
    chart = {**common, "helm.sh/chart": "elasticsearch-22.1.7", "app.kubernetes.io/managed-by": "Helm"}
    domain = f"{namespace}.svc.cluster.local"
    home = "/opt/bitnami/elasticsearch"
    config = f"{home}/config"
    writable = ("/tmp", config, f"{home}/tmp", f"{home}/logs", f"{home}/plugins", "/bitnami/elasticsearch")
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
        group = f"{name}-{role}"
        master = role == "master"
        selector = {**common, "app.kubernetes.io/component": component}
        labels = {**chart, **selector, "app": component}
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
            "PASSWORD_FILE": f"{home}/secrets/elasticsearch-password",
            "ENABLE_FIPS_MODE": "false",
            "TOTAL_NODES": "3",
            "MINIMUM_MASTER_NODES": "2",
            "TLS_VERIFICATION_MODE": "full",
            "ENABLE_REST_TLS": "true",
            "TLS_USE_PEM": "true",
        }
        own = {"BITNAMI_DEBUG": "false", "MY_POD_NAME": field("metadata.name"), "ES_JAVA_OPTS": JAVA}
        container = {
            "image": f"docker.io/bitnami/elasticsearch:{VERSION}-debian-12-r0",
            "securityContext": {**READ_ONLY, "runAsUser": 1001, "runAsGroup": 1001},
            "env": variables(own | {f"ELASTICSEARCH_{key}": value for key, value in values.items()}),
            "ports": [{"name": "rest-api", "containerPort": 9200}, {"name": "transport", "containerPort": 9300}],
            "volumeMounts": [
                {"name": "data", "mountPath": "/bitnami/elasticsearch/data"},
                {"name": "config", "mountPath": f"{config}/my_elasticsearch.yml", "subPath": "my_elasticsearch.yml"},
                {"name": "elasticsearch-certificates", "mountPath": f"{config}/certs", "readOnly": True},
                {"name": "elasticsearch-secrets", "mountPath": f"{home}/secrets"},
                *({"name": "empty-dir", "mountPath": path, "subPath": f"dir-{i}"} for i, path in enumerate(writable)),
            ],
        }
        volumes = [
            {"name": "config", "configMap": {"name": name}},
            {"name": "elasticsearch-certificates", "secret": {"secretName": f"{group}-crt", "defaultMode": 0o400}},
            {"name": "elasticsearch-secrets", "projected": {"sources": [{"secret": {"name": name}}]}},
            {"name": "empty-dir", "emptyDir": {}},
            *([] if master else [{"name": "data", "emptyDir": {}}]),
        ]
        options = {"service_name": f"{group}-hl", "claim": "data" * master, "user": 1001, "replicas": replicas}
        pod = {"volumes": volumes, "serviceAccountName": group, "automountServiceAccountToken": False}
        policy = {"podSelector": {"matchLabels": selector}, "ingress": [{"ports": [{"port": 9200}, {"port": 9300}]}]}
        objects += [
            make("ServiceAccount", group, labels, automountServiceAccountToken=False),
            make("NetworkPolicy", group, labels, apiVersion="networking.k8s.io/v1", spec=policy),
            {**secret(f"{group}-crt", labels, secret_data(leaf, authority)), "type": "kubernetes.io/tls"},
            service(f"{group}-hl", labels, selector, ports, headless=True),
            budget(group, labels, selector),
            stateful_set(group, labels, selector, container, pod, **options),
        ]
    return Source("search", released("search", objects), name, authority.certificate.decode())
