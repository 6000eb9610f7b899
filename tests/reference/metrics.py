"""The metrics page, from the collectors that each operator registers."""

import json
import subprocess
import sys
from collections.abc import Iterator
from importlib import import_module

from prometheus_client import ProcessCollector

from common.control.metrics import SCHEDULE_METRIC_HELP
from tests.reference.markdown import codes, escape, table
from tests.reference.operators import OPERATORS, ROOT

INTRODUCTION = """\
Each operator serves these metrics at `/metrics` on its `--metrics-bind-address`, together with the standard `process_*`
metrics. A metric about a cluster has samples only once the operator has observed a value for it.
[Monitoring](../monitoring.md) covers scraping, alerts and dashboards."""
STREAMER = "etcd_operator.stream.jobs.streamer.progress"


class _EveryValue(dict[str, float]):
    """The metrics of a plan that has a value for every name."""

    def get(self, *_: object) -> float:
        return 0.0


def registered(package: str) -> Iterator[tuple[str, str, str, str]]:
    """The name, type, labels and help of one operator's metrics. The registry is global, so use a new process."""
    import_module(STREAMER if package == STREAMER else f"{package}.operator")
    import_module("common.control.reconcile.controller")
    registry = import_module(STREAMER if package == STREAMER else "common.control.metrics").REGISTRY
    values = _EveryValue({f"{name}/task/schedule": 0.0 for name in SCHEDULE_METRIC_HELP})
    for collector in registry._collector_to_names:
        if update := getattr(collector, "update", None):
            update(("kind", "namespace", "name"), values)  # it omits families without samples
        for family in () if isinstance(collector, ProcessCollector) else collector.collect():
            labels = getattr(family, "_labelnames", None) or getattr(collector, "_labelnames", ())
            name = family.name + ("_total" if family.type == "counter" else "")
            yield codes([name]), family.type, codes(labels), escape(family.documentation)


def page() -> Iterator[str]:
    rows = {
        name: json.loads(subprocess.check_output([sys.executable, "-m", __name__, package], cwd=ROOT))
        for name, package in OPERATORS.items()
    }
    shared = [row for row in rows["etcd"] if all(row in others for others in rows.values())]
    own = {f"{name} operator": [row for row in found if row not in shared] for name, found in rows.items()}
    own["etcd streamer, on port 8080 of its own pod"] = list(registered(STREAMER))
    yield "# Metrics reference"
    yield INTRODUCTION
    for heading, found in {"All operators": shared, **own}.items():
        yield f"## {heading}"
        yield table(("Metric", "Type", "Labels", "Description"), sorted(found)) or "It has no additional metrics."


if __name__ == "__main__":
    print(json.dumps(list(registered(sys.argv[1]))))
