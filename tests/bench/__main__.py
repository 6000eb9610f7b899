"""`python -m tests.bench`: benchmark the operators, and print the ratios to the same work done otherwise, worst first.

All figures are in .out/bench/results.json, with each other goal as met or missed.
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
from tests.bench import (
    applications,
    blocks,
    catch_up,
    changes,
    class_edit,
    command,
    continuous,
    copies,
    doctor,
    growth,
    keys,
    large,
    lifecycle,
    outage,
    plan,
    ratios,
    recovery,
    report,
    resize,
    snapshots,
    standby,
    table,
    unrelated,
    why,
)
from tests.bench.account import as_in_a_pod
from tests.bench.baseline import bare_creator, moved, sample_objects
from tests.bench.burst import seconds_until_created
from tests.bench.clusters import ELASTICSEARCH, ETCD, Run, many_at_once, one_by_one
from tests.bench.environment import environment
from tests.bench.managed import APPLICATIONS, on_application
from tests.bench.many import ManyRun
from tests.bench.monitors import MonitorsRun
from tests.bench.process import OperatorProcess
from tests.bench.rules import RulesRun
from tests.bench.stall import StallRun
from tests.bench.statefulsets import StatefulSets
from tests.bench.upstream import PrometheusOperator

LOGS = Path(".out/bench")
RESULTS = LOGS / "results.json"
PROMETHEUS = "prom_operator"
COMPARED = {
    "prometheus-compared": ("prometheus", "prometheus-operator"),
    "etcd-growth": ("etcd-tenfold", "etcd-many"),
}
AnyRun = Run | ManyRun | MonitorsRun | RulesRun | StallRun


def main() -> int:
    """Run the selected benchmarks in sequence."""
    parser = argparse.ArgumentParser("python -m tests.bench", description=__doc__)
    parser.add_argument(
        "operators",
        nargs="*",
        metavar="OPERATOR",
        help=("benchmarks to run, such as etcd-many or status (default: all but etcd-tenfold)"),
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
        help=("number of clusters for etcd-many and class-edit; Elasticsearch gets half as many"),
    )
    parser.add_argument(
        "--listed", type=int, default=1000, help="number of clusters for `triad status`, `report` and `plan`"
    )
    parser.add_argument("--prometheuses", type=int, default=100)
    parser.add_argument("--monitors", type=int, default=500)
    parser.add_argument(
        "--rules", type=int, default=10_000, help=("number of PrometheusRules that one Prometheus selects")
    )
    parser.add_argument("--unrelated", type=int, default=10_000, help="number of unrelated Secrets and ConfigMaps")
    parser.add_argument(
        "--database-mb", type=int, default=1000, help="database size for large-*, etcd-snapshots-*, -standby and -keys"
    )
    parser.add_argument("--blocks-mb", type=int, default=2000, help="size of the blocks for prometheus-snapshots")
    parser.add_argument("--files", type=int, default=3000, help="number of files for copy")
    parser.add_argument("--rounds", type=int, default=3, help="repetitions of etcd-snapshots-*")
    parser.add_argument("--write", action="store_true", help="also write the results to docs/benchmarks.md")
    options = parser.parse_args()
    results = asyncio.run(_measure_all(options))
    machine = {"cpus": os.cpu_count(), "python": platform.python_version()}
    measured = {name: result for name, result in results.items() if "error" not in result}
    goals = {name: table.verdicts(name, figures) for name, figures in measured.items() if name in table.ROWS}
    LOGS.mkdir(parents=True, exist_ok=True)
    RESULTS.write_text(json.dumps({"machine": machine, **results, "goals": goals}, indent=2, ensure_ascii=False))
    print(*table.ranking(ratios.measured(measured)), sep="\n")
    for name in results.keys() - measured.keys():
        print(f"{name} failed: {results[name]['error']}", file=sys.stderr)
    print(f"All figures are in {RESULTS}", file=sys.stderr)
    if options.write:
        table.write(measured)
    return int(measured.keys() != results.keys())


def _runs(options: argparse.Namespace) -> dict[str, tuple[type[OperatorProcess], str, Callable[..., AnyRun]]]:
    """Return the available benchmarks by name: the process class, the operator's module and the measurement."""
    monitors = partial(MonitorsRun, prometheuses=options.prometheuses, monitors=options.monitors)
    return {
        "etcd": (OperatorProcess, ETCD.module, partial(Run, ETCD, clusters=options.clusters)),
        "etcd-many": (OperatorProcess, ETCD.module, partial(ManyRun, ETCD, clusters=options.many)),
        "etcd-tenfold": (OperatorProcess, ETCD.module, partial(ManyRun, ETCD, clusters=10 * options.many)),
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
    runs["report"] = partial(report.measure, options.listed)
    runs["class-edit"] = partial(class_edit.measure, options.many, LOGS)
    runs["doctor"] = doctor.measure
    runs["why"] = why.measure
    runs["unrelated"] = partial(unrelated.measure, options.unrelated, LOGS)
    runs["etcd-continuous"] = partial(asyncio.to_thread, continuous.measure)
    for provider in snapshots.PROVIDERS:
        runs[f"etcd-snapshots-{provider}"] = partial(
            asyncio.to_thread, snapshots.measure, provider, options.database_mb, options.rounds
        )
    runs["prometheus-snapshots"] = partial(asyncio.to_thread, blocks.measure, options.blocks_mb)
    runs["copy"] = partial(asyncio.to_thread, copies.measure, options.files)
    runs["etcd-catch-up"] = partial(asyncio.to_thread, catch_up.measure)
    runs["etcd-startup"] = partial(applications.on_cluster, applications.startup)
    runs["etcd-upgrade"] = partial(applications.on_cluster, applications.upgrade)
    runs["etcd-resize"] = partial(applications.on_cluster, applications.resize)
    runs["etcd-standby"] = partial(applications.on_cluster, partial(standby.measure, megabytes=options.database_mb))
    runs["etcd-keys"] = partial(applications.on_cluster, partial(keys.measure, megabytes=options.database_mb))
    runs["etcd-recovery"] = partial(applications.on_cluster, recovery.measure)
    runs["etcd-outage"] = partial(applications.on_cluster, partial(outage.measure, megabytes=options.database_mb))
    for name, application in APPLICATIONS.items():
        runs[f"lifecycle-{name}"] = partial(on_application, application, lifecycle.measure)
        runs[f"changes-{name}"] = partial(on_application, application, partial(changes.measure, changes.EDITS[name]))
    for name, application in large.APPLICATIONS.items():
        measure = partial(large.measure, large.FILLS[name], options.database_mb)
        runs[f"large-{name}"] = partial(on_application, application, measure)
    for name in ratios.WITH_USERS:
        runs[f"users-{name}"] = partial(on_application, APPLICATIONS[name], growth.users)
    runs["indices"] = partial(on_application, large.APPLICATIONS["elasticsearch"], growth.indices)
    runs["elasticsearch-resize"] = resize.measure
    results: dict[str, Any] = {}
    for name in options.operators or [name for name in runs if name != "etcd-tenfold"]:
        print(f"measuring {name}", file=sys.stderr)
        try:
            results[name] = await runs[name]()
        except RuntimeError as problem:
            results[name] = {"error": str(problem)}
    return results | _derived(results)


async def _measure(
    name: str, process: type[OperatorProcess], module: str, make: Callable[..., AnyRun]
) -> dict[str, Any]:
    async with environment(name, more_services=name == "etcd-tenfold") as place, AsyncExitStack() as stack:
        in_a_pod = stack.enter_context(as_in_a_pod(place.kubeconfig, place.namespace))
        operator = await stack.enter_async_context(process(module, place.kubeconfig, LOGS / f"{module}.log", in_a_pod))
        cluster = stack.enter_context(closing(Cluster(place.kubeconfig)))
        run = make(client=place.client, cluster=cluster, operator=operator, namespace=place.namespace)
        figures = await run.measure()
        if not isinstance(run, Run | ManyRun) or name not in table.ROWS:
            return figures
        sample = (
            run.sample if isinstance(run, ManyRun) else await sample_objects(place.client, run.subject, place.namespace)
        )
    return figures | await _compared_with_bare_client(run, sample, figures)


async def _compared_with_bare_client(run: Run | ManyRun, sample, figures: dict[str, Any]) -> dict[str, Any]:
    async with environment("bare") as place:
        create = await bare_creator(place.client, run.subject, place.namespace, sample)
        if isinstance(run, ManyRun):
            names = [f"m{i}" for i in range(run.clusters)]
            seconds = await seconds_until_created(
                place.client, moved(sample, place.namespace), run.clusters, lambda: asyncio.gather(*map(create, names))
            )
            return {"bare_s": round(seconds, 2), "ratio": round(figures["all_objects_s"] / seconds, 2)}
        async with StatefulSets(place.client, place.namespace).followed() as sets:
            bare = await one_by_one(sets, run.subject, create, run.clusters)
            bare |= await many_at_once(sets, run.subject, create, run.clusters)
    return {
        "bare_create_p50_ms": bare["create_p50_ms"],
        "create_ratio": round(figures["create_p50_ms"] / bare["create_p50_ms"], 2),
        "bare_burst_s": bare["burst_s"],
        "burst_ratio": round(figures["burst_s"] / bare["burst_s"], 2),
    }


def _derived(results: dict[str, Any]) -> dict[str, Any]:
    """Return the results that follow from others: the ratios between benchmarks, and the commands of a life cycle."""
    lifecycles = (name for name in APPLICATIONS if f"lifecycle-{name}" in results)
    found = {f"commands-{name}": results[f"lifecycle-{name}"] for name in lifecycles}
    for name, (first, second) in COMPARED.items():
        if all(part in results and "error" not in results[part] for part in (first, second)):
            figures = (one.figure.removesuffix("_ratio") for one in ratios.RATIOS if one.result == name)
            quotients = {f"{f}_ratio": round(results[first][f] / results[second][f], 3) for f in figures}
            found[name] = results[first] | quotients
    return found


if __name__ == "__main__":
    sys.exit(main())
