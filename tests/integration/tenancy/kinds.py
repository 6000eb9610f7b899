"""Every served kind, with a spec that stays within its namespace, and the fields that reach beyond it."""

from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from prom_operator.operator import OPERATOR as PROMETHEUS

_SERVED = [kind for operator in (ETCD, ELASTICSEARCH, PROMETHEUS) for kind in (*operator.kinds, *operator.dependents)]
VERSIONS = [kind for kind in _SERVED if not kind.is_class]
CLASSES = [kind for kind in _SERVED if kind.is_class]
"""Only cluster administrators write these."""
LEGACY_ELASTICSEARCH = "ElasticsearchCluster.enterprises.upmc.com"


def name_of(kind):
    return kind.key.removesuffix(".data.triad.dev").removesuffix(".monitoring.coreos.com")


KINDS = {name_of(kind): kind for kind in VERSIONS if kind.storage}

S3 = {"bucket": "backups", "secretName": "s3"}
SOURCE = {"snapshotName": "nightly"}
SEARCH = {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 1}]}
SERVER = {"serviceAccountName": "prometheus", "serviceMonitorSelector": {}}
SPECS = {
    "EtcdCluster": {"version": "3.6.16", "size": 3},
    "EtcdUser": {"clusterName": "db", "permissions": [{"key": "/app"}]},
    "EtcdSnapshot": {"clusterName": "db", "destination": S3},
    "EtcdRestore": {"clusterName": "db", "source": SOURCE},
    "EtcdRehearsal": {"clusterName": "db", "template": {"version": "3.6.16"}},
    "EtcdCluster.etcd.database.coreos.com": {"size": 3},
    "EtcdBackup.etcd.database.coreos.com": {"clusterName": "db", "storageType": "S3"},
    "EtcdRestore.etcd.database.coreos.com": {"etcdCluster": {"name": "db"}},
    "Cluster.etcd.coreos.com": {"size": 3},
    "ElasticsearchCluster": SEARCH,
    "ElasticsearchConfig": {"clusterName": "c"},
    "ElasticsearchUser": {"clusterName": "c"},
    "ElasticsearchSnapshot": {"clusterName": "db", "destination": S3},
    "ElasticsearchRestore": {"clusterName": "db", "source": SOURCE, "template": SEARCH},
    "ElasticsearchRehearsal": {"clusterName": "db", "template": SEARCH},
    LEGACY_ELASTICSEARCH: {"data-node-replicas": 1},
    "Prometheus": SERVER | {"shards": 1, "enableAdminAPI": True},
    "PrometheusAgent": SERVER | {"shards": 1},
    "PrometheusSnapshot": {"prometheusName": "db", "destination": S3},
    "PrometheusRestore": {"prometheusName": "db", "source": SOURCE, "template": SERVER},
    "PrometheusRehearsal": {"prometheusName": "db", "template": SERVER},
    "Alertmanager": {"replicas": 1},
    "ThanosRuler": {"ruleSelector": {}},
    "ServiceMonitor": {"selector": {}, "endpoints": [{"port": "web"}]},
    "PodMonitor": {"selector": {}, "podMetricsEndpoints": [{"port": "web"}]},
    "Probe": {"module": "http"},
    "ScrapeConfig": {"staticConfigs": [{"targets": ["app.invalid:80"]}]},
    "PrometheusRule": {"groups": []},
    "AlertmanagerConfig": {"receivers": [{"name": "team"}]},
}
REHEARSALS = {
    "EtcdRehearsal": "EtcdCluster",
    "ElasticsearchRehearsal": "ElasticsearchCluster",
    "PrometheusRehearsal": "Prometheus",
}

