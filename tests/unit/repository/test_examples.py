"""`triad plan` accepts every manifest in the manual, and the patches and Helm values match their schemas."""

import textwrap
from pathlib import Path

import pytest

from tests.reference.examples.manifests import UNCHECKED, planned_kinds, problems
from tests.reference.operators import ROOT

PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("deploy/**/*.md")])


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_examples_are_valid(page: Path) -> None:
    assert problems(page.read_text(encoding="utf-8")) == []


def test_the_manifests_of_every_application_are_found() -> None:
    kinds = {kind for page in PAGES for kind in planned_kinds(page.read_text(encoding="utf-8"))}
    assert kinds >= {"EtcdCluster", "ElasticsearchCluster", "Prometheus", "ServiceMonitor", "PostgresCluster"}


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


def postgres(spec: str, kind: str = "PostgresCluster") -> str:
    return block(manifest(spec, kind, "example.triad.dev/v1"))


UNSUPPORTED = manifest("{version: 2.3.0}")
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
        postgres('{version: "17.9"}'),
        block("kubectl exec -i db-0 -- psql <<END\nSELECT 1;\nEND", "sh"),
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
        (block(manifest("{version: 2.3.0}")), "UnsupportedVersion"),
        (block(manifest("{version: 3.6.16, size: 3, size: 5}")), "Duplicate"),
        (block(manifest("{version: 3.6.16}").replace("db", "db, labels: {triad.dev/pasued: x}")), "triad.dev/pasued"),
        (block(manifest("{}", "EtcdClustr", "dta.triad.dev/v1")), "no operator serves"),
        (postgres('{version: "17.9", sise: 3}'), "spec.sise: Unknown field"),
        (postgres("{}", "Database"), "kind: Not served"),
        (textwrap.indent(block(UNSUPPORTED), "    "), "UnsupportedVersion"),
        (textwrap.indent(here_document("2.3.0"), "   "), "UnsupportedVersion"),
        (f"~~~yaml\n{UNSUPPORTED}~~~", "UnsupportedVersion"),
        (f"````yaml\n{UNSUPPORTED}````", "UnsupportedVersion"),
        (block(f"# kustomization.yaml\n{UNSUPPORTED}"), "UnsupportedVersion"),
        (block(f"# .github/db.yaml\n{UNSUPPORTED}"), "UnsupportedVersion"),
        (block("apiVersion: v1\nkind: List\nmetadata: {name: all}\nitems: []"), "a list"),
        (block("cat >edit.yaml <<'END'\nstorage: {size: 1Gi}\nEND", "sh"), "a fragment"),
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


@pytest.mark.parametrize(
    "page",
    [
        block(UNSUPPORTED, ""),
        block("spec:\n  size: 3", "text"),
        block("storage:\n  size: 1Gi", "text"),
        block('{"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster"}', "json"),
        block("printf 'apiVersion: data.triad.dev/v1\\nkind: EtcdCluster' | kubectl apply -f -", "sh"),
        block(f"kubectl apply -f - <<END\n{UNSUPPORTED}EOF", "sh"),
        textwrap.indent(block(UNSUPPORTED), "> "),
        textwrap.indent(UNSUPPORTED, "    "),
    ],
)
def test_manifest_in_another_place_does_not_escape(page: str) -> None:
    (problem,) = problems(page)
    assert UNCHECKED in problem
