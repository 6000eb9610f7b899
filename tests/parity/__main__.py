"""Run `python -m tests.parity record` or `compare` against the API server in KUBECONFIG, which has no nodes.

CASES selects cases with a regular expression: `CASES='^remote: .*azure' make parity-record`.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Mapping
from pathlib import Path

from deploy.local.builds import OLDER_PROMETHEUS_OPERATOR, PROMETHEUS_OPERATOR_VERSION
from tests.parity import schemas
from tests.parity.cases import Case, cases
from tests.parity.explained import explained
from tests.parity.live import OLDER_ORACLE, Server, our_operator, prometheus_operator, types
from tests.parity.outputs import Output, differences, record

LOGS = Path(".out") / "parity"


def main(task: str) -> int:
    """Run the task and return the exit code."""
    kubeconfig = os.environ["KUBECONFIG"]
    server = Server(kubeconfig)
    server.install_types()
    desired = [case for case in cases() if re.search(os.environ.get("CASES", ""), str(case))]
    server.create(desired)
    try:
        with prometheus_operator(kubeconfig, LOGS / "prometheus-operator.log"):
            server.until_reported(desired, "Reconciled")
        theirs = server.outputs(desired)
        if task == "record":
            record(theirs)
            schemas.record({OLDER_PROMETHEUS_OPERATOR: types(OLDER_ORACLE), PROMETHEUS_OPERATOR_VERSION: types()})
            print(f"recorded {sum(map(len, theirs.values()))} configurations")
            return 0
        server.forget()
        before = server.pods()
        with our_operator(kubeconfig, LOGS / "ours.log"):
            server.until_reported(desired, "ConfigurationComplete")
        return max(_compare(theirs, server.outputs(desired)), _restarts(before, server.pods()))
    finally:
        server.delete(desired)


def _restarts(before: Mapping[str, object], after: Mapping[str, object]) -> int:
    """Report whether replacing prometheus-operator with ours would have restarted any pods."""
    changed = sorted(name for name, state in before.items() if after.get(name) != state)
    print(f"{len(before)} StatefulSets of prometheus-operator; changed: {', '.join(changed) or 'none'}")
    return 1 if changed else 0


Outputs = Mapping[Case, Mapping[str, Output]]


def _compare(theirs: Outputs, ours: Outputs) -> int:
    different = meant = 0
    for case, outputs in theirs.items():
        for name, output in outputs.items():
            found = list(differences(output.parsed(), ours[case][name].parsed()))
            unexplained = [line for line in found if not explained(line, str(case), name)]
            different += bool(unexplained)
            meant += bool(found) and not unexplained
            for line in unexplained:
                print(f"{case} ({name}): {line}")
    print(f"{sum(map(len, theirs.values()))} configurations: {different} differ, {meant} more differ as explained")
    return 1 if different else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
