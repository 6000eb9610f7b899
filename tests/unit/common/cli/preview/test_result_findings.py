"""Whatever an operator would report about a spec, `triad plan --offline` reports."""

import asyncio
import json

import pytest
import yaml

from common.cli.applications import applications
from common.control.commands.offline import load_world
from common.control.commands.plan_command import plan_for
from common.control.reporting.status import build_status
from tests.support.cli.mutated_manifests import disagreement, mutations, surroundings, write

OURS = "data.triad.dev/v1"
MONITORING = "monitoring.coreos.com/v1"
STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}


def manifest(api_version, kind, name="db", **spec):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def scheduled(application, **fields):
    """Return the manifests of a cluster with a schedule, and the path of that schedule."""
    schedule = {"schedule": "@daily", "destination": {"bucket": "backups", "secretName": "s3"}, **fields}
    if application == "prometheus":
        server = manifest(MONITORING, "Prometheus", enableAdminAPI=True, storage=STORAGE)
        return [manifest(OURS, "PrometheusSnapshot", prometheusName="db", **schedule), server], "spec"
    kind, spec = {
        "etcd": ("EtcdCluster", {"version": "3.6.16"}),
        "es": ("ElasticsearchCluster", {"version": "7.17.29", "nodeSets": [{"name": "all", "count": 3}]}),
    }[application]
    return [manifest(OURS, kind, **spec, snapshots=[{"name": "nightly", **schedule}])], "spec.snapshots[0]"


def secret(*keys):
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s3"}, "stringData": dict.fromkeys(keys, "x")}


def findings(plan, *manifests):
    code, out, _ = plan(yaml.safe_dump_all(manifests), "--offline", "-o", "json")
    return code, [finding for entry in json.loads(out)["resources"] for finding in entry["findings"]]


@pytest.mark.parametrize("application", ["etcd", "es", "prometheus"])
@pytest.mark.parametrize(
    ("fields", "keys", "field", "text"),
    [
        ({"schedule": "30 25 * * *"}, (), "schedule", "hour: '25' is not between 0 and 23"),
        ({"schedule": "30 25 * * *", "suspend": True}, (), "schedule", "hour"),
        ({"timeZone": "europe/berlin"}, (), "timeZone", "Did you mean Europe/Berlin?"),
        ({}, ("accessKey", "secretKey"), "destination.secretName", "has the keys accessKey"),
        ({}, ("accessKey", "ca.crt"), "destination.secretName", "but needs access-key and secret-key"),
    ],
)
def test_schedule_that_never_takes_a_snapshot_is_an_error(plan, application, fields, keys, field, text):
    manifests, path = scheduled(application, **fields)
    code, found = findings(plan, *manifests, *([secret(*keys)] if keys else []))
    (error,) = (finding for finding in found if finding["error"])
    assert (code, error["field"], error["file"]) == (1, f"{path}.{field}", "db.yaml")
    assert text in error["message"]


@pytest.mark.parametrize("application", ["etcd", "es", "prometheus"])
@pytest.mark.parametrize("keys", [("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"), ("credentials",), ("ca.crt",)])
def test_sunday_as_7_and_each_kind_of_secret_pass_without_a_warning(plan, application, keys):
    assert findings(plan, *scheduled(application, schedule="0 3 * * 7")[0], secret(*keys)) == (0, [])


def test_invalid_drill_is_an_error_and_a_day_that_never_comes_is_a_warning(plan):
    code, found = findings(plan, *scheduled("etcd", schedule="0 0 30 2 *", drill="daily")[0])
    assert (code, [(f["field"], f["error"]) for f in found]) == (
        1,
        [("spec.snapshots[0].schedule", False), ("spec.snapshots[0].drill", True)],
    )


def test_every_advisory_condition_is_a_warning(plan):
    etcd = manifest(OURS, "EtcdCluster", version="3.6.16", size=2, etcd={"quotaBackend": "6Gi"})
    search = manifest(OURS, "ElasticsearchCluster", "s", version="8.19.0", nodeSets=[{"name": "a", "count": 1}])
    code, found = findings(plan, etcd, search, manifest(MONITORING, "Prometheus", "p", future=1))
    assert (code, [f["reason"] for f in found]) == (
        0,
        ["QuotaExceedsVolume", "EvenSize", "TooFewMasters", "NotActedOn"],
    )


