"""A field of a rule is named exactly if the version leaves it out."""

import pytest

from tests.support.prom.observations import Cluster, find_applied, resource

RULE = {"alert": "A", "expr": "up", "keep_firing_for": "1m"}
GROUP = {"name": "g", "limit": 1, "query_offset": "1m", "labels": {"a": "b"}, "rules": [RULE]}


@pytest.mark.parametrize(
    ("kind", "version"),
    [
        *(("Prometheus", f"v2.{minor}.0") for minor in (30, 31, 41, 42, 52, 53, 55)),
        ("Prometheus", "v3.0.0"),
        *(("ThanosRuler", f"v0.{minor}.0") for minor in (30, 37, 38)),
    ],
)
def test_field_is_either_written_or_named(kind: str, version: str) -> None:
    spec = {"version": version, "ruleSelector": {}, **({"queryEndpoints": ["a:1"]} if kind == "ThanosRuler" else {})}
    plan = Cluster(resource(kind, "p", spec), resource("PrometheusRule", "r", {"groups": [GROUP]})).plan(kind=kind)
    prefix = "prometheus" if kind == "Prometheus" else "thanos-ruler"
    (file,) = find_applied(plan, "ConfigMap", f"{prefix}-p-rulefiles-0")["data"].values()
    message = "".join(c.message for c in plan.conditions if c.type == "FieldsNotActedOn")
    for name in ("limit", "query_offset", "labels", "keep_firing_for"):
        assert (name in file) != (f".{name} (requires Prometheus " in message), name
