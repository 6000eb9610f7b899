"""`triad rehearse` with real PostgreSQL, and the example operator under its own RBAC."""

import json

import pytest

from deploy.install.waiting import State, eventually
from deploy.local.images.postgres import VERSIONS
from tests.e2e.examples.conftest import API_VERSION, EXAMPLE, KIND
from tests.e2e.rehearsal.harness import Original
from tests.support.cli import Triad, user_kubeconfig

OLD, NEW = VERSIONS
CHECK = f"""
    cd /var/run/tls
    export PGSSLMODE=verify-full PGSSLROOTCERT=ca.crt PGSSLCERT=tls.crt PGSSLKEY=tls.key
    found=$(psql -h "$TRIAD_HOST" -p "$TRIAD_PORT" -U postgres -At -c "
        SELECT count(*), current_setting('server_version'), current_setting('archive_mode') FROM numbers")
    echo "$found"
    test "$found" = "1000|{NEW}|off"
"""


@pytest.fixture
def triad(example_operator, cluster, namespace, tmp_path):
    """The command from the checkout, with the example's entry point."""
    metadata = tmp_path / "postgres_operator-1.dist-info"
    metadata.mkdir()
    entry = "postgres = postgres_operator.application:POSTGRES"
    (metadata / "entry_points.txt").write_text(f"[triad.applications]\n{entry}\n")
    kubeconfig = user_kubeconfig(cluster, namespace, tmp_path / "admin")
    return Triad(kubeconfig, environment={"PYTHONPATH": f"{tmp_path}:{EXAMPLE}"})


def test_an_upgrade_is_rehearsed_while_the_operator_is_killed(triad, db, cluster, namespace, bucket, tmp_path):
    schedules = [{"name": "yearly", "schedule": "@yearly", "destination": bucket.destination("db")}]
    db.create(version=OLD, snapshots=schedules)
    db.query("CREATE TABLE numbers AS SELECT generate_series(1, 1000) AS id")
    db.query("ALTER SYSTEM SET archive_mode = on")
    cluster.apply(db.manifest() | {"kind": "PostgresSnapshot", "spec": {"clusterName": "db"}}, namespace)
    eventually(lambda: State(bool(db.wait()["snapshots"]), str(db.status)), 180, "a snapshot")

    original = Original(cluster, namespace, bucket, (API_VERSION, KIND), (API_VERSION, "PostgresRehearsal"))
    edited = db.manifest(version=NEW, snapshots=schedules)
    container = {"name": "check", "image": f"docker.io/library/postgres:{NEW}", "command": ["sh", "-ec", CHECK]}
    check = {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": "check"},
        "spec": {"template": {"spec": {"containers": [container]}}},
    }
    (tmp_path / "check.json").write_text(json.dumps(check))
    status = original.rehearse(triad, edited, "--check", tmp_path / "check.json", kill=True)

    assert (status["phase"], status["fromVersion"], status["toVersion"]) == ("Succeeded", OLD, NEW)
    assert [step["result"] for step in status["steps"]] == ["Succeeded"] * 5
    assert "postgres: tables=1 rows=1000" in status["steps"][2]["message"]
    assert db.query("SHOW server_version") == [OLD]
