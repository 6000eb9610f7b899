"""`python -m tests.chaos`: run one chaos test, print a JSON summary, and exit with 1 if a check failed."""

from __future__ import annotations

import argparse
import json
import os
import secrets
import signal
import sys
import time
from typing import Any

from rich.console import Console

from deploy.demo.board import Board
from deploy.demo.waiting import wait_for_all
from deploy.install.cluster import Cluster
from deploy.install.kubeconfig import kubeconfig
from deploy.install.waiting import WaitTimeout
from tests.chaos.environment import Environment
from tests.chaos.faults import FAULTS, Fault
from tests.chaos.histories import command as histories
from tests.chaos.invariants import check_invariants, identity
from tests.chaos.other_applications import OtherApplications
from tests.chaos.storm import Storm
from tests.support import operator_process
from tests.support.clients.load import ConsistencyViolation, Load, Mix

READY_TIMEOUT_SECONDS = 420  # before the first fault
RECOVERY_TIMEOUT_SECONDS = 420  # after the last fault
MIX = Mix(writes_per_second=40)


def main() -> int:
    """Set up the applications, inject faults, wait for recovery and check the invariants."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that active faults are reverted
    if sys.argv[1:2] == ["histories"]:
        return histories.main(sys.argv[2:])
    options = _options()
    console = Console(stderr=True)
    again = f"make chaos SEED={options.seed} DURATION={options.duration:g}"
    console.print(f"chaos: {again}", highlight=False)
    environment = Environment(Cluster(kubeconfig()), options.namespace, outside=options.outside)
    faults, skipped = select_faults(
        local=environment.node is not None, shared_cluster=options.outside, only=options.only
    )
    for name, why in skipped.items():
        console.print(f"  skipped: {name}: {why}", highlight=False, markup=False)
    try:
        environment.set()
        wait_for_all(Board(console), environment.health_checks(), READY_TIMEOUT_SECONDS)
        summary = _run(environment, console, options, faults)
    except WaitTimeout as problem:
        print(f"chaos: {problem}", file=sys.stderr)
        for application in environment.applications:
            print(*(f"  {application.title}: {line}" for line in application.trouble()), sep="\n", file=sys.stderr)
        print(f"chaos: to reproduce: {again}", file=sys.stderr)
        return 1
    finally:
        environment.leave()
    print(json.dumps({"seed": options.seed, "seconds": options.duration, **summary, "left_out": skipped}, indent=2))
    broken = failures_in(summary)
    for message in broken:
        print(f"chaos: {message}", file=sys.stderr)
    if broken:
        print(f"chaos: to reproduce: {again}", file=sys.stderr)
    return int(bool(broken))


def _options() -> argparse.Namespace:
    parser = argparse.ArgumentParser("python -m tests.chaos", description=__doc__)
    parser.add_argument("--duration", type=float, default=float(os.environ.get("DURATION") or 180), help="seconds")
    parser.add_argument("--seed", type=int, default=int(os.environ.get("SEED") or secrets.randbelow(10**6)))
    parser.add_argument("--only", nargs="*", default=[], metavar="FAULT", help="inject only these faults into etcd")
    parser.add_argument("--namespace", default="default", help="namespace of the applications")
    parser.add_argument(
        "--outside", action="store_true", default=operator_process.outside_requested(),
        help="test only etcd, with its operator as a local process; for shared clusters (OPERATORS=outside)",
    )  # fmt: skip
    return parser.parse_args()


def select_faults(*, local: bool, shared_cluster: bool, only: list[str]) -> tuple[list[Fault], dict[str, str]]:
    """Return the faults to inject, and the reason why each other fault is skipped."""
    skipped: dict[str, str] = {}
    unknown = set(only) - {f.name for f in FAULTS}
    if unknown:
        raise SystemExit(f"chaos: no such fault: {', '.join(sorted(unknown))}; choose from {[f.name for f in FAULTS]}")
    for fault in FAULTS:
        if only:
            if fault.name not in only:
                skipped[fault.name] = "not selected"
        elif fault.local and not local:
            skipped[fault.name] = "needs access to the node of a local cluster"
        elif shared_cluster and not fault.shared:
            skipped[fault.name] = "the cluster is shared"
    return [f for f in FAULTS if f.name not in skipped], skipped


def _run(
    environment: Environment, console: Console, options: argparse.Namespace, faults: list[Fault]
) -> dict[str, Any]:
    began = time.monotonic()

    def say(text: str) -> None:
        console.print(f"  {time.monotonic() - began:6.1f} s  {text}", highlight=False, markup=False, soft_wrap=True)

    before = identity(environment.target)
    violations: list[str] = []
    settled: dict[str, float] = {}
    load = Load(environment.dial(), MIX, run=f"{options.seed}-{int(time.time())}")
    storm = Storm(environment.target, faults, options.seed, load.metrics, say)
    others = OtherApplications(environment, options.seed, options.duration, say)
    try:
        with load:
            others.start()
            storm.run(options.duration)
            say("fault injection finished; waiting for recovery")
            others.stop_monkey()
            settled = wait_for_all(Board(console), environment.health_checks(), RECOVERY_TIMEOUT_SECONDS)
    except ConsistencyViolation as broken:
        violations = broken.found
    finally:
        others.stop()
    return {
        "settled_after_s": round(max(settled.values(), default=0.0), 1),
        "faults": [
            {
                "fault": r.fault, "what": r.text, "at_s": round(r.began, 1), "lasted_s": round(r.ended - r.began, 1),
                "well_after_s": None if r.recovered_after is None else round(r.recovered_after, 1), **r.clients,
            }
            for r in storm.records
        ],
        "passed_over": storm.skipped,
        "etcd": load.metrics.summary()
        | {"watches": {name: [len(s.events), s.connections] for name, s in load.history.streams.items()}},
        "invariants": {
            "acknowledged writes last, keys are linearizable, watches have no holes": "; ".join(violations[:10])
            or "held",
            "all was well again after each fault": "; ".join(storm.broken) or "held",
            **check_invariants(environment.target, before),
        },
        **others.result,
    }  # fmt: skip


def failures_in(summary: dict[str, Any]) -> list[str]:
    """Return one message for each failed check."""
    found = [f"{name}: {said}" for name, said in summary["invariants"].items() if said != "held"]
    if not summary["faults"]:
        found.append("no fault was injected")
    if "elasticsearch" in summary:
        if missing := summary["elasticsearch"]["missing"]:
            found.append(f"Elasticsearch lost {missing} acknowledged writes")
        if not summary["elasticsearch"]["acknowledged"]:
            found.append("Elasticsearch acknowledged no writes")
    if "prometheus" in summary:
        if missing := summary["prometheus"]["missing"]:
            found.append(f"Prometheus lost {missing} samples that it had returned")
        if not summary["prometheus"]["seen"]:
            found.append("Prometheus returned no samples")
    return found


if __name__ == "__main__":
    sys.exit(main())
