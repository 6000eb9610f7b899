"""The schemas that `triad schemas` writes, judged by a JSON Schema validator."""

import json
from pathlib import Path

import pytest
from jsonschema import Draft7Validator

from common.cli.main import main
from common.manifests.read import read_manifests

ROOT = Path(__file__).parents[4]


@pytest.fixture(scope="module")
def schemas(tmp_path_factory):
    folder = tmp_path_factory.mktemp("schemas")
    assert main(["schemas", str(folder)]) == 0
    return {str(path.relative_to(folder)): json.loads(path.read_text()) for path in folder.glob("*/*.json")}


def test_schemas_are_valid_and_describe_each_field_of_a_spec(schemas):
    assert len(schemas) > 20
    for schema in schemas.values():
        Draft7Validator.check_schema(schema)
        fields = schema["properties"]["spec"]["properties"]
        assert [name for name, field in fields.items() if not field.get("description")] == []


def test_examples_are_valid(schemas):
    checked = 0
    for document in read_manifests([str(ROOT / "deploy/*/examples")]):
        group, _, version = document.api_version.partition("/")
        if schema := schemas.get(f"{group}/{document.kind.lower()}_{version}.json"):
            Draft7Validator(schema).validate(document.object)
            checked += 1
    assert checked > 10


@pytest.mark.parametrize(
    ("spec", "valid"),
    [
        ({"storage": {"size": 10737418240}, "tls": None, "podTemplate": {"spec": {"future": 1}}}, True),
        ({"storge": {}}, False),
        ({"storage": {"size": "10GB"}}, False),
        ({"tls": {"mode": False}}, False),
        ({"version": 3.6}, False),
    ],
)
def test_mistakes_are_found(schemas, spec, valid):
    identity = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "metadata": {"name": "db"}}
    validator = Draft7Validator(schemas["data.triad.dev/etcdcluster_v1.json"])
    assert validator.is_valid(identity | {"spec": {"version": "3.6.16", **spec}}) == valid
