"""The time of `triad doctor` for one namespace with 200 clusters, against one with 20 and against kubectl."""

import asyncio
import subprocess
from contextlib import closing
from functools import partial

from common.cli.applications import applications
from common.kube.resource import NAMESPACE
from deploy.install.cluster import Cluster
from deploy.local.tools import tool
from tests.bench.command import populate
from tests.bench.environment import environment
from tests.bench.idle import until_quiet
from tests.bench.lifecycle import DOCTOR_OBJECTS
from tests.bench.timing import medians
from tests.support.cli import Triad

FEW, MANY = 20, 200
ROUNDS = 3


async def measure():
    async with environment("doctor") as place:
        few = f"{place.namespace}-few"
        await place.client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": few}}, NAMESPACE)
        await populate(place.client, few, FEW)
        await populate(place.client, place.namespace, MANY)
        with closing(Cluster(place.kubeconfig)) as cluster:
            await until_quiet(cluster)
        return await asyncio.to_thread(_compare, place.kubeconfig, few, place.namespace)


def _compare(kubeconfig, few, many):
    def doctor(namespace, clusters):
        findings = Triad(kubeconfig)("doctor", "--no-jobs", "-n", namespace, "-o", "json", code=None).stdout
        if f"/cluster-{clusters - 1} " not in findings:
            raise RuntimeError(f"doctor has not checked all {clusters} clusters: {findings[:500]}")

    kinds = ",".join(application.clusters[0].resource.qualified_name for application in applications())
    kubectl = [tool("kubectl"), f"--kubeconfig={kubeconfig}", "-n", many, "get", f"{kinds},{DOCTOR_OBJECTS}", "-ojson"]
    seconds = medians(
        ROUNDS,
        few_s=partial(doctor, few, FEW),
        many_s=partial(doctor, many, MANY),
        kubectl_s=partial(subprocess.run, kubectl, check=True, stdout=subprocess.PIPE),
    )
    return {name: round(value, 2) for name, value in seconds.items()}
