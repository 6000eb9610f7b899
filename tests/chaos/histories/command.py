"""`python -m tests.chaos histories`: play histories, print a line for each, and exit with 1 if one failed."""

from __future__ import annotations

import argparse
import os
import secrets
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path
from tempfile import TemporaryDirectory

from deploy.install.cluster import Cluster
from deploy.install.kubeconfig import ROOT, kubeconfig
from tests.chaos.histories.actions import ALL_PROFILES
from tests.chaos.histories.checks import deleted_volumes, stopped_pods
from tests.chaos.histories.sequence import MIN_ACTIONS, History, draw, parse
from tests.chaos.histories.testbed import Result, Testbed
from tests.chaos.histories.timeline import Edit
from tests.chaos.node import Node

COUNTS = ("elasticsearch=3", "etcd=12", "prometheus=6", "postgres=3")
RECOVERY_COUNTS = ("elasticsearch-recovery=1", "etcd-recovery=3", "prometheus-recovery=2", "postgres-recovery=2")


def main(arguments: Sequence[str]) -> int:
    parser = _parser()
    options = parser.parse_args(arguments)
    try:
        replays = {f"replay-{number}": parse(text) for number, text in enumerate(options.replay, 1)}
        histories = replays or select(options.counts, options.seed, options.actions)
    except ValueError as error:
        parser.error(str(error))
    if options.list:
        print(*(f"{name}: {history}" for name, history in histories.items()), sep="\n")
        return 0
    os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
    cluster = Cluster(kubeconfig())
    if Node.of(cluster.kubeconfig) is None:
        parser.error("histories need the S3 server and the volumes of a local cluster; unset KUBECONFIG")
    began = time.monotonic()
    failed = _run(cluster, histories, options.parallel)
    print(f"histories: {len(histories) - failed} passed, {failed} failed, in {time.monotonic() - began:.0f} s")
    return int(failed > 0)


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser("python -m tests.chaos histories", description=__doc__)
    seed = os.environ.get("SEED") or secrets.randbelow(10**6)
    parser.add_argument("counts", nargs="*", default=COUNTS + RECOVERY_COUNTS, metavar="APPLICATION[=COUNT]")
    parser.add_argument("--seed", type=int, default=seed, help="the first seed of each application (SEED)")
    parser.add_argument("--actions", type=int, default=MIN_ACTIONS, help="the number of actions in a history")
    parser.add_argument("--parallel", type=int, default=4, help="the number of histories that run at once")
    parser.add_argument("--replay", action="append", default=[], metavar="HISTORY", help="play this instead")
    parser.add_argument("--list", action="store_true", help="print the histories without playing them")
    return parser


def select(counts: Sequence[str], first_seed: int, actions: int) -> dict[str, History]:
    """Draw histories with consecutive seeds. Each application is spread over the run, which evens out the load."""
    drawn = []
    for entry in counts:
        application, _, text = entry.partition("=")
        count = int(text or 1) if (text or "1").isdecimal() else 0
        if application not in ALL_PROFILES or not count:
            raise ValueError(f"cannot draw {entry}; name one of {', '.join(ALL_PROFILES)} and a count, such as etcd=3")
        drawn += [(number / count, application, first_seed + number) for number in range(count)]
    return {f"{application}-{seed}": draw(application, seed, actions) for _, application, seed in sorted(drawn)}


def _run(cluster: Cluster, histories: dict[str, History], parallel: int) -> int:
    failed = 0
    with TemporaryDirectory() as scratch, ThreadPoolExecutor(parallel) as pool:
        testbed = Testbed(cluster, Path(scratch))
        testbed.install(history.application for history in histories.values())
        names = {pool.submit(testbed.run, name, history): name for name, history in histories.items()}
        try:
            for finished in as_completed(names):
                name = names[finished]
                print(report(name, histories[name], finished.result()), flush=True)
                failed += bool(finished.result().failures)
        finally:
            testbed.cancelled.set()
            pool.shutdown(cancel_futures=True)
    return failed


def report(name: str, history: History, result: Result) -> str:
    """Return one line that says how much was checked. A failure adds its violations and the way to replay it."""
    evidence = result.evidence
    changes = (frame.change.subject for frame in evidence.frames)
    plans = [change.prediction for change in changes if isinstance(change, Edit) and change.prediction]
    counts = {
        "actions": len(history.actions),
        "writes": sum(map(len, evidence.writes.values())),
        "reads": len(evidence.readings),
        "pod-stops": len(list(stopped_pods(evidence.frames))),
        "pvc-deletions": len(list(deleted_volumes(evidence.frames))),
        "backups": len(evidence.reported_backups),
        "plans": len(plans),
        "unknown-plans": sum(plan.unknown for plan in plans),
    }
    if history.recovers:
        counts["losses"] = len(evidence.losses)
        counts["recovery-points"] = len(evidence.backups)
    verdict = "FAILED" if result.failures else "passed"
    lines = [f"{name} {verdict} in {evidence.ended:.0f} s: {' '.join(f'{k}={v}' for k, v in counts.items())}"]
    if result.failures:
        lines += result.failures
        lines.append(f"logs and statuses: {result.folder.relative_to(ROOT)}")
        lines.append(f"to replay: make histories REPLAY='{history}'")
    return "\n  ".join(lines)
