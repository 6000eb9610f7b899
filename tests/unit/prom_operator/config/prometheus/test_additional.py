"""What is published if configuration that users wrote by hand is invalid."""

import pytest

from prom_operator.config.prometheus import additional
from tests.support.prom.observations import EVERYTHING, Cluster, parsed_config, prometheus, service_monitor

PRINTERS = "- job_name: printers\n  static_configs: [{targets: ['printer:9100']}]\n"
TYPO = PRINTERS.replace("static_configs", "static_config")
ROUTERS = "- job_name: routers\n  static_configs: [{targets: ['router:9100']}]\n"


def server(text, field="additionalScrapeConfigs", **spec):
    cluster = Cluster(prometheus(**{field: {"name": "extra", "key": "k"}}, **EVERYTHING, **spec))
    cluster.secret("extra", k=text)
    return cluster


def edit(cluster, text):
    cluster.secret("extra", k=text)
    cluster.put(service_monitor())  # a change that must still arrive


def condition(plan, type_="ConfigurationComplete"):
    return next(c for c in plan.conditions if c.type == type_)


def jobs(plan):
    return {job["job_name"]: job for job in parsed_config(plan)["scrape_configs"]}


def test_new_job_with_a_typo_is_skipped():
    plan = server(TYPO + ROUTERS).plan()
    assert (list(jobs(plan)), condition(plan).status) == (["routers"], "False")
    for text in ("spec.additionalScrapeConfigs", "'printers'", "static_config", "Did you mean static_configs?"):
        assert text in condition(plan).message


@pytest.mark.parametrize("shards", [1, 2])
def test_edited_job_keeps_its_last_valid_version(shards):
    cluster = server(PRINTERS, shards=shards)
    before = jobs(cluster.settle())["printers"]
    edit(cluster, TYPO + ROUTERS)
    plan = cluster.settle()
    assert (jobs(plan)["printers"], len(jobs(plan))) == (before, 3)
    assert condition(plan).message.endswith("Its previous version stays in effect")
    assert jobs(cluster.plan()) == jobs(plan)


def test_field_of_a_newer_release_is_published_and_reported_as_not_checked():
    plan = server(PRINTERS + "  future_field: true\n", version="v3.99.0").plan()
    assert (jobs(plan)["printers"]["future_field"], condition(plan).status) == (True, "True")
    assert "future_field" in condition(plan, "ConfigurationChecked").message


@pytest.mark.parametrize(
    ("field", "valid", "typo"),
    [
        ("additionalAlertManagerConfigs", "- {scheme: http}\n", "- {schema: http}\n"),
        ("additionalAlertRelabelConfigs", "- {action: labeldrop, regex: a}\n", "- {action: labeldrop, regexp: a}\n"),
    ],
)
def test_invalid_alerting_entry_is_rejected_unless_it_is_already_published(monkeypatch, field, valid, typo):
    cluster = server(valid, field)
    cluster.settle()
    edit(cluster, typo)
    plan = cluster.plan()
    assert plan.rejects_spec and not plan.steps and plan.reasons[0].field == f"spec.{field}"
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(additional.Review, "error", lambda *_: None)
        cluster.settle()
    plan = cluster.plan()
    assert not plan.rejects_spec and condition(plan).status == "False"
