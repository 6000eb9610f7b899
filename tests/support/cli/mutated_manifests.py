"""Seeded mutations of the example manifests, and the comparison of `triad plan` with the conditions of a resource."""

import copy
import json
from random import Random

import yaml

from common.cli.applications import applications
from common.resources.json_schema import json_schema
from tests.support.cli import ROOT
from tests.support.mutations import mutated

VALUES = (
    None, "", "x", "a b", True, False, 0, 1, 2, 10, -1, 0.5, "3", "1g", "10GB", "512m", "2Gi", "500m", "30", "30s",
    "1d", "0 3 * * 7", "30 25 * * *", "0 0 30 2 *", "@Daily", "@every 1d", "europe/berlin", "Europe/Berlin", "v1.8.0",
    "3.4.0", "9.2.0", "registry.example.com/etcd:v3", "http://[2001:db8::1]:9000", "up ==", "missing", "incomplete",
    "aws", [], {}, ["x"], {"a": "b"},
)  # fmt: skip
SELECTED = {"PrometheusRule": ("Prometheus", "rule"), "AlertmanagerConfig": ("Alertmanager", "alertmanagerConfig")}
KINDS = {
    (kind.resource.api_version, kind.resource.kind): kind
    for application in applications()
    for kind in (*application.operator().kinds, *application.operator().dependents)
}
EXAMPLES = [d for path in sorted(ROOT.glob("deploy/*/examples/*.yaml")) for d in yaml.safe_load_all(path.read_text())]
_NOT_ABOUT_THE_SPEC = {
    "Available", "Degraded", "Progressing", "Reconciled", "Succeeded", "Ready", "Reconciling", "Stalled",
    "SpecRecorded", "Accepted", "Paused", "MemoryMapped", "OperationsInProgress",
}  # fmt: skip
_NO_PROBLEM = {
    "NoneYet",
    "SearchingBackups",
    "NothingInTheWay",
    "NothingLeftOut",
    "ByTLS",
    "AsWritten",
    "NoPodReady",
    "NoPVCTerminating",
}
_POD_REJECTED = "FailedCreate"
_NO_KUBELET = "has earlier backups: The pod of Job"


def _secret(name, **data):
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data}


def surroundings():
    """Return what the examples refer to, and Secrets that mutations can refer to."""
    kept = [d for d in EXAMPLES if d["kind"] in ("Secret", "ServiceAccount") or d["metadata"]["name"] == "history"]
    others = [_secret("incomplete", accessKey="a"), _secret("aws", AWS_ACCESS_KEY_ID="a", AWS_SECRET_ACCESS_KEY="b")]
    return [*({**d, "metadata": {"name": d["metadata"]["name"]}} for d in kept), *others]


def _fields(kind):
    schema = json_schema(kind)["properties"]["spec"]

    def at(path):
        node = schema
        for step in path:
            node = node.get("items", {}) if isinstance(step, int) else node.get("properties", {}).get(step, {})
        return [name for name in node.get("properties", ()) if not name.endswith("Selector")]

    return at


def mutations(count, seed=0):
    """Yield each mutated resource, and the resource whose conditions judge it: itself, or a server that selects it."""
    random = Random(seed)
    seeds = [d for d in EXAMPLES if (d["apiVersion"], d["kind"]) in KINDS]
    fields = [_fields(KINDS[d["apiVersion"], d["kind"]]) for d in seeds]
    for number in range(count):
        index = random.randrange(len(seeds))
        name = f"m{number}"
        original = {key: value for key, value in seeds[index]["spec"].items() if not key.endswith("Selector")}
        spec = mutated(random, original, VALUES, fields[index])
        if isinstance(spec.get("zones"), list):  # each gets a StorageClass, which all namespaces share
            spec["zones"] = [f"{zone}{number}" if isinstance(zone, str) and zone else zone for zone in spec["zones"]]
        manifest = {**copy.deepcopy(seeds[index]), "metadata": {"name": name, "labels": {"case": name}}, "spec": spec}
        judge = manifest
        if manifest["kind"] in SELECTED:
            kind, prefix = SELECTED[manifest["kind"]]
            selecting = {"replicas": 0, f"{prefix}Selector": {"matchLabels": {"case": name}}}
            judge = {
                "apiVersion": "monitoring.coreos.com/v1",
                "kind": kind,
                "metadata": {"name": name},
                "spec": selecting,
            }
        yield manifest, judge


def write(path, *manifests):
    path.write_text(yaml.safe_dump_all({id(m): m for m in manifests}.values(), sort_keys=False))


def disagreement(entry, conditions, *, selected):
    """Compare an entry of `triad plan -o json` with the conditions of its judge. Return "" if they agree."""
    by_type = {condition["type"]: condition for condition in conditions}
    if any(finding["reason"] == _POD_REJECTED for finding in entry["findings"]):
        return ""  # the operator finds out later, when a pod or the next scheduled Job is created
    if selected:
        complete = by_type["ConfigurationComplete"]
        theirs = {complete["reason"]} - _NO_PROBLEM
        ours = {finding["reason"] for finding in entry["findings"] if finding["error"]}
    elif by_type["Accepted"]["status"] == "False" or entry["rejection"]:
        theirs = {by_type["Accepted"]["reason"]}
        ours = {entry["rejection"]["reason"]} if entry["rejection"] else set()
    else:
        problems = [c for c in conditions if c["type"] not in _NOT_ABOUT_THE_SPEC and c["reason"] not in _NO_PROBLEM]
        problems = [c for c in problems if _NO_KUBELET not in c["message"]]
        text = " ".join(c["message"] for c in (*problems, by_type.get("Succeeded", {"message": ""})))
        theirs = {c["reason"] for c in problems}
        ours = {f["reason"] for f in entry["findings"] if f["reason"] in theirs or f["message"] not in text}
    return (
        "" if ours == theirs else f"plan: {sorted(ours)}, operator: {sorted(theirs)}\n{json.dumps(entry)}\n{conditions}"
    )
