"""For any value in any field, `plan` prints a plan or a one-line error.

Fields of the golden manifests are set to unexpected values. ANY_FIELD=<number> sets how many cases are sampled.
"""

from __future__ import annotations

import copy
import json
import os
import random
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from common.control.commands.cli import main
from common.control.operator import Operator
from common.workload.yaml_loader import Loader
from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from prom_operator.operator import OPERATOR as PROMETHEUS

GOLDEN = Path(__file__).parents[1] / "golden"
SAMPLE_SIZE = int(os.environ.get("ANY_FIELD", "60"))
VALUES: tuple[Any, ...] = (
    None, "", 0, -1, 10**18, True, [], {}, [None], {"a": None}, "x" * 300, "{{ 7*7 }}", "a\nb: c", '"; rm -rf /',
    "\x00", "$(X)", "../..", "0", "-5Gi", "1.5",
)  # fmt: skip
Place = tuple[str | int, ...]
Case = tuple[Path, int, Place, Any]


def places(node: Any, at: Place = ()) -> Iterator[Place]:
    """Yield the path of every field, parents first."""
    steps = node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ()
    for step, value in steps:
        yield (*at, step)
        yield from places(value, (*at, step))


def cases(folder: str) -> list[Case]:
    """Return every combination of file, document, field and value."""
    found: list[Case] = []
    for path in sorted((GOLDEN / folder).glob("*/v*/*.yaml")) + sorted((GOLDEN / folder).glob("v*/*.yaml")):
        for number, document in enumerate(yaml.load_all(path.read_text(), Loader)):
            fields = [place for place in places(document) if place[0] not in ("apiVersion", "kind")]
            found += [(path, number, place, value) for place in fields for value in VALUES]
    return found


def with_value(case: Case) -> str:
    """Return the text of the file with the field set to the value."""
    path, number, place, value = case
    documents = list(yaml.load_all(path.read_text(), Loader))
    node = documents[number]
    for step in place[:-1]:
        node = node[step]
    node[place[-1]] = copy.deepcopy(value)
    return "---\n".join(json.dumps(document) + "\n" for document in documents)


@pytest.mark.parametrize(
    ("folder", "operator"), [("etcd", ETCD), ("es", ELASTICSEARCH), ("prom", PROMETHEUS)], ids=["etcd", "es", "prom"]
)
def test_plan_prints_a_plan_or_a_one_line_error(
    folder: str, operator: Operator, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "hostile.yaml"
    for case in random.Random(SAMPLE_SIZE).sample(cases(folder), SAMPLE_SIZE):
        file.write_text(with_value(case))
        code = main(operator, ["plan", "-f", str(file), "-o", "json"])
        output = capsys.readouterr()
        lines = [line for line in output.err.splitlines() if ": Warning: " not in line]
        assert (code, len(lines)) in ((0, 0), (1, 1)), (case, output.err)
        if code == 0:
            assert json.loads(output.out).keys() == {"steps", "status", "reasons"}, case
