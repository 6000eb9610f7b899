"""What is published if alertmanager.yaml is invalid. tests/integration/prom compares the verdicts with amtool."""

import pytest

from prom_operator.alertmanager import files
from prom_operator.config.alertmanager.generate import BaseConfig
from tests.support.prom.alertmanager import BASE_CONFIG, cluster, config_text, planned

TYPO = BASE_CONFIG + "  webhook_configs: [{url: 'http://hooks/hunter2', send_resolve: true}]\n"


def test_typo_is_rejected_and_the_last_valid_configuration_stays():
    running = cluster()
    running.settle("a", "Alertmanager")
    running.secret("alertmanager-a", alertmanager_yaml=TYPO)
    plan = running.plan("a", kind="Alertmanager")
    assert plan.rejects_spec and not plan.steps
    assert "receivers[0].webhook_configs[0].send_resolve" in plan.reasons[0].message
    assert "Did you mean send_resolved?" in plan.reasons[0].message and "hunter2" not in plan.reasons[0].message


def test_typo_that_is_already_published_is_reported_without_stopping_other_changes(monkeypatch):
    running = cluster(own=TYPO)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(files, "read_config", lambda *_: BaseConfig({}))
        running.settle("a", "Alertmanager")
    plan = running.plan("a", kind="Alertmanager")
    (complete,) = (c for c in plan.conditions if c.type == "ConfigurationComplete")
    assert (plan.rejects_spec, complete.status) == (False, "False") and "send_resolve" in complete.message


@pytest.mark.parametrize("newer", [{"version": "v0.99.0"}, {"image": "example.com/alertmanager:v0.99.0"}])
def test_field_of_a_newer_release_is_published_and_reported_as_not_checked(newer):
    plan = planned(own=TYPO, **newer)
    assert "send_resolve" in config_text(plan)
    assert [c.reason for c in plan.conditions if c.type == "ConfigurationChecked"] == ["FieldsNotChecked"]
