"""The real Alertmanager starts after a template has been broken, and agrees about which templates are broken."""

import pytest

from tests.integration.prom.amtool import amtool_errors
from tests.support.prom.alertmanager import BASE_CONFIG
from tests.support.prom.observations import applied
from tests.support.prom.pod_checks import assert_starts
from tests.support.prom.template_sources import BROKEN, SOURCES, VALID, WithTemplate
from tests.support.prom.templates import templates
from tests.support.versions import ALERTMANAGER_VERSION

pytestmark = pytest.mark.timeout(1500)  # without a cache, the programs are built first
VERSION = {"version": f"v{ALERTMANAGER_VERSION}"}
TEXTS = (
    VALID,
    BROKEN,
    "",
    VALID * 2,
    '{{ define "slack.default.title" }}overridden{{ end }}',
    '{{ template "undefined" . }}',
    '{{ define "x.tmpl" }}a{{ end }}',
    'b{{ define "x.tmpl" }}a{{ end }}',
    'b{{ define "" }}a{{ end }}',
    '<a href="{{ if .Status }}">{{ end }}',
    "\ufeff{{- /* größer */ -}}\r\n{{ .Größe\r\n| toUpper }}",
    "{{ with .A }}{{ else with .B }}{{ end }}",
    "{{ range $i, $a := .Alerts }}{{ break }}{{ end }}",
    "{{ $labels }}",
    "{{ humanize 1 }}",
    "$(NOT_A_VARIABLE)",
)


@pytest.mark.compiled
@pytest.mark.parametrize("source", SOURCES)
def test_pod_starts_after_its_template_was_broken(source, tmp_path):
    pattern, spec = SOURCES[source]
    world = WithTemplate(pattern, spec | VERSION, VALID)
    published = applied(world.reconcile())
    world.write(BROKEN)
    assert_starts([*world.user_objects, *published, *applied(world.reconcile())], tmp_path)


def test_exactly_the_templates_that_alertmanager_rejects_are_refused(tmp_path):
    texts = [*TEXTS, *templates(seed=1, count=300)]
    for i, text in enumerate(texts):
        (tmp_path / str(i)).mkdir()
        (tmp_path / f"{i}/x.tmpl").write_bytes(text.encode())
    configs = [f"{BASE_CONFIG}templates: [{i}/*.tmpl]" for i in range(len(texts))]
    errors = amtool_errors(ALERTMANAGER_VERSION, configs, tmp_path)
    pattern = SOURCES["config Secret"][0]
    refused = [text for text in texts if WithTemplate(pattern, VERSION, text).reconcile().refused]
    assert refused == [text for text, error in zip(texts, errors, strict=True) if error]
