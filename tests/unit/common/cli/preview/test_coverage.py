"""Every file and document is checked, named as not checked, or counted as unrelated."""

import json
from collections import Counter
from pathlib import Path
from tempfile import mkdtemp

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from common.cli.main import main
from tests.support.cli.gitops import (
    ENCRYPTED,
    SOPS,
    certificate,
    document,
    etcd,
    external_secret,
    sops_secret,
    text,
    write_files,
)

HOLDERS = [
    ("helm.toolkit.fluxcd.io/v2", "HelmRelease"),
    ("kustomize.toolkit.fluxcd.io/v1", "Kustomization"),
    ("argoproj.io/v1alpha1", "Application"),
    ("argoproj.io/v1alpha1", "ApplicationSet"),
    ("helm.cattle.io/v1", "HelmChart"),
]
NAMES = st.sampled_from("abc")
UNCHECKED = st.one_of(
    st.sampled_from(HOLDERS).map(lambda type_: document(*type_, "x")),
    *(st.builds(build, NAMES) for build in (external_secret, certificate)),
    st.builds(sops_secret, NAMES, NAMES),
    st.dictionaries(NAMES, st.integers()),
    st.lists(st.integers(), max_size=2),
    st.sampled_from(
        [
            document(ENCRYPTED, ENCRYPTED, ENCRYPTED, **SOPS),
            document("example.com/v1", "Wrapper", "x", spec={"resources": [etcd()]}),
            document("${GROUP}/v1", "EtcdCluster", "x"),
            document("v1", "Secret", ""),
        ]
    ),
)
DOCUMENTS = st.one_of(
    st.tuples(st.just("unchecked"), UNCHECKED),
    st.tuples(st.just("checked"), st.builds(etcd, NAMES)),
    st.tuples(st.just("unrelated"), NAMES.map(lambda name: document("example.com/v1", name.upper(), "x"))),
)


@settings(max_examples=25, suppress_health_check=list(HealthCheck))
@given(st.lists(st.lists(DOCUMENTS, min_size=1, max_size=4), max_size=3))
def test_every_document_is_accounted_for_in_every_format(tmp_path, capsys, files):
    root = Path(mkdtemp(dir=tmp_path))
    unchecked = []
    checked = {}
    unrelated = Counter()
    for number, entries in enumerate([[("checked", etcd())], *files]):
        file = root / f"{number}.yaml"
        file.write_text("\n---\n".join(json.dumps(content) for _, content in entries))
        for index, (fate, content) in enumerate(entries):
            place = f"{file}:{2 * index + 1}"
            if fate == "unrelated":
                unrelated[content["kind"]] += 1
            elif fate == "unchecked":
                unchecked.append(place)
            else:  # the last of one name wins
                unchecked += filter(None, [checked.get(content["metadata"]["name"])])
                checked[content["metadata"]["name"]] = place

    def output(*flags):
        assert main(["plan", "--offline", "-f", str(root), *flags]) == 0
        return capsys.readouterr().out

    data = json.loads(output("-o", "json"))
    assert {entry["name"] for entry in data["resources"]} == set(checked)
    assert sorted(f"{entry['file']}:{entry['line']}" for entry in data["notChecked"]) == sorted(unchecked)
    assert data["unrelated"] == unrelated
    comment = output("-o", "markdown")
    for shown in (output(), comment):
        assert all(place in shown for place in unchecked)
        assert all(f"{kind} ({count})" in shown for kind, count in unrelated.items())
    assert ("plan passed" in comment) == (data["verdict"] == "passed") == (not unchecked)


def test_files_without_documents_are_accounted_for(plan, tmp_path):
    files = {"README.md": "", "empty.yaml": "# later", "more/a.yaml": "", "a.jsonnet": "", "b.yaml": "\0GITCRYPT\0"}
    write_files(tmp_path / "app", files)
    data = json.loads(plan(text(etcd()), "-f", "app", "--offline", "-o", "json")[1])
    causes = {entry["file"]: entry["cause"] for entry in data["notChecked"]}
    assert causes == {"app/more": "unread", "app/a.jsonnet": "unrendered", "app/b.yaml": "encrypted"}
    assert data["unrelated"] == {"other file": 1, "empty file": 1}


@pytest.mark.parametrize(
    ("given", "codes"),
    [
        (etcd(), [0, 0]),
        (sops_secret("a", "k"), [0, 3]),
        (document(*HOLDERS[0], "x"), [3, 3]),
        (etcd(size="${N}"), [3, 3]),
    ],
)
def test_gates(plan, given, codes):
    assert [plan(text(given), "--offline", "--fail-on", gate)[0] for gate in ("unrendered", "unchecked")] == codes


def test_error_does_not_hide_what_is_not_checked(plan):
    for flags in ((), ("-o", "markdown"), ("-o", "github")):
        code, out, _ = plan(text(etcd(sise=1), document(*HOLDERS[0], "x")), "--offline", *flags)
        assert (code, "HelmRelease x" in out) == (1, True)
