"""Variables and ciphertext are not errors, and hide none."""

import copy
import json
from functools import reduce
from operator import getitem
from pathlib import Path

import pytest
import yaml

from common.cli.preview.coverage import Ledger
from common.cli.preview.result import Preview, ResultRejected
from common.cli.preview.unknown.resolve import Resolver
from common.cli.session import Session
from common.kube.errors import Invalid
from common.manifests.read import read_manifests
from common.workload.mounts import walk
from tests.support.cli.gitops import (
    ENCRYPTED,
    MONITORING,
    SOPS,
    document,
    elasticsearch,
    etcd,
    prometheus,
    sops_secret,
    text,
)

EXAMPLES = [
    pytest.param(found, id=f"{file.parts[-3]}-{file.stem}-{found['kind']}")
    for file in sorted((Path(__file__).parents[6] / "deploy").glob("*/examples/*.yaml"))
    for found in yaml.safe_load_all(file.read_text())
    if found and "spec" in found
]


@pytest.mark.parametrize("example", EXAMPLES)
def test_any_field_can_be_unknown(plan, example):
    refused = []
    alone = plan(text(example), "--offline")[0]  # one example needs the other documents of its file
    for number, (path, value) in enumerate(walk(example)):
        if len(path) > 1 and not isinstance(value, dict | list):
            edited = copy.deepcopy(example)
            reduce(getitem, path[:-1], edited)[path[-1]] = ENCRYPTED if number % 3 == 0 else "${VALUE}"
            code, out, err = plan(text(edited), "--offline")
            if code > alone or "rejected" in out or "The rest of it" in out:
                refused.append((path, out, err))
    assert not refused


def test_default_is_used_for_numbers_names_and_namespaces(plan):
    cluster = etcd("${APP:=shop}-db", size="${SIZE:=5}")
    cluster["metadata"]["namespace"] = "${TEAM:-sales}"
    data = json.loads(plan(text(cluster), "--offline", "-o", "json")[1])
    (entry,) = data["resources"]
    assert (entry["namespace"], entry["name"], len(entry["added"])) == ("sales", "shop-db", 5)
    assert {found["field"] for found in data["notChecked"]} == {"metadata.name", "metadata.namespace", "spec.size"}


def rules(*expressions):
    group = {"name": "g", "rules": [{"alert": "A", "expr": expression} for expression in expressions]}
    return document(MONITORING, "PrometheusRule", "r", spec={"groups": [group]})


@pytest.mark.parametrize(
    ("resource", "error"),
    [
        (etcd(size="${SIZE}", storge={}), "spec.storge: Unknown field"),
        (etcd(version=ENCRYPTED, size="${SIZE}", storage={"size": "10"}) | SOPS, "spec.storage.size"),
        (prometheus(externalUrl="https://${HOST}", version="v1.8.0"), "spec.version"),
        (rules("rate(a[${RANGE}]) > ${LIMIT}", "sum("), "rules[1]"),
    ],
)
def test_other_errors_are_still_found(plan, resource, error):
    code, out, err = plan(text(resource), "--offline")
    assert code == 1
    assert error in out + err


def test_what_the_application_expands_is_no_variable(plan):
    relabeling = {"sourceLabels": ["a"], "regex": "(?P<host>.*):(.*)", "targetLabel": "b", "replacement": "${host}${2}"}
    server = prometheus(
        externalLabels={"pod": "${POD}"},
        remoteWrite=[{"url": "http://a", "writeRelabelConfigs": [relabeling]}],
        initContainers=[{"name": "a", "image": "busybox", "command": ["sh", "-c", "echo ${HOME:-/}"]}],
    )
    scripts = [
        document("v1", "ConfigMap", "a", data={"a": "${A}"}),
        document("v1", "Secret", "a", stringData={"a.sh": "${A}"}),
    ]
    given = text(server, elasticsearch(config={"node.attr.rack": "${RACK}"}), *scripts)
    assert plan(given, "--offline", "--fail-on", "unchecked")[0] == 0


def test_variable_is_an_error_where_substitution_is_disabled(plan):
    cluster = etcd(size="${SIZE}")
    cluster["metadata"]["annotations"] = {"kustomize.toolkit.fluxcd.io/substitute": "disabled"}
    assert plan(text(cluster), "--offline")[0] == 1


def test_configuration_in_a_secret_is_checked_around_its_variables(plan):
    server = document(MONITORING, "Alertmanager", "a", spec={"configSecret": "c"})
    config = (
        "route: {receiver: a}\nreceivers:\n- name: a\n  webhook_configs:\n  - url: ${URL}\n    max_alerts: ${MAX}\n"
    )
    for more, code in (("", 0), ("    send_resolve: true\n", 1)):
        secret = document("v1", "Secret", "c", stringData={"alertmanager.yaml": config + more})
        assert plan(text(server, secret), "--offline")[0] == code
    assert plan(text(server, sops_secret("c", "alertmanager.yaml")), "--offline")[0] == 0


@pytest.mark.parametrize(("field", "action"), [("memory", "create"), ("cpu", "rejected")])
def test_rejection_of_a_generated_object_is_matched_to_a_stand_in_in_any_wording(tmp_path, field, action):
    file = tmp_path / "db.yaml"
    file.write_text(text(etcd("db", resources={"limits": {"memory": "${MEMORY}"}})))
    resolver = Resolver(Session(), Ledger(), offline=True, assume_unchanged=False)
    (resolved,) = resolver.resolve(read_manifests([str(file)]))
    error = Invalid(422, "Invalid", f"spec.template.spec.containers[0].resources.limits.{field}: Invalid value")
    preview = Preview(resolved.api_version, resolved.kind, "default", "db", "create", document=resolved)
    rejected = preview.rejected(ResultRejected("InvalidSpec", f"Reworded: {error.message}", error))
    assert resolver.without_false_findings(rejected).action == action
