"""`python -m tests.bench`: benchmark the operators and print one JSON object.

Each measurement starts a new local control plane, unless KUBECONFIG is set.
"""

from __future__ import annotations

import argparse
import asyncio
import json
import os
import platform
import sys
from collections.abc import Callable
from contextlib import AsyncExitStack, closing
from functools import partial
from pathlib import Path
from typing import Any

from deploy.install.cluster import Cluster
from tests.bench import baseline, catch_up, command, continuous, plan, snapshots, table, unrelated
from tests.bench.account import as_in_a_pod
from tests.bench.clusters import ELASTICSEARCH, ETCD, Run
from tests.bench.environment import environment
from tests.bench.many import ManyRun
from tests.bench.monitors import MonitorsRun
from tests.bench.process import OperatorProcess
from tests.bench.rules import RulesRun
from tests.bench.stall import StallRun
from tests.bench.upstream import PrometheusOperator

LOGS = Path(".out/bench")
PROMETHEUS = "prom_operator"
AnyRun = Run | ManyRun | MonitorsRun | RulesRun | StallRun


def main() -> int:
    """Run the selected benchmarks in sequence."""
    parser = argparse.ArgumentParser("python -m tests.bench", description=__doc__)
    parser.add_argument(
        "operators",
        nargs="*",
        metavar="OPERATOR",
        help=("benchmarks to run, such as etcd-many or status (default: all)"),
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
    parser.add_argument(
        "--listed", type=int, default=1000, help="number of clusters that `triad status` lists and `triad plan` reads"
    )
    parser.add_argument("--prometheuses", type=int, default=100)
    parser.add_argument("--monitors", type=int, default=500)
    parser.add_argument(
        "--rules", type=int, default=10_000, help=("number of PrometheusRules that one Prometheus selects")
    )
    parser.add_argument("--unrelated", type=int, default=10_000, help="number of unrelated Secrets and ConfigMaps")
    parser.add_argument("--database-mb", type=int, default=1000, help="size of the database for etcd-snapshots-*")
    parser.add_argument("--rounds", type=int, default=3, help="repetitions of etcd-snapshots-*")
    parser.add_argument("--write", action="store_true", help="also write the results to docs/benchmarks.md")
    options = parser.parse_args()
    results = asyncio.run(_measure_all(options))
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
        "prometheus-tenfold": (OperatorProcess, PROMETHEUS, partial(monitors, monitors=10 * options.monitors)),
        "prometheus-one": (
            OperatorProcess,
            PROMETHEUS,
            partial(MonitorsRun, prometheuses=1, monitors=2 * options.monitors),
        ),
        "prometheus-rules": (OperatorProcess, PROMETHEUS, partial(RulesRun, rules=options.rules)),
        "prometheus-stall": (OperatorProcess, PROMETHEUS, StallRun),
    }


async def _measure_all(options: argparse.Namespace) -> dict[str, Any]:
    runs = {name: partial(_measure, name, *run) for name, run in _runs(options).items()}
    runs["status"] = partial(command.measure, options.listed)
    runs["plan"] = partial(asyncio.to_thread, plan.measure, options.listed)
    runs["unrelated"] = partial(unrelated.measure, options.unrelated, LOGS)
    runs["etcd-continuous"] = partial(asyncio.to_thread, continuous.measure)
    for provider in snapshots.PROVIDERS:
        runs[f"etcd-snapshots-{provider}"] = partial(
            asyncio.to_thread, snapshots.measure, provider, options.database_mb, options.rounds
        )
    runs["etcd-catch-up"] = partial(asyncio.to_thread, catch_up.measure)
    results: dict[str, Any] = {}
    for name in options.operators or runs:
        print(f"measuring {name}", file=sys.stderr)
        try:
            results[name] = await runs[name]()
        except RuntimeError as problem:
            results[name] = {"error": str(problem)}
    return results


async def _measure(
    name: str, process: type[OperatorProcess], module: str, make: Callable[..., AnyRun]
) -> dict[str, Any]:
    async with environment(name) as place, AsyncExitStack() as stack:
        # The comparison with prometheus-operator must not count the kubeconfig loader, which no Deployment imports.
        compared = name.startswith("prometheus")
        in_a_pod = stack.enter_context(as_in_a_pod(place.kubeconfig, place.namespace)) if compared else ()
        operator = await stack.enter_async_context(process(module, place.kubeconfig, LOGS / f"{module}.log", in_a_pod))
        cluster = stack.enter_context(closing(Cluster(place.kubeconfig)))
        run = make(client=place.client, cluster=cluster, operator=operator, namespace=place.namespace)
        figures = await run.measure()
    if isinstance(run, ManyRun):
        async with environment("bare") as place:
            bare = await baseline.seconds(place.client, run.subject, place.namespace, run.sample, run.clusters)
        figures |= {"bare_s": round(bare, 2), "ratio": round(figures["all_objects_s"] / bare, 2)}
    return figures


if __name__ == "__main__":
    sys.exit(main())
