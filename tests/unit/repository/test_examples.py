"""The examples in the manual are accepted by the operators."""

from pathlib import Path

import pytest

from tests.reference.examples import problems
from tests.reference.operators import ROOT

PAGES = sorted([ROOT / "README.md", *ROOT.glob("docs/**/*.md")])


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_examples_are_valid(page: Path) -> None:
    assert problems(page.read_text(encoding="utf-8")) == []


def manifest(spec: str, kind: str = "EtcdCluster", api_version: str = "data.triad.dev/v1") -> str:
    return f"apiVersion: {api_version}\nkind: {kind}\nmetadata: {{name: db}}\nspec: {spec}\n"


def block(text: str, language: str = "yaml") -> str:
    return f"```{language}\n{text}\n```\n"


def here_document(version: str) -> str:
    return block(f"VERSION={version}\nkubectl apply -f - <<END\n{manifest('{version: $VERSION}')}END", "sh")


def monitor(endpoint: str) -> str:
    return block(manifest(f"{{selector: {{}}, endpoints: [{endpoint}]}}", "ServiceMonitor", "monitoring.coreos.com/v1"))


def patch(arguments: str) -> str:
    return block(f"kubectl -n team patch {arguments}", "sh")


NEEDS_SECRET = block(
    manifest("{version: 3.6.16, tls: {mode: Own}, auth: {rootPasswordSecret: {name: root, key: password}}}")
)
SECRET = block("apiVersion: v1\nkind: Secret\nmetadata: {name: root}\nstringData: {password: example}")


@pytest.mark.parametrize(
    "page",
    [
        block(manifest("{version: 3.6.16}")),
        SECRET + NEEDS_SECRET,
        NEEDS_SECRET,
        here_document("3.6.16"),
        monitor("{port: web}"),
        block("# values.yaml\netcd: {replicas: 2}"),
        block("# kustomization.yaml\napiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization"),
        patch("""etcd/db --type merge \\\n  -p '{"spec": {\n"size": 5, "image": null}}'"""),
        patch("""es db --type=json -p '[{"op": "replace", "path": "/spec/nodeSets/0/count", "value": 5}]'"""),
        patch("""pv volume -p '{"spec": {"claimRef": null}}'"""),
    ],
)
def test_valid_example_passes(page: str) -> None:
    assert problems(page) == []


@pytest.mark.parametrize(
    ("page", "expected"),
    [
        (block("spec: {size: 3}"), "a fragment"),
        (block("spec: ["), "not YAML"),
        (block("# kustomization.yaml\nresources: []"), "a fragment"),
        (block(manifest("{version: 3.6.16, storage: {sise: 1Gi}}")), "unknown field .spec.storage.sise"),
        (block(manifest("{replica: 2}", "Prometheus", "monitoring.coreos.com/v1")), "unknown field .spec.replica"),
        (block(manifest("{}", api_version="data.triad.dev/v2")), "no operator serves"),
        (block(manifest("{version: 2.3.0}")), "plan exits with 1: etcd-operator: UnsupportedVersion"),
        (SECRET.replace("password", "word") + NEEDS_SECRET, "Secret root has no key password"),
        (here_document("2.3.0"), "UnsupportedVersion"),
        (monitor("{port: web, interval: 5s, scrapeTimeout: 10s}"), "InvalidTimeout"),
        (block("# values.yaml\netcd: {replica: 2}"), "'replica' was unexpected"),
        (patch("""etcdclusters.data.triad.dev db --type=merge -p '{"spec":{"sise":5}}'"""), "unknown field .spec.sise"),
        (patch("""etcdclusters.data.triad.dev db --type=merge -p '{"spec":{"size":"5"}}'"""), "not of type 'integer'"),
        (patch("""es db --type=json -p '[{"op":"remove","path":"/spec/nodeSets/0/cuont"}]'"""), "unknown field"),
        (patch("""etcd db -p '{"spec":{"size":5}}'"""), "needs --type=merge"),
    ],
)
def test_invalid_example_is_reported(page: str, expected: str) -> None:
    (problem,) = problems(page)
    assert expected in problem
