"""A ThanosRuler accepts the PromQL of the Prometheus in its Thanos version, and what Thanos adds."""

from typing import Any

import pytest

from prom_operator.server.names import CORRECTED_ANNOTATION
from tests.support.prom.observations import Cluster, find_applied, resource, rules

EXPERIMENTAL = {"enableFeatures": ["promql-experimental-functions"]}


def is_written(expression: str, **spec: Any) -> bool:
    ruler = resource("ThanosRuler", "r", {"ruleSelector": {}, "queryEndpoints": ["query:10902"], **spec})
    plan = Cluster(ruler, rules("a", {"alert": "A", "expr": expression})).plan("r", kind="ThanosRuler")
    return bool(find_applied(plan, "ConfigMap", "thanos-ruler-r-rulefiles-0")["data"])


@pytest.mark.parametrize(
    ("expression", "accepts", "rejects"),
    [
        ("xrate(x[5m])", {"additionalArgs": [{"name": "query.enable-x-functions"}]}, {}),
        ("limitk(1, x)", {"version": "v0.39.2", **EXPERIMENTAL}, {"version": "v0.38.0", **EXPERIMENTAL}),
        ("first_over_time(x[5m])", {"version": "v0.42.5", **EXPERIMENTAL}, {"version": "v0.40.0", **EXPERIMENTAL}),
    ],
)
def test_syntax_depends_on_version_and_flags(expression: str, accepts: dict[str, Any], rejects: dict[str, Any]) -> None:
    assert is_written(expression, **accepts)
    assert not is_written(expression, **rejects)


def test_flag_that_only_prometheus_knows_has_no_effect() -> None:
    assert not is_written("rate(x[2 * 5m])", version="v0.42.5", enableFeatures=["promql-duration-expr"])


def test_one_of_several_features_counts_unless_the_pods_get_them_in_one_flag() -> None:
    spec = {
        "ruleSelector": {},
        "queryEndpoints": ["query:10902"],
        "enableFeatures": ["a", *EXPERIMENTAL["enableFeatures"]],
    }
    cluster = Cluster(resource("ThanosRuler", "r", spec), rules("a", {"alert": "A", "expr": "limitk(1, x)"}))
    plan = cluster.plan("r", kind="ThanosRuler")
    assert find_applied(plan, "ConfigMap", "thanos-ruler-r-rulefiles-0")["data"]
    released = find_applied(plan, "StatefulSet", "thanos-ruler-r")
    del released["metadata"]["annotations"][CORRECTED_ANNOTATION]
    cluster.put(released)
    assert not find_applied(cluster.plan("r", kind="ThanosRuler"), "ConfigMap", "thanos-ruler-r-rulefiles-0")["data"]
