"""Any input yields a result or a ConfigError. tests/integration/prom/test_amtool.py checks the verdicts."""

from contextlib import suppress
from typing import Any

import msgspec
import yaml
from hypothesis import given
from hypothesis import strategies as st

from common.workload.version import Version
from prom_operator.api.alertmanager_config import AlertmanagerConfigSpec
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import SelectedConfig, config_fragment
from prom_operator.config.alertmanager.generate import NULL_RECEIVER_CONFIG, merge_config
from prom_operator.config.errors import ConfigError
from prom_operator.config.strict.connections import split_host_port
from tests.support.prom.alertmanager import validate_config

CONTEXT = AlertmanagerContext(namespace="ns", version=Version(0, 35, 0))
TEXT = st.text('01:2a{}[]"\\ \n\u0663é$(', max_size=8) | st.text(max_size=5)


def trees(*names: str) -> st.SearchStrategy[Any]:
    leaves = st.none() | st.booleans() | st.integers(-1, 1) | TEXT
    return st.recursive(
        leaves,
        lambda inner: st.lists(inner, max_size=2) | st.dictionaries(st.sampled_from(names), inner, max_size=3),
        max_leaves=6,
    )


def convert(**spec: Any) -> None:
    decoded = msgspec.convert(
        {"route": {"receiver": "r"}, "receivers": [{"name": "r"}], **spec}, AlertmanagerConfigSpec
    )
    selected = SelectedConfig("ns", "c", decoded)
    selected.ignored_with(Version(0, 22, 0))
    try:
        fragment = config_fragment(selected, CONTEXT, {}, {})
    except ConfigError:
        return
    merged = merge_config(NULL_RECEIVER_CONFIG, [fragment])
    assert validate_config(merged, CONTEXT, "merged").receivers == {"null", "ns/c/r"}


@given(trees("routes", "matchers", "name", "value", "regex", "labels", "key", "groupBy", "groupWait"))
def test_child_routes(tree: Any) -> None:
    convert(route={"receiver": "r", "routes": [tree if isinstance(tree, dict) else {"routes": tree}]})


@given(TEXT, TEXT, st.booleans())
def test_matchers(name: str, value: str, regex: bool) -> None:
    convert(route={"receiver": "r", "matchers": [{"name": name, "value": value, "regex": regex}]})


@given(st.sampled_from(["weekdays", "months", "years"]), TEXT, TEXT)
def test_time_intervals(name: str, first: str, second: str) -> None:
    for period in ({name: [first]}, {"times": [{"startTime": first, "endTime": second}]}):
        convert(timeIntervals=[{"name": "t", "timeIntervals": [period]}])


@given(
    st.sampled_from(["webhook", "email", "slack", "sns", "opsgenie", "telegram"]),
    trees("url", "max_alerts", "http_config", "oauth2", "sigv4", "threading", "headers", "responders", "parse_mode"),
)
def test_base_config(kind: str, tree: Any) -> None:
    needed = {"url": "http://h", "to": "a", "from": "a", "smarthost": "m:1", "api_url": "http://h", "api_key": "k"}
    integration = {**needed, **tree} if isinstance(tree, dict) else tree
    base = {"global": tree, "route": {"receiver": "r"}, "receivers": [{"name": "r", f"{kind}_configs": [integration]}]}
    for config in (base, {**base, "global": {}}):
        with suppress(ConfigError):
            assert validate_config(yaml.safe_dump(config), CONTEXT, "base").receivers == {"r"}


@given(st.text("a1:[]", max_size=8))
def test_an_address_is_split_without_loss(address: str) -> None:
    if (parts := split_host_port(address)) is not None:
        assert address in ("{}:{}".format(*parts), "[{}]:{}".format(*parts))