MONITORS = ("serviceMonitor", "podMonitor", "probe", "scrapeConfig")
SELECTS = {
    "Prometheus": (*MONITORS, "rule"),
    "PrometheusAgent": MONITORS,
    "Alertmanager": ("alertmanagerConfig",),
    "ThanosRuler": ("rule",),
}
PRIVILEGED_DISCOVERIES = {
    "file": {"files": ["/example/targets.json"]},
    "docker": {"host": "tcp://docker.invalid"},
    "dockerSwarm": {"host": "tcp://docker.invalid", "role": "Nodes"},
    "consul": {"server": "consul.invalid"},
    "nomad": {"server": "nomad.invalid"},
    "azure": {"subscriptionID": "example"},
    "ec2": {},
    "gce": {"project": "example", "zone": "example"},
    "lightSail": {},
    "openstack": {"role": "Instance", "region": "example"},
}
ISSUER = {
    "version": "3.6.16",
    "tls": {"mode": "CertManager", "issuerRef": {"name": "company", "kind": "ClusterIssuer"}},
}
IMPORT = {"version": "3.6.16", "importFrom": {"endpoints": ["http://etcd.invalid:2379"]}}
ZONE_CLASSES = {"zones": ["a", "b"], "storage": {"storage-class-provisioner": "example.invalid/disk"}}


def nested(path, value):
    """A spec with the value at a path such as a[].b."""
    for step in reversed(path.split(".")):
        value = {step.removesuffix("[]"): [value] if step.endswith("[]") else value}
    return value


def _guarded():
    yield "certificates", "EtcdCluster", "tls.issuerRef", ISSUER
    yield "certificates", "EtcdRestore", "template.tls.issuerRef", {"template": ISSUER}
    yield "certificates", "EtcdRehearsal", "template.tls.issuerRef", {"template": ISSUER}
    yield "import-clusters", "EtcdCluster", "importFrom.endpoints", IMPORT
    yield "import-clusters", "EtcdRestore", "template.importFrom.endpoints", {"template": IMPORT}
    yield "import-clusters", "EtcdRehearsal", "template.importFrom.endpoints", {"template": IMPORT}
    yield "storage-classes", LEGACY_ELASTICSEARCH, "storage.storage-class-provisioner", ZONE_CLASSES
    for kind, prefixes in SELECTS.items():
        for prefix in prefixes:
            field = f"{prefix}NamespaceSelector"
            spec = {field: {}, f"{prefix}Selector": {}}
            yield "select-namespaces", kind, field, spec
            if kind == "Prometheus":
                yield "select-namespaces", "PrometheusRestore", f"template.{field}", {"template": spec}
                yield "select-namespaces", "PrometheusRehearsal", f"template.{field}", {"template": spec}
    for kind, parent in {"ServiceMonitor": "", "PodMonitor": "", "Probe": "targets.ingress."}.items():
        field = f"{parent}namespaceSelector"
        for selector in ({"any": True}, {"matchNames": ["other"]}):
            yield "scrape-namespaces", kind, field, nested(field, selector)
    everywhere = {"kubernetesSDConfigs": [{"role": "Pod"}]}
    yield "scrape-namespaces", "ScrapeConfig", "kubernetesSDConfigs[].namespaces", everywhere
    for field in ("bearerTokenFile", "tlsConfig.caFile", "tlsConfig.certFile", "tlsConfig.keyFile"):
        spec = {"endpoints": [{"port": "web"}, nested(field, "/example")]}
        yield "use-server-credentials", "ServiceMonitor", f"endpoints[].{field}", spec
    for field in ("pushoverConfigs[].tokenFile", "pushoverConfigs[].userKeyFile", "telegramConfigs[].botTokenFile"):
        spec = {"receivers": [{"name": "team", **nested(field, "/example")}]}
        yield "use-server-credentials", "AlertmanagerConfig", f"receivers[].{field}", spec
    for name, config in PRIVILEGED_DISCOVERIES.items():
        yield "use-server-credentials", "ScrapeConfig", f"{name}SDConfigs", {f"{name}SDConfigs": [config]}


GUARDED = list(_guarded())
"""Policy, kind, field, and a spec that uses the field."""
