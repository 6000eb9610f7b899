"""Two installations of an operator, as real processes with different images."""

import os
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest
from kubernetes import client as official

from tests.support.waiting import eventually

ROOT = Path(__file__).parents[3]
CLUSTERS = ("data.triad.dev", "v1")
DESTINATION = {"bucket": "backups", "endpoint": "http://127.0.0.1:1", "secretName": "s3"}
SPEC = {
    "size": 1,
    "version": "3.5.35",
    "snapshots": [{"name": "s", "schedule": "0 0 1 1 *", "destination": DESTINATION}],
}
IMPATIENT = (
    "import runpy; from common.control.process import installation as i; "
    "i.SWEEP_SECONDS, i.PROBE_SECONDS, i.TAKEOVER_SECONDS = 0.2, 0.5, 3; "
    "runpy.run_module('etcd_operator', run_name='__main__')"
)


class Team:
    """A namespace with an EtcdCluster whose CronJob shows the image of the installation that last wrote it."""

    def __init__(self, api, namespace):
        self.api = api
        self.namespace = namespace

    def create(self):
        secret = {"metadata": {"name": "s3"}, "stringData": {"access-key": "a", "secret-key": "b"}}
        official.CoreV1Api(self.api).create_namespaced_secret(self.namespace, secret)
        body = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "metadata": {"name": "db"}, "spec": SPEC}
        official.CustomObjectsApi(self.api).create_namespaced_custom_object(
            *CLUSTERS, self.namespace, "etcdclusters", body
        )

    def cron_job(self):
        for found in official.BatchV1Api(self.api).list_namespaced_cron_job(self.namespace).items:
            return found.spec.job_template.spec.template.spec.containers[0].image, found.metadata.generation
        return None

    def stateful_set_generation(self):
        return official.AppsV1Api(self.api).read_namespaced_stateful_set("db", self.namespace).metadata.generation

    def event_messages(self, reason):
        events = official.CoreV1Api(self.api).list_namespaced_event(self.namespace).items
        return [event.message for event in events if event.reason == reason]


@pytest.fixture
def team(api, namespace):
    return Team(api, namespace)


@pytest.fixture
def new_namespace(api, namespace):
    core = official.CoreV1Api(api)
    with ExitStack() as stack:

        def create(suffix):
            name = core.create_namespace({"metadata": {"name": f"{namespace}-{suffix}"}}).metadata.name
            stack.callback(core.delete_namespace, name)
            return name

        yield create


@pytest.fixture
def install(kubeconfig, tmp_path):
    processes = []

    def start(home, image, watched, program=("-m", "etcd_operator")):
        log = tmp_path / f"{len(processes)}.log"
        flags = ("--kubeconfig", kubeconfig, "--namespace", watched, "--metrics-bind-address", "127.0.0.1:0")
        with log.open("w") as file:
            command = [sys.executable, *program, "run", "--leader-elect", *flags]
            environment = {**os.environ, "POD_NAMESPACE": home, "TRIAD_IMAGE": image}
            processes.append(subprocess.Popen(command, cwd=ROOT, env=environment, stderr=file))
        eventually(lambda: "Became the leader" in log.read_text(), log.read_text, 40)
        return processes[-1]

    yield start
    for process in processes:
        process.kill()
        process.wait()


def stop(process):
    process.terminate()
    assert process.wait(60) == 0


def test_the_second_installation_says_why_it_does_not_act_and_manages_its_other_namespace(
    api, team, new_namespace, install
):
    first = new_namespace("first")
    second = new_namespace("second")
    install(first, "triad:first", team.namespace)
    team.create()
    assert eventually(team.cron_job) == ("triad:first", 1)

    install(second, "triad:second", f"{team.namespace},{second}")
    other = Team(api, second)
    other.create()
    assert eventually(other.cron_job) == ("triad:second", 1)
    assert team.cron_job() == ("triad:first", 1)
    [note] = eventually(lambda: team.event_messages("ManagedByOtherInstallation"))
    assert f"in namespace {second} does not act on this resource, because the one in namespace {first}" in note
    assert other.event_messages("ManagedByOtherInstallation") == []


def test_an_upgrade_keeps_the_resources_and_an_uninstall_hands_them_over(team, new_namespace, install):
    first = new_namespace("first")
    second = new_namespace("second")
    acting = install(first, "triad:first", team.namespace)
    team.create()
    eventually(team.cron_job)
    generation = team.stateful_set_generation()

    waiting = install(second, "triad:second", team.namespace)
    eventually(lambda: team.event_messages("ManagedByOtherInstallation"))
    stop(acting)
    acting = install(first, "triad:upgraded", team.namespace)
    eventually(lambda: team.cron_job() == ("triad:upgraded", 2), team.cron_job)
    assert team.stateful_set_generation() == generation

    stop(waiting)
    stop(acting)
    install(second, "triad:second", team.namespace, ("-c", IMPATIENT))
    eventually(lambda: team.cron_job() == ("triad:second", 3), team.cron_job)
    assert eventually(lambda: team.event_messages("InstallationChanged"))
    assert team.stateful_set_generation() == generation
