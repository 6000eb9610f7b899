"""Manifests as GitOps repositories have them."""

import yaml

ENCRYPTED = "ENC[AES256_GCM,data:Zm9v,iv:YmFy,tag:YmF6,type:str]"
SOPS = {"sops": {"mac": ENCRYPTED, "version": "3.10.2"}}
MONITORING = "monitoring.coreos.com/v1"


def document(api_version, kind, name, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def prometheus(name="p", **spec):
    return document(MONITORING, "Prometheus", name, spec=spec)


def etcd(name="db", **spec):
    return document("data.triad.dev/v1", "EtcdCluster", name, spec={"size": 3, "version": "3.6.16", **spec})


def elasticsearch(**spec):
    spec = {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 1, "storage": {"size": "1Gi"}}], **spec}
    return document("data.triad.dev/v1", "ElasticsearchCluster", "search", spec=spec)


def sops_secret(name, *keys, field="stringData"):
    return document("v1", "Secret", name, **{field: dict.fromkeys(keys, ENCRYPTED)}, **SOPS)


def external_secret(name, *keys):
    fetched = {"data": [{"secretKey": key} for key in keys]} if keys else {"dataFrom": [{"extract": {"key": "all"}}]}
    return document(
        "external-secrets.io/v1", "ExternalSecret", f"for-{name}", spec={"target": {"name": name}, **fetched}
    )


def sealed_secret(name, *keys):
    return document("bitnami.com/v1alpha1", "SealedSecret", name, spec={"encryptedData": dict.fromkeys(keys, "AgB4")})


def certificate(name):
    return document("cert-manager.io/v1", "Certificate", f"for-{name}", spec={"secretName": name})


def text(*documents):
    return yaml.safe_dump_all(documents, sort_keys=False)


def write_files(root, files):
    """Write each text or document at its path."""
    for name, content in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(content if isinstance(content, str) else text(content))
