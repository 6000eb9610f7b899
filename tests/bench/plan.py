"""The CPU time of `triad plan --offline` on many resources, against that on one."""

import os
import statistics
import subprocess
import tempfile
from pathlib import Path

import yaml

from tests.support.cli import FROM_CHECKOUT
from tests.support.cli.mutated_manifests import EXAMPLES

ROUNDS = 5
PER_NAMESPACE = 10
GOAL = 5
KINDS = {"etcd": "EtcdCluster", "elasticsearch": "ElasticsearchCluster", "prometheus": "Prometheus"}


def measure(resources):
    """Return the median times for copies of each application's example, in alternating runs."""
    results = {"resources": resources}
    with tempfile.TemporaryDirectory() as folder:
        for name, kind in KINDS.items():
            example = next(d for d in EXAMPLES if d["kind"] == kind and d["metadata"]["name"] in ("example", "search"))
            files = [_write(Path(folder, f"{count}.yaml"), example, count) for count in (1, resources)]
            rounds = [[_cpu_seconds(file) for file in files] for _ in range(ROUNDS)]
            one, many = map(statistics.median, zip(*rounds, strict=True))
            ratio = round(many / one, 1)
            figures = {"one_s": round(one, 2), "many_s": round(many, 2), "ratio": ratio, "met": ratio <= GOAL}
            results |= {f"{name}_{figure}": value for figure, value in figures.items()}
    return results


def _write(path, example, count):
    names = ({"name": f"c{number}", "namespace": f"team-{number // PER_NAMESPACE}"} for number in range(count))
    path.write_text(yaml.safe_dump_all({**example, "metadata": metadata} for metadata in names))
    return path


def _cpu_seconds(file):
    before = os.times()
    subprocess.run([*FROM_CHECKOUT, "plan", "--offline", "-f", file], check=True, stdout=subprocess.DEVNULL)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system
