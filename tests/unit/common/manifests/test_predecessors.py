"""Manifests of other operators and charts lead to the migration page."""

import pytest

from common.cli.main import main

ECK = "apiVersion: elasticsearch.k8s.elastic.co/v1\nkind: Elasticsearch\nmetadata: {name: a}\n"
BITNAMI = """apiVersion: apps/v1
kind: StatefulSet
metadata: {name: a}
spec: {template: {spec: {containers: [{name: etcd, image: "bitnami/etcd:3.5"}]}}}
"""


@pytest.mark.parametrize("text", [ECK, BITNAMI, "image: {repository: bitnamilegacy/elasticsearch}\n"])
def test_plan_names_the_page(tmp_path, capsys, text):
    (tmp_path / "a.yaml").write_text(text)
    main(["plan", "--offline", "-f", str(tmp_path)])
    assert "docs/migrating.md" in capsys.readouterr().err
