"""`triad plan --base` compares the input with a revision in Git."""

import json
import subprocess

import pytest

from common.cli.main import main

RELEASE = "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: search}}"


def cluster(name):
    return (
        f"{{apiVersion: data.triad.dev/v1, kind: EtcdCluster, metadata: {{name: {name}}}, spec: {{version: 3.6.16}}}}"
    )


def git(*arguments):
    command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


@pytest.fixture
def manifests(tmp_path, monkeypatch):
    """The command runs in a subdirectory of the repository."""
    directory = tmp_path / "production" / "manifests"
    directory.mkdir(parents=True)
    monkeypatch.chdir(directory.parent)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "absent"))
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "absent"))
    git("init", str(tmp_path))
    for name, text in {"db": cluster("db"), "queue": cluster("queue"), "search": RELEASE}.items():
        (directory / f"{name}.yaml").write_text(text)
    commit()
    return directory


def commit():
    git("add", ".")
    git("commit", "-m", "Change the manifests")


@pytest.fixture
def compare(capsys):
    def run(*paths):
        main(["plan", "--offline", *(f"--filename={path}" for path in paths), "--base", "HEAD", "-o", "json"])
        return json.loads(capsys.readouterr().out)

    return run


def test_a_renamed_cluster_is_deleted_and_one_in_another_file_is_not(manifests, compare):
    (manifests / "db.yaml").write_text(cluster("orders"))
    (manifests / "queue.yaml").rename(manifests / "moved.yaml")
    status = git("status", "--porcelain")
    for path in ("manifests", manifests, "manifests/*.yaml"):
        found = {one["name"]: one for one in compare(path)["resources"]}
        assert {name: one["action"] for name, one in found.items()} == {
            "orders": "create",
            "queue": "create",
            "db": "delete",
        }
    assert "If it replaces EtcdCluster default/db" in found["orders"]["notes"][-1]
    assert "set spec.restoreFrom to {predecessor: db}" in found["orders"]["notes"][-1]
    assert not [note for note in found["queue"]["notes"] if "replaces" in note]
    assert git("status", "--porcelain") == status


def test_a_removed_release_is_not_checked_and_a_new_path_has_no_base(manifests, compare):
    (manifests / "search.yaml").unlink()
    (manifests.parent / "new.yaml").write_text(cluster("new"))
    (unchecked,) = compare("manifests", "new.yaml")["notChecked"]
    assert (unchecked["name"], unchecked["cause"]) == ("search", "unrendered")
    assert "It was removed" in unchecked["message"]


def test_a_base_that_cannot_be_read_rules_out_no_effect(manifests, compare):
    (manifests / "db.yaml").write_text("{")
    commit()
    (manifests / "db.yaml").write_text(cluster("db"))
    assert [one["anyEffect"] for one in compare("manifests")["notChecked"] if one["cause"] == "unread"] == [True]


@pytest.mark.parametrize(
    ("path", "base", "complaint"),
    [("manifests", "origin/main", "Fetch that revision"), ("../../x.yaml", "HEAD", "not in the Git repository")],
)
def test_a_base_that_git_does_not_have_fails_the_command(manifests, capsys, path, base, complaint):
    (manifests.parents[2] / "x.yaml").write_text(cluster("db"))
    assert main(["plan", "--offline", "-f", path, "--base", base]) == 1
    assert complaint in capsys.readouterr().err
