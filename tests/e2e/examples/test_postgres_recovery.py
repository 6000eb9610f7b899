"""The example operator recovers real PostgreSQL from one manifest, under a client that never stops."""

import os
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from itertools import count
from threading import Event

import psycopg
import pytest

from deploy.install.empty_start import start_empty
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State, eventually
from deploy.local.images.postgres import OPERATOR
from tests.e2e.examples.conftest import API_VERSION, EXAMPLE, KIND
from tests.e2e.examples.test_postgres import await_replicas

SELECTOR = "app.kubernetes.io/instance=db"
RETAINED = ("PersistentVolumeClaim", "ConfigMap", "Secret")


@pytest.fixture
def example_operator(kubeconfig, namespace):
    command = [sys.executable, "-m", "postgres_operator", "run", f"--kubeconfig={kubeconfig}"]
    command += [f"--namespace={namespace}", "--metrics-bind-address=127.0.0.1:0", "--log-format=text"]
    variables = {"TRIAD_IMAGE": OPERATOR, "PYTHONPATH": f"{ROOT}:{EXAMPLE}", "POD_NAMESPACE": namespace}
    with subprocess.Popen(command, env=os.environ | variables) as process:
        yield
        process.terminate()


@contextmanager
def retrying_client(db):
    """Yield the ID of each committed row, with the rows that the client saw. A missing table fails the test."""
    answers = []
    stop = Event()

    def work():
        for number in count(1):
            if stop.wait(0.2):
                return
            try:
                options = db.options()
            except TypeError:  # the Service or the Secret does not exist
                continue
            options |= {"connect_timeout": 2, "tcp_user_timeout": 5000}
            with suppress(psycopg.OperationalError), psycopg.connect(**options, autocommit=True) as session:
                rows = {row for (row,) in session.execute("SELECT id FROM numbers")}
                session.execute("INSERT INTO numbers VALUES (%s)", [number])
                answers.append((number, rows))

    with ThreadPoolExecutor(1) as thread:
        working = thread.submit(work)
        try:
            yield answers
        finally:
            stop.set()
            working.result()


def await_commits(answers):
    before = len(answers)
    eventually(lambda: State(len(answers) > before + 5, f"{len(answers) - before} new rows"), 60, "more commits")


def back_up(db):
    """Return rows that a scheduled snapshot has."""
    rows = db.rows()
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    eventually(lambda: State(db.wait().get("lastSnapshotTime", "") > since, str(db.status)), 240, "a snapshot")
    return rows


def lose(db, kinds):
    """Delete the resource, and these kinds of the objects that outlive it."""
    cluster = db.cluster
    cluster.delete(API_VERSION, KIND, db.namespace, db.name)
    eventually(lambda: State(not cluster.pods(db.namespace, SELECTOR), "pods exist"), 180, "the end of the pods")

    def delete_remaining():
        names = [
            (kind, one["metadata"]["name"])
            for kind in kinds
            for one in cluster.list_("v1", kind, db.namespace, SELECTOR)
        ]
        for kind, name in names:
            cluster.delete("v1", kind, db.namespace, name)
        return State(not names, str(names))

    eventually(delete_remaining, 120, "the loss")


def interrupt_recovery(db, spec):
    """Leave only the PVC that the restore has begun to fill."""

    def is_bound():
        return State(any(pvc["status"]["phase"] == "Bound" for pvc in db.pvcs().values()), "no PVC is bound")

    db.cluster.apply(db.manifest(**spec), db.namespace)
    eventually(is_bound, 300, "the start of the restore")
    lose(db, ["ConfigMap"])


@pytest.mark.timeout(1800)
def test_a_cluster_that_is_lost_twice_comes_back_with_all_that_was_backed_up(db, example_operator, bucket):
    schedule = {"name": "often", "schedule": "* * * * *", "retention": {"count": 1}}
    spec = {"restoreFrom": {"optional": True}, "snapshots": [{**schedule, "destination": bucket.destination("db")}]}
    db.create(**spec)
    db.await_condition("EarlierBackupsIgnored", "NoEarlierBackups")
    db.query("CREATE TABLE numbers (id bigint PRIMARY KEY)")

    with retrying_client(db) as answers:
        await_commits(answers)
        for is_interrupted in (False, True):
            saved = back_up(db)
            lose(db, RETAINED)
            answers.clear()
            if is_interrupted:
                interrupt_recovery(db, spec)
            assert db.create(**spec)["restoredFrom"]["key"].startswith("db/")
            db.await_condition("EarlierBackupsIgnored", "NotStartedEmpty")
            await_commits(answers)
            assert all(saved <= rows for _, rows in answers)
            assert {number for number, _ in answers} <= db.rows()
    await_replicas(db, db.rows())

    lose(db, RETAINED)
    stored = set(bucket.objects())
    applied = db.cluster.apply(db.manifest(snapshots=spec["snapshots"]), db.namespace)
    db.await_condition("Ready", "EarlierBackupsExist")
    start_empty(db.cluster, applied)
    db.wait()
    db.await_condition("SnapshotsSucceed", "Verified")
    assert set(bucket.objects()) > stored
