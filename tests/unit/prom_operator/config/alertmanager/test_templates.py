"""Templates in webhook URLs, route labels and template files."""

from typing import Any

import pytest

from tests.support.prom.alertmanager import cluster, configured, refusal, skipped_message
from tests.support.prom.observations import alertmanager_config

IN_HOST = "https://hook-{{ .CommonLabels.team }}.example/"


def hook(url: str) -> dict[str, Any]:
    return alertmanager_config(spec={"receivers": [{"name": "us", "webhookConfigs": [{"url": url}]}]})


def file_refusal(text: str, version: str, kind: str = "configMap") -> str:
    base = {"name": "base", "templates": [{kind: {"name": "t", "key": "a.tmpl"}}]}
    world = cluster(alertmanager_config("base"), alertmanagerConfiguration=base, version=version)
    (world.secret if kind == "secret" else world.config_map)("t", a_tmpl=text)
    plan = world.plan("a", kind="Alertmanager")
    return plan.reasons[0].message if plan.refused else ""


@pytest.mark.parametrize("url", [IN_HOST, "https://{{ .CommonLabels.team }}.hook.example/", "{{ .ExternalURL }}"])
def test_webhook_url_can_be_a_template_from_0_31(url: str) -> None:
    assert configured(hook(url), version="v0.31.0")["receivers"][1]["webhook_configs"] == [{"url": url}]
    assert "url: a template requires Alertmanager 0.31, not 0.25.0" in skipped_message(hook(url), version="v0.25.0")


@pytest.mark.parametrize("url", ["https://h/hunter2{{ .Status", "https://h/{{ .Status | toUpper }}", "{{ hunter2 }}"])
def test_invalid_url_template_is_skipped_without_quoting_it(url: str) -> None:
    message = skipped_message(hook(url), version="v0.34.0")
    assert message.startswith("InvalidTemplate: ")
    assert "hunter2" not in message


def test_base_config_gets_the_same_check() -> None:
    own = f"route: {{receiver: x}}\nreceivers: [{{name: x, webhook_configs: [{{url: '{IN_HOST}'}}]}}]"
    assert refusal(own=own, version="v0.31.0") == ""
    assert refusal(own=own, version="v0.30.0").startswith("InvalidURL: ")


def test_only_a_webhook_url_can_be_a_template() -> None:
    own = f"route: {{receiver: x}}\nreceivers: [{{name: x, slack_configs: [{{api_url: '{IN_HOST}'}}]}}]"
    assert refusal(own=own, version="v0.35.0").startswith("InvalidURL: ")


def test_template_file_may_use_the_functions_of_its_version() -> None:
    assert file_refusal("{{ dict }}", "v0.32.0") == ""
    assert file_refusal("{{ dict }}", "v0.31.0").endswith("function dict requires Alertmanager 0.32")
    assert "templates[0]: a.tmpl is not a valid template" in file_refusal("{{ future }}", "v0.35.1")
    assert file_refusal("{{ future }}", "v0.36.0") == ""
    assert file_refusal("{{ end }}", "v0.36.0") != ""


def test_template_file_from_a_secret_is_not_quoted() -> None:
    assert file_refusal("{{ hunter2 }}", "v0.35.0", "secret").endswith("check it with amtool")
