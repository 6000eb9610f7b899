"""Clusters with the statuses of real ones, for tests in which no operator runs."""

import copy
from functools import cache
from pathlib import Path

import yaml

from common.cli.clusters import parse_reference
from common.cli.features.cluster import Cluster

CREATED = "2026-12-26T13:44:21Z"


@cache
def _samples():
    return yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text())


def manifest(kind, *conditions, name="db", **status):
    """Return a settled `etcd`, `es` or `prometheus`, changed by conditions such as `Type=Status Reason message`."""
    found = copy.deepcopy(_samples()[kind])
    by_type = {c["type"]: c for c in (*found["status"]["conditions"], *map(condition, conditions))}
    found["metadata"] = {"name": name}
    found["status"] |= {"conditions": list(by_type.values()), **status}
    return found


def condition(text):
    head, reason, message = [*text.split(" ", 2), ""][:3]
    type_, status = head.split("=")
    since = {"lastTransitionTime": CREATED, "observedGeneration": 1}
    return {"type": type_, "status": status, "reason": reason, "message": message, **since}


def live(kind, found, **metadata):
    """Return an object as the command would have read it."""
    stored = {"name": "db", "namespace": "shop", "uid": "uid-db", "generation": 1, "creationTimestamp": CREATED}
    return Cluster(*parse_reference(f"{kind}/db")[0][0], {**found, "metadata": stored | metadata})


def sample(kind, *conditions, **status):
    return live(kind, manifest(kind, *conditions, **status))