def test_configuration_in_a_secret_outside_the_files_is_reported_as_not_checked(plan):
    code, (found,) = findings(
        plan, manifest(MONITORING, "Prometheus", additionalScrapeConfigs={"name": "a", "key": "b"})
    )
    assert (code, found["reason"], found["field"]) == (0, "FieldsNotChecked", "spec.additionalScrapeConfigs")


def rule(expression):
    return manifest(MONITORING, "PrometheusRule", groups=[{"name": "g", "rules": [{"alert": "A", "expr": expression}]}])


def monitor(**endpoint):
    return manifest(MONITORING, "ServiceMonitor", selector={}, endpoints=[{"port": "web", **endpoint}], scrapeClass="a")


@pytest.mark.parametrize(
    ("resource", "field"),
    [
        (rule("sum(rate(errors[5m]) > 1"), "spec.groups[0].rules[0].expr"),
        (rule("rat(errors[5m])"), "spec.groups[0].rules[0].expr"),
        (monitor(relabelings=[{"regex": "(", "action": "drop"}]), "spec.endpoints[0].relabelings[0]"),
        (manifest(f"{MONITORING}alpha1", "AlertmanagerConfig", route={"receiver": "x"}), "spec.route.receiver"),
    ],
)
def test_resource_that_no_server_selects_is_checked(plan, resource, field):
    code, found = findings(plan, resource)
    assert (code, [finding["field"] for finding in found]) == (1, [field])


@pytest.mark.parametrize(
    "resource", [rule("holt_winters(a[5m], 0.5, 0.5)"), rule("limitk(1, up)"), monitor(scrapeTimeout="5m")]
)
def test_what_some_server_would_take_passes_unselected(plan, resource):
    assert findings(plan, resource) == (0, [])


def test_the_selecting_server_decides(plan):
    server = manifest(MONITORING, "Prometheus", "p", ruleSelector={})
    code, (found,) = findings(plan, server, rule("holt_winters(a[5m], 0.5, 0.5)"))
    assert (code, found["field"]) == (1, "spec.groups[0].rules[0].expr")


def test_plan_agrees_with_the_status_on_mutated_examples(plan, tmp_path):
    """tests/integration/verdicts does the same with more mutations, an API server and running operators."""
    cases = {case[0]["metadata"]["name"]: case for case in mutations(400, seed=1)}
    folder = tmp_path / "cases"
    folder.mkdir()
    for name, case in cases.items():
        write(folder / f"{name}.yaml", *case)

    def run():
        return json.loads(plan(yaml.safe_dump_all(surroundings()), "-f", "cases", "--offline", "-o", "json")[1])

    for file in {finding["file"] for finding in run()["findings"] if finding["error"]}:
        del cases[(tmp_path / file).stem]
        (tmp_path / file).unlink()
    data = run()
    entries = {(entry["kind"], entry["name"]): entry for entry in data["resources"]}
    without_server = {entry["name"] for entry in data["notChecked"] if entry["field"] == "spec.prometheusName"}
    compared = 0
    for operator in (application.operator() for application in applications()):
        world, keys = load_world(operator, ["db.yaml", "cases"])
        for key in (key for key in keys if key.name in cases):
            mutated, judge = cases[key.name]
            status = build_status(operator, world.resource(key), asyncio.run(plan_for(operator, key, world)), 0)
            entry = entries[mutated["kind"], key.name]
            compared = compared + 1
            expected = "PrometheusMissing" if key.name in without_server else None  # the plan says "not checked"
            conditions = [condition for condition in status["conditions"] if condition["reason"] != expected]
            assert disagreement(entry, conditions, selected=judge is not mutated) == ""
    assert compared == len(cases) > 100


@pytest.mark.parametrize(
    ("tls", "field"),
    [({"mode": "CertManager"}, "spec.tls.issuerRef"), ({"validity": "5m"}, "spec.tls.validity")],
)
def test_a_rule_gives_the_field_of_its_rejection(plan, tls, field):
    cluster = manifest(OURS, "EtcdCluster", version="3.6.16", tls=tls)
    code, out, _ = plan(yaml.safe_dump(cluster), "--offline", "-o", "json")
    assert (code, json.loads(out)["resources"][0]["rejection"]["field"]) == (1, field)
