"""What promtool cannot show about rule files: how real servers read them."""

import json
import urllib.request

import pytest

from common.workload.version import Version
from deploy.local.builds import THANOS_VERSION
from deploy.local.releases import NEWEST, OLDEST
from prom_operator.config.rule_files.template import template_error
from prom_operator.config.version import parse
from tests.support.prom.rule_groups import assert_text_is_unchanged, groups, reloads, render, serving

pytestmark = pytest.mark.timeout(1500)
PROMETHEUS_IN_THANOS = Version(3, 9, 1)


@pytest.mark.parametrize("release", [OLDEST["prometheus"], NEWEST["prometheus"]])
def test_prometheus_reads_text_as_it_was_written(release, tmp_path):
    assert_text_is_unchanged("prometheus", release, parse(release), tmp_path, 1000)


def test_thanos_reads_text_as_it_was_written(tmp_path):
    assert_text_is_unchanged("thanos", THANOS_VERSION, PROMETHEUS_IN_THANOS, tmp_path, 1000)


def test_thanos_loads_every_group_that_we_accept(tmp_path):
    newest = {"alert": "A", "expr": "up", "labels": {"a": "{{ with now }}{{ else with urlQueryEscape . }}{{ end }}"}}
    cases = [
        {"name": "g", "rules": [newest], "partial_response_strategy": "Warn"},
        {"name": "g", "labels": {"<<": "a"}},
        *groups(1, 2000, PROMETHEUS_IN_THANOS),
    ]
    files = [render(group, PROMETHEUS_IN_THANOS, thanos=True) for group in cases]
    assert files[0] is not None
    with serving("thanos", THANOS_VERSION, tmp_path) as url:
        assert reloads(url, tmp_path, list(filter(None, files))), (tmp_path / "server.log").read_text()[-2000:]


@pytest.mark.parametrize("release", ["3.5.0", NEWEST["prometheus"]])
def test_legacy_validation_scheme(release, tmp_path):
    group = {"name": "g", "rules": [{"record": "a.b", "expr": "up"}]}
    version = parse(release)
    with serving("prometheus", release, tmp_path, {"metric_name_validation_scheme": "legacy"}) as url:
        loaded = reloads(url, tmp_path, [render(group, version)])
    assert loaded == (render(group, version, legacy_names=True) is not None)


def test_every_template_function_of_the_newest_release_is_known(tmp_path):
    release = NEWEST["prometheus"]
    with serving("prometheus", release, tmp_path) as url, urllib.request.urlopen(f"{url}/api/v1/features") as answer:
        functions = json.load(answer)["data"]["templating_functions"]
    assert len(functions) > 25
    assert [name for name in functions if template_error(f"{{{{ {name} }}}}", parse(release))] == []
