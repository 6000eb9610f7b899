"""`python -m tests.chaos`: one run; prints what happened as JSON; exits 1 where anything did not hold."""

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
from deploy.demo.settle import settle
from deploy.install.cluster import Cluster
from deploy.install.kubeconfig import kubeconfig
from deploy.install.waiting import NotInTime
from tests.chaos.faults import FAULTS, Fault
from tests.chaos.others import Others
from tests.chaos.scene import Scene
from tests.chaos.storm import Storm
from tests.chaos.verdict import identity, invariants
from tests.support import operator_process
from tests.support.clients.load import Broken, Load, Mix

READY_WITHIN = 420  # seconds for everything to be there before it begins
SETTLED_WITHIN = 420  # seconds for everything to be well again afterwards
MIX = Mix(writes_per_second=40)


def main() -> int:
    """Set the scene, let storm and monkey loose, wait until all is well, judge."""
    options = _options()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that what was done to the cluster is undone
    console = Console(stderr=True)
    again = f"make chaos SEED={options.seed} DURATION={options.duration:g}"
    console.print(f"chaos: {again}", highlight=False)
    scene = Scene(Cluster(kubeconfig()), options.namespace, outside=options.outside)
    faults, left_out = choose(local=scene.node is not None, shared_cluster=options.outside, only=options.only)
    for name, why in left_out.items():
        console.print(f"  left out: {name}: {why}", highlight=False, markup=False)
    try:
        scene.set()
        settle(Board(console), scene.questions(), READY_WITHIN)
        summary = _run(scene, console, options, faults)
    except NotInTime as problem:
        print(f"chaos: {problem}", file=sys.stderr)
        for application in scene.applications:
            print(*(f"  {application.title}: {line}" for line in application.trouble()), sep="\n", file=sys.stderr)
        print(f"chaos: to see it again: {again}", file=sys.stderr)
        return 1
    finally:
        scene.leave()
    print(json.dumps({"seed": options.seed, "seconds": options.duration, **summary, "left_out": left_out}, indent=2))
    broken = broken_in(summary)
    for sentence in broken:
        print(f"chaos: {sentence}", file=sys.stderr)
    if broken:
        print(f"chaos: to see it again: {again}", file=sys.stderr)
    return int(bool(broken))


def _options() -> argparse.Namespace:
    parser = argparse.ArgumentParser("python -m tests.chaos", description=__doc__)
    parser.add_argument("--duration", type=float, default=float(os.environ.get("DURATION") or 180), help="seconds")
    parser.add_argument("--seed", type=int, default=int(os.environ.get("SEED") or secrets.randbelow(10**6)))
    parser.add_argument("--only", nargs="*", default=[], metavar="FAULT", help="inflict these on etcd, and no others")
    parser.add_argument("--namespace", default="default", help="where the applications are")
    parser.add_argument(
        "--outside", action="store_true", default=operator_process.asked_for(),
        help="etcd alone, its operator beside the cluster: for a cluster that others use too (OPERATORS=outside)",
    )  # fmt: skip
    return parser.parse_args()


def choose(*, local: bool, shared_cluster: bool, only: list[str]) -> tuple[list[Fault], dict[str, str]]:
    """The faults of this run, and why each other is left out."""
    left_out: dict[str, str] = {}
    unknown = set(only) - {f.name for f in FAULTS}
    if unknown:
        raise SystemExit(f"chaos: no such fault: {', '.join(sorted(unknown))}; there are: {[f.name for f in FAULTS]}")
    for fault in FAULTS:
        if only:
            if fault.name not in only:
                left_out[fault.name] = "not asked for"
        elif fault.local and not local:
            left_out[fault.name] = "the cluster is not a local one, so its node is out of reach"
        elif shared_cluster and not fault.shared:
            left_out[fault.name] = "others use the cluster too"
    return [f for f in FAULTS if f.name not in left_out], left_out


def _run(scene: Scene, console: Console, options: argparse.Namespace, faults: list[Fault]) -> dict[str, Any]:
    began = time.monotonic()

    def say(text: str) -> None:
        console.print(f"  {time.monotonic() - began:6.1f} s  {text}", highlight=False, markup=False, soft_wrap=True)

    before = identity(scene.target)
    broken_promises: list[str] = []
    settled: dict[str, float] = {}
    load = Load(scene.dial(), MIX, run=f"{options.seed}-{int(time.time())}")
    storm = Storm(scene.target, faults, options.seed, load.figures, say)
    others = Others(scene, options.seed, options.duration, say)
    try:
        with load:
            others.start()
            storm.run(options.duration)
            say("the storm is over; waiting until all is well")
            others.let_the_monkey_go()
            settled = settle(Board(console), scene.questions(), SETTLED_WITHIN)
    except Broken as broken:
        broken_promises = broken.found
    finally:
        others.stop()
    return {
        "settled_after_s": round(max(settled.values(), default=0.0), 1),
        "faults": [
            {
                "fault": r.fault, "what": r.text, "at_s": round(r.began, 1), "lasted_s": round(r.ended - r.began, 1),
                "well_after_s": None if r.well_after is None else round(r.well_after, 1), **r.clients,
            }
            for r in storm.records
        ],
        "passed_over": storm.passed_over,
        "etcd": load.figures.summary()
        | {"watches": {name: [len(s.events), s.connections] for name, s in load.history.streams.items()}},
        "invariants": {
            "acknowledged writes last, keys are linearizable, watches have no holes": "; ".join(broken_promises[:10])
            or "held",
            "all was well again after each fault": "; ".join(storm.broken) or "held",
            **invariants(scene.target, before),
        },
        **others.result,
    }  # fmt: skip


def broken_in(summary: dict[str, Any]) -> list[str]:
    """All that did not hold, in sentences."""
    found = [f"{name}: {said}" for name, said in summary["invariants"].items() if said != "held"]
    if not summary["faults"]:
        found.append("no fault was inflicted")
    if "elasticsearch" in summary:
        if missing := summary["elasticsearch"]["missing"]:
            found.append(f"Elasticsearch lost {missing} acknowledged writes")
        if not summary["elasticsearch"]["acknowledged"]:
            found.append("Elasticsearch acknowledged nothing")
    if "prometheus" in summary:
        if missing := summary["prometheus"]["missing"]:
            found.append(f"Prometheus lost {missing} samples that it had shown")
        if not summary["prometheus"]["seen"]:
            found.append("Prometheus showed no sample")
    return found


if __name__ == "__main__":
    sys.exit(main())
