"""The example as its README installs it: a package beside triad, and an operator with its own RBAC."""

import re
import shutil
import subprocess

import yaml

from deploy.install.kubeconfig import ROOT
from deploy.local.images.postgres import VERSIONS
from tests.e2e.bucket import ENDPOINT, SECRET
from tests.support.cli import Triad, user_kubeconfig
from tests.support.cli.installed import run

EXAMPLE = ROOT / "deploy/examples/postgres"


def test_the_example_is_typed_and_has_the_commands(example_operator, scripts, db, cluster, namespace, bucket, tmp_path):
    source = shutil.copytree(EXAMPLE, tmp_path / "source")
    run(scripts / "pip", "install", "--quiet", "--disable-pip-version-check", source, "mypy")
    checked = subprocess.run(
        [scripts / "mypy", "--strict", "postgres_operator"], cwd=source, capture_output=True, text=True
    )
    assert checked.stdout.startswith("Success: no issues found"), checked.stdout

    triad = Triad(user_kubeconfig(cluster, namespace, tmp_path / "admin"), (scripts / "triad",), tmp_path)
    assert "will be created" in triad("plan", "-f", source / "cluster.yaml").stdout
    db.create()
    db.query("CREATE TABLE numbers AS SELECT generate_series(1, 1000) AS id")
    listed = triad("status").stdout
    assert re.search(r"postgres/db +Ready +2/2 +17\.9", listed), listed
    assert re.search(r"db-0 .*leader", triad("status", "postgres/db").stdout)
    assert "othing blocks" in triad("why", "db").stdout

    edit = yaml.safe_dump(db.manifest(size=3, version=VERSIONS[1]))
    print(checked.stdout, listed, triad("plan", "-f", "-", stdin=edit).stdout, sep="")
    (planned,) = triad.json("plan", "-f", "-", stdin=edit)["resources"]
    assert (planned["added"], [r["pod"] for r in planned["restarts"]], planned["unknown"]) == (
        ["db-2"],
        ["db-1", "db-0"],
        [],
    )
    assert "spec.primary" in triad("plan", "-f", "-", stdin=yaml.safe_dump(db.manifest(primary=2)), code=1).stdout

    triad("backup", "db", "--to", f"s3://{bucket.name}", "--endpoint", ENDPOINT, "--path-style", "--secret", SECRET)
    assert len(triad.json("backups", "db")["snapshots"]) == 1
    assert "OK" in triad("backups", "verify", "db").stdout
    triad("restore", "db", "--into", "copy", "--yes")
    assert db.named("copy").rows() == db.rows() == set(range(1, 1001))

    before = {pod["metadata"]["uid"] for pod in db.pods().values()}
    triad("restart", "db", "--wait")
    assert before.isdisjoint(pod["metadata"]["uid"] for pod in db.pods().values())
    assert bucket.name in triad("doctor", "db").stdout
    triad("support-bundle", "db", "--file", "support.tar.gz")
    assert "does not support postgres" in triad("connect", "db", code=1).stderr
