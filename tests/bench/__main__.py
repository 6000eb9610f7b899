"""`python -m tests.bench`: benchmark the operators against the cluster of KUBECONFIG and print one JSON object."""

from __future__ import annotations

import argparse
import asyncio
import json
import os
import platform
import sys
import time
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Any

from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.resource import NAMESPACE
from deploy.install.cluster import Cluster
from tests.bench import baseline, table
from tests.bench.clusters import ELASTICSEARCH, ETCD, Run
from tests.bench.many import ManyRun
from tests.bench.monitors import MonitorsRun
from tests.bench.process import OperatorProcess
from tests.bench.rules import RulesRun
from tests.bench.upstream import PrometheusOperator

LOGS = Path(".out/bench")
DELETION_TIMEOUT_SECONDS = 120  # for a namespace and its contents
PROMETHEUS = "prom_operator"
AnyRun = Run | ManyRun | MonitorsRun | RulesRun


def main() -> int:
    """Run the selected benchmarks in sequence."""
    parser = argparse.ArgumentParser("python -m tests.bench", description=__doc__)
    parser.add_argument(
        "operators", nargs="*", metavar="OPERATOR", help=("benchmarks to run, such as etcd or etcd-many (default: all)")
    )
    parser.add_argument(
        "--clusters",
        type=int,
        default=100,
        help=("number of etcd and Elasticsearch clusters; the first 10 are created one by one"),
    )
    parser.add_argument(
        "--many",
        type=int,
        default=1000,
        help=("number of etcd clusters to create at once; Elasticsearch gets half as many"),
    )
    parser.add_argument("--prometheuses", type=int, default=100)
    parser.add_argument("--monitors", type=int, default=500)
    parser.add_argument(
        "--rules", type=int, default=10_000, help=("number of PrometheusRules that one Prometheus selects")
    )
    parser.add_argument("--write", action="store_true", help="also write the results to docs/benchmarks.md")
    options = parser.parse_args()
    kubeconfig = os.environ.get("KUBECONFIG")
    if not kubeconfig:
        print("KUBECONFIG is not set. Run `make bench`, which starts a cluster without nodes.", file=sys.stderr)
        return 2
    results = asyncio.run(_measure(kubeconfig, options))
    machine = {"cpus": os.cpu_count(), "python": platform.python_version()}
    print(json.dumps({"machine": machine, **results}, indent=2))
    measured = {name: result for name, result in results.items() if "error" not in result}
    if options.write:
        table.write(measured)
    return int(measured.keys() != results.keys())


def _runs(options: argparse.Namespace) -> dict[str, tuple[type[OperatorProcess], str, Callable[..., AnyRun]]]:
    """Return the available benchmarks by name: the process class, the operator's module and the measurement."""
    monitors = partial(MonitorsRun, prometheuses=options.prometheuses, monitors=options.monitors)
    return {
        "etcd": (OperatorProcess, ETCD.module, partial(Run, ETCD, clusters=options.clusters)),
        "etcd-many": (OperatorProcess, ETCD.module, partial(ManyRun, ETCD, clusters=options.many)),
        "elasticsearch": (
            OperatorProcess,
            ELASTICSEARCH.module,
            partial(Run, ELASTICSEARCH, clusters=options.clusters),
        ),
        "elasticsearch-many": (
            OperatorProcess,
            ELASTICSEARCH.module,
            partial(ManyRun, ELASTICSEARCH, clusters=options.many // 2),
        ),
        "prometheus": (OperatorProcess, PROMETHEUS, monitors),
        "prometheus-operator": (PrometheusOperator, "prometheus-operator", monitors),
        "prometheus-one": (
            OperatorProcess,
            PROMETHEUS,
            partial(MonitorsRun, prometheuses=1, monitors=2 * options.monitors),
        ),
        "prometheus-rules": (OperatorProcess, PROMETHEUS, partial(RulesRun, rules=options.rules)),
    }


async def _measure(kubeconfig: str, options: argparse.Namespace) -> dict[str, Any]:
    cluster, runs = Cluster(kubeconfig), _runs(options)
    results: dict[str, Any] = {}
    async with Client(load_client_config(kubeconfig)) as client:
        for name in options.operators or runs:
            process, module, make = runs[name]
            print(f"measuring {name}", file=sys.stderr)
            try:
                async with (
                    _namespace(client, f"bench-{name}-{int(time.time())}") as namespace,
                    process(module, kubeconfig, LOGS / f"{module}.log") as operator,
                ):
                    run = make(client=client, cluster=cluster, operator=operator, namespace=namespace)
                    results[name] = await run.measure()
                if isinstance(run, ManyRun):
                    async with _namespace(client, f"bench-bare-{int(time.time())}") as namespace:
                        results[name]["bare_s"] = await baseline.seconds(client, run.subject, namespace, run.clusters)
            except RuntimeError as problem:
                results[name] = {"error": str(problem)}
    return results


@asynccontextmanager
async def _namespace(client: Client, name: str) -> AsyncIterator[str]:
    """Create a namespace, and wait for its deletion before the next benchmark starts."""
    await client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}, NAMESPACE)
    try:
        yield name
    finally:
        await client.delete(NAMESPACE, None, name)
        for _ in range(DELETION_TIMEOUT_SECONDS):
            if await client.get(NAMESPACE, None, name) is None:
                break
            await asyncio.sleep(1)


if __name__ == "__main__":
    sys.exit(main())
