"""Frozen CRDs and workloads of each release, which the unit tests compare the working tree with.

Releases are named by commit. To record one, write tests/golden/pods/<commit>/<operator>.yaml with cases for its
defaults and its new features, and run `python -m tests.upgrade.baseline COMMIT`. Recorded files never change.
"""

import argparse
import importlib
import json
import os
import shutil
import subprocess
import sys
import tempfile

import yaml

from tests.upgrade.release import ROOT, extract

CRDS = ROOT / "tests/golden/crds"
PODS = ROOT / "tests/golden/pods"
OPERATORS = ("etcd_operator", "es_operator", "prom_operator", "sdk_operator")
RELEASED_IMAGE = "localhost/triad:released"
# Operators compare these with the live workload to decide on a rollout or a recreation.
ANNOTATION_PREFIX = "triad.dev/"
# Pods adopted from prometheus-operator are replaced when these Secrets change.
WEB_SECRETS = ("-web-config", "-cluster-tls-config")


def load_operator(name):
    """The working tree's operator for a baseline file."""
    module = "tests.upgrade.sdk_operator" if name == "sdk_operator" else f"{name}.operator"
    return importlib.import_module(module).OPERATOR


def read_lines(path):
    return [json.loads(line) for line in path.read_text().splitlines()]


def read_cases(path):
    """The input manifests, by case name."""
    return yaml.load(path.read_text(), yaml.CSafeLoader)


def workloads(plan):
    """The parts of a plan that decide what pods run and whether they are replaced, by kind and name."""
    found = {}
    for manifest in (step["object"] for step in plan["steps"] if step["action"] == "apply"):
        kind = manifest["kind"]
        metadata = manifest["metadata"]
        key = f"{kind}/{metadata['name']}"
        annotations = metadata["annotations"]
        applied_hash = annotations.pop("triad.dev/applied-hash")
        if kind == "Deployment" and metadata["labels"]["app.kubernetes.io/name"] == "etcd-stream":
            # A streamer runs the operator image, as Jobs do. Its selector is immutable, so it is compared as a string.
            found[key] = {"job": manifest["spec"], "selector": json.dumps(manifest["spec"]["selector"], sort_keys=True)}
        elif kind in ("StatefulSet", "Deployment", "DaemonSet"):
            own = {name: value for name, value in annotations.items() if name.startswith(ANNOTATION_PREFIX)}
            found[key] = {"annotations": own, "spec": manifest["spec"]}
        elif kind in ("Job", "CronJob"):
            found[key] = {"job": manifest["spec"]}
        elif kind == "Secret" and key.endswith(WEB_SECRETS):
            found[key] = {"hash": applied_hash, "data": manifest["data"]}
    return found


def without_descriptions(node):
    if isinstance(node, list):
        return [without_descriptions(item) for item in node]
    if isinstance(node, dict):
        return {k: without_descriptions(v) for k, v in node.items() if k != "description" or not isinstance(v, str)}
    return node


def _write_lines(path, items):
    path.parent.mkdir(exist_ok=True)
    with path.open("x") as file:
        file.writelines(json.dumps(item, separators=(",", ":"), sort_keys=True) + "\n" for item in items)


def _run(tree, *arguments, stdin=""):
    environment = {"PATH": os.environ["PATH"], "TRIAD_IMAGE": RELEASED_IMAGE}
    return subprocess.check_output([sys.executable, *arguments], cwd=tree, env=environment, input=stdin, text=True)


def record_pods(commit, tree):
    for operator in OPERATORS:
        lines = []
        for case, manifests in read_cases(PODS / commit / f"{operator}.yaml").items():
            plan = _run(tree, "-m", operator, "plan", "-f", "-", "-o", "json", stdin=yaml.safe_dump_all(manifests))
            lines += [[case, key, value] for key, value in workloads(json.loads(plan)).items()]
        _write_lines(PODS / commit / f"{operator}.jsonl", lines)


def record_crds(commit, tree):
    for operator in OPERATORS:
        crds = yaml.load_all(_run(tree, "-m", operator, "crds"), yaml.CSafeLoader)
        _write_lines(CRDS / commit / f"{operator}.jsonl", map(without_descriptions, crds))


if __name__ == "__main__":
    recorders = {"pods": record_pods, "crds": record_crds}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit")
    parser.add_argument("--only", nargs="+", choices=recorders, default=("pods", "crds"))
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        extract(options.commit, folder)
        shutil.copy(ROOT / "tests/upgrade/sdk_operator.py", folder)
        for part in options.only:
            recorders[part](options.commit, folder)
