"""An operator's output for a Prometheus, and how it is compared and recorded."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import promql_parser
import yaml

from deploy.local.builds import PROMETHEUS_OPERATOR_VERSION
from tests.parity.cases import Case, cases

RECORDED = Path(__file__).parents[1] / "golden" / "prom" / "parity"
_UID = re.compile(r"-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}(?=\.yaml$)")

_MATCHERS = re.compile(r"\{([^{}]*)\}")


@dataclass(frozen=True)
class Output:
    """The contents of the Secret and the ConfigMaps. There is no configuration if the operator rejected the spec."""

    configuration: str
    rules: Mapping[str, str] = field(default_factory=dict)
    """By file, without the UID of the PrometheusRule."""

    def parsed(self) -> dict[str, Any]:
        """Return the parsed contents."""
        found: dict[str, Any] = {"configuration": yaml.load(self.configuration, yaml.CSafeLoader)}
        if self.rules:
            found["rules"] = {file: _rules(text) for file, text in sorted(self.rules.items())}
        return found


def rule_file(name: str) -> str:
    """The name of a rule file without the UID that differs from run to run."""
    return _UID.sub("", name)


def _rules(text: str) -> Any:
    """Parse rules and normalize their expressions, because prometheus-operator reformats those that it changes."""
    parsed = yaml.load(text, yaml.CSafeLoader)
    for group in (parsed or {}).get("groups") or ():
        for rule in group.get("rules") or ():
            rule["expr"] = _MATCHERS.sub(_sorted, str(promql_parser.parse(str(rule["expr"]))))
    return parsed


def _sorted(matchers: re.Match[str]) -> str:
    return f"{{{','.join(sorted(matchers[1].split(',')))}}}"


def recorded() -> dict[str, dict[str, Any]]:
    """Return the recorded outputs by case, then by Prometheus."""
    found: dict[str, dict[str, Any]] = {}
    for path in sorted(RECORDED.glob("*.yaml")):
        with path.open() as text:
            for title, outputs in yaml.load(text, yaml.CSafeLoader).items():
                found[f"{path.stem}: {title}"] = outputs
    return found


def record(outputs: Mapping[Case, Mapping[str, Output]]) -> None:
    """Write the outputs, one file per subject. Other cases keep their recording."""
    known = recorded() | {str(case): {n: o.parsed() for n, o in by_name.items()} for case, by_name in outputs.items()}
    subjects: dict[str, dict[str, Any]] = {}
    for case in cases():
        if str(case) in known:
            subjects.setdefault(case.subject, {})[case.title] = known[str(case)]
    RECORDED.mkdir(parents=True, exist_ok=True)
    for path in RECORDED.glob("*.yaml"):
        path.unlink()
    for subject, result in subjects.items():
        with (RECORDED / f"{subject}.yaml").open("w") as file:
            file.write(
                f"# Written by `make parity-record`: the output of prometheus-operator {PROMETHEUS_OPERATOR_VERSION}.\n"
            )
            yaml.dump(result, file, yaml.CSafeDumper, sort_keys=False, width=120, default_flow_style=None)


def differences(item: Any, other: Any, path: str = "") -> Iterable[str]:
    """Yield the differences between their parsed output (`item`) and ours (`other`), ignoring key order."""
    if isinstance(item, dict) and isinstance(other, dict):
        for key in [*item, *(k for k in other if k not in item)]:
            where = f"{path}.{key}" if path else str(key)
            if key not in other:
                yield f"{where}: theirs alone: {item[key]!r}"
            elif key not in item:
                yield f"{where}: ours alone: {other[key]!r}"
            else:
                yield from differences(item[key], other[key], where)
    elif isinstance(item, list) and isinstance(other, list) and len(item) == len(other):
        for i, pair in enumerate(zip(item, other, strict=True)):
            yield from differences(*pair, f"{path}[{i}]")
    elif item != other or type(item) is not type(other):
        yield f"{path}: theirs {item!r}, ours {other!r}"
