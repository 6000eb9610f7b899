"""The allowlist, on shapes that a real API server is slow to provide. tests/integration/cli has the canaries."""

import base64
import json
import re

import pytest

from common.cli.applications import applications
from common.cli.doctor.survey import all_fields
from common.cli.support_bundle.redaction import Redactor
from common.control.operator import standard_status
from common.control.reporting.class_status import record_patch
from common.resources.class_record import ClassRecord, encode_record
from common.resources.decode import decode
from common.resources.schema import structural_schema

KINDS = [kind for a in applications() for kind in (*a.operator().kinds, *a.operator().dependents)]
NOT_CREDENTIALS = re.compile(
    r"(?i).*(file|name|url|type|secrets|id|identity|method)|key"
    r"|(aws|clientTLS|config|http|operator|peer|server|transport)Secret"
)


def redacted(spec, schema=None, redactor=None):
    found = {"apiVersion": "v1", "kind": "Any", "metadata": {"name": "search", "namespace": "shop"}, "spec": spec}
    return (redactor or Redactor()).object(found, schema or {})["spec"]


def test_every_declared_string_that_may_be_a_credential_is_withheld():
    """A new field with such a name fails here until the allowlist or this test knows it."""
    maps = [v for kind in KINDS for name, v in all_fields(structural_schema(kind.spec)) if name == "properties"]
    strings = {name for found in maps for name, schema in found.items() if schema.get("type") == "string"}
    suspicious = {n for n in strings if re.search("(?i)pass|secret|token|key|cred|auth", n)}
    schema = {"properties": {name: {"type": "string"} for name in suspicious}}
    result = redacted(dict.fromkeys(suspicious, "hunter2"), schema)
    assert {"password", "secret-key", "bearerToken"} <= suspicious
    assert [n for n, value in result.items() if value != "[redacted]" and not NOT_CREDENTIALS.fullmatch(n)] == []


@pytest.mark.parametrize("kind", [kind for kind in KINDS if kind.legacy], ids=lambda kind: kind.key)
@pytest.mark.parametrize("shape", ["hunter2", ["hunter2"], {"other": "hunter2"}, [[{"x": 12345678}]]], ids=str)
def test_a_legacy_spec_may_have_any_shape(kind, shape):
    schema = structural_schema(kind.spec)
    structured = {name: shape for name, field in schema["properties"].items() if "properties" in field}
    for spec in (shape, structured, {"unknown": shape, "annotations": shape, "args": shape}):
        assert not re.search("hunter2|12345678", json.dumps(redacted(spec, schema)))


def test_the_value_of_an_unknown_environment_variable_is_withheld():
    assert redacted({"env": [{"name": "DSN", "value": "hunter2"}]}) == {"env": [{"name": "DSN", "value": "[redacted]"}]}


def test_deep_nesting_is_cut_off():
    spec = {"name": "x"}
    for _ in range(5000):
        spec = {"a": [spec]}
    assert "[redacted]" in json.dumps(redacted(spec))


def test_names_and_generated_user_names_stay_readable():
    redactor = Redactor()
    data = {"username": "elastic", "password": "hunter2222", "index": "search"}
    metadata = {"namespace": "shop", "labels": {"app.kubernetes.io/managed-by": "es-operator"}}
    redactor.learn_secret({"metadata": metadata, "data": {k: base64.b64encode(v.encode()) for k, v in data.items()}})
    redacted({"serviceName": "search-es-http", "env": [{"name": "PEER", "value": "search-es-http"}]}, None, redactor)
    text = "docker.elastic.co search search-es-http"
    assert redactor.scrubber().text(f"{text} hunter2222") == f"{text} [redacted]"


@pytest.mark.parametrize("kind", [kind for kind in KINDS if kind.classes], ids=lambda kind: kind.key)
def test_the_record_of_a_class_is_redacted_like_a_spec(kind):
    record = ClassRecord(name="standard", revision="a", defaults={"version": "3.6.16", "password": "hunter2"})
    found = {"apiVersion": "v1", "kind": kind.resource.kind, "metadata": {"name": "db"}}
    found["status"] = record_patch(decode(kind, found), record, standard_status)
    result = Redactor().object(found, structural_schema(kind.spec))
    assert result["class"] == {"name": "standard", "defaults": {"version": "3.6.16", "password": "[redacted]"}}
    assert encode_record(record) not in json.dumps(result)
