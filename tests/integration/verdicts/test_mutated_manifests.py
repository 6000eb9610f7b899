"""`triad plan` foretells what a real API server and the running operators say about mutated manifests."""

import json
import os
import time
from collections import Counter
from contextlib import AsyncExitStack, closing

import pytest
from kubernetes.client import ApiException

from common.cli.applications import applications
from deploy.install.cluster import Cluster
from tests.bench.environment import environment
from tests.bench.process import OperatorProcess
from tests.support.cli import Triad
from tests.support.cli.mutated_manifests import disagreement, mutations, surroundings, write

COUNT = int(os.environ.get("MUTATIONS", "2000"))
SEED = int(os.environ.get("SEED") or 0)


def plan(triad, folder, namespace):
    """Return the names of the files with errors, and the live preview of the others by kind and name."""
    checked = triad.json("plan", "-f", folder, "--offline", code=None)
    invalid = {os.path.basename(finding["file"]) for finding in checked["findings"] if finding["error"]}
    for name in invalid:
        (folder / name).unlink()
    live = triad.json("plan", "-f", folder, "-n", namespace, code=None, timeout=900)
    return invalid, {(entry["kind"], entry["name"]): entry for entry in live["resources"]}


def create(cluster, manifest, namespace):
    """Return whether the API server takes a manifest as kubectl sends it."""
    path = cluster.path(manifest["apiVersion"], manifest["kind"], namespace)
    try:
        cluster.request("POST", path, manifest, query={"fieldValidation": "Strict"})
    except ApiException as error:
        assert error.status in (400, 422), error
        return False
    return True


def reconciled(cluster, judges, namespace):
    """Return the conditions by name, once the operators have judged every resource."""
    kinds = {(judge["apiVersion"], judge["kind"]) for judge in judges}
    deadline = time.monotonic() + 900
    while True:
        found = (item for kind in kinds for item in cluster.list_(*kind, namespace))
        conditions = {item["metadata"]["name"]: item.get("status", {}).get("conditions", ()) for item in found}
        waiting = [name for name, own in conditions.items() if not any(c["type"] == "Accepted" for c in own)]
        if not waiting:
            return conditions
        assert time.monotonic() < deadline, f"{len(waiting)} resources have no verdict, such as {waiting[:5]}"
        time.sleep(5)


@pytest.mark.timeout(1700)
async def test_plan_and_the_operators_agree(tmp_path):
    cases = list(mutations(COUNT, SEED))
    folder = tmp_path / "manifests"
    folder.mkdir()
    for manifest, judge in cases:
        write(folder / f"{manifest['metadata']['name']}.yaml", manifest, judge)
    async with environment("verdicts") as place, AsyncExitStack() as stack:
        cluster = stack.enter_context(closing(Cluster(place.kubeconfig)))
        for package in (application.package for application in applications()):
            await stack.enter_async_context(OperatorProcess(package, place.kubeconfig, tmp_path / f"{package}.log"))
        for manifest in surroundings():
            cluster.apply(manifest, place.namespace)
        invalid, entries = plan(Triad(place.kubeconfig), folder, place.namespace)
        stored = [(manifest, judge) for manifest, judge in cases if create(cluster, manifest, place.namespace)]
        for manifest, judge in stored:
            assert judge is manifest or create(cluster, judge, place.namespace)
        conditions = reconciled(cluster, [judge for _, judge in stored], place.namespace)

    outcomes = Counter()
    wrong = []
    for manifest, judge in cases:
        name = manifest["metadata"]["name"]
        entry = entries.get((manifest["kind"], name))
        own = conditions.get(name)
        if own is None:
            outcome = "refused by the API server"
            problem = "" if entry is None or entry["rejection"] else "plan passes it"
        elif f"{name}.yaml" in invalid:
            outcome = "invalid fields"
            refusals = (c for c in own if c["type"] in ("Accepted", "ConfigurationComplete") and c["status"] == "False")
            problem = "" if any(refusals) else "the operator accepts it"
        else:
            findings = entry["findings"]
            outcome = "rejected" if entry["rejection"] else "reported" if findings else "clean"
            problem = disagreement(entry, own, selected=judge is not manifest)
        outcomes[outcome] += 1
        wrong += [f"{outcome}: {problem}\n{json.dumps(manifest)}"] if problem else []
    print(f"{len(wrong)} of {COUNT} disagree: {dict(outcomes)}")
    assert not wrong, "\n\n".join(wrong[:50])
    assert len(outcomes) == 5, "the mutations should cause every outcome"
