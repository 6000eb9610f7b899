"""Repositories on Azure, Google Cloud and volumes. No step may keep a node from starting."""

import json

import pytest

from common.storage.transfer.storage import BucketConfig
from es_operator.analyze import analyze
from es_operator.cluster.state import KeyOrigin, KeystoreState
from es_operator.keystore.act_repository_keys import client_settings
from es_operator.keystore.rules import keystore_step
from es_operator.repositories.jobs.repository import repository_settings
from es_operator.repositories.observation import RepositoryObservation, parse_key_source
from es_operator.repositories.rules import volume_probe_steps
from es_operator.settings.objects import node_settings
from tests.support.es.observations import new, replaced, running, spec_of, with_cluster
from tests.support.es.s3_access import container, node_pod, rolled_out, scheduled
from tests.support.storages import service_account_key

VOLUME = {"bucket": None, "volume": {"claimName": "backups"}}
AZURE = {"bucket": None, "azure": {"account": "acme", "container": "backups"}}
KEYED = AZURE | {"secretName": "keys"}
SOURCE = "azure/acme/keys"


def schedules_condition(observed):
    return next(condition for condition in analyze(observed).conditions if condition.type == "SnapshotsSucceed")


def claims(observed):
    return [
        v["persistentVolumeClaim"]["claimName"]
        for v in node_pod(observed)["spec"]["volumes"]
        if "persistentVolumeClaim" in v
    ]


def volume(state, *, probed=False):
    return RepositoryObservation(volumes={"backups": state}, probed=frozenset(["backups"] * probed))


def test_running_nodes_mount_a_pvc_only_after_a_job_has():
    waiting = running(scheduled(to=VOLUME), s3=volume("shared"))
    assert node_pod(waiting) == node_pod(running(spec_of()))
    assert (schedules_condition(waiting).reason, len(volume_probe_steps(waiting))) == ("AwaitingVolume", 1)

    probed = replaced(waiting, s3=volume("shared", probed=True))
    assert (claims(probed), schedules_condition(probed).reason) == (["backups"], "AwaitingNodeRestart")
    done = replaced(rolled_out(probed), s3=volume("shared"))
    assert (claims(done), volume_probe_steps(done), schedules_condition(done).reason) == (["backups"], (), "NoneYet")


@pytest.mark.parametrize("state", ["missing", "exclusive"])
def test_no_node_mounts_an_unusable_pvc(state):
    assert claims(new(scheduled(to=VOLUME), s3=volume(state))) == []
    mounted = rolled_out(running(scheduled(to=VOLUME), s3=volume("shared", probed=True)))
    assert claims(deleted := replaced(mounted, s3=volume(state))) == list(volume_probe_steps(deleted)) == []


@pytest.mark.parametrize("own", ["/a, /b", ["/a", "/b"]])
def test_the_users_repository_paths_are_kept(own):
    observed = new(scheduled(to=VOLUME, config={"path.repo": own}), s3=volume("shared"))
    settings = node_settings(observed, observed.layout.groups[0], observed.version)
    assert settings["path.repo"] == ["/a", "/b", "/mnt/backups/backups"]


@pytest.mark.parametrize(
    ("version", "to", "remedy"),
    [
        ("8.19.0", {"clientEncryption": {"secretName": "age"}}, "clientEncryption is not supported"),
        ("8.19.0", KEYED | {"endpoint": "https://blob.example.com"}, "endpoint cannot be set"),
        ("8.15.0", AZURE, "needs Elasticsearch 8.16"),
        ("2.19.4", KEYED, "Add it to spec.plugins"),
        ("6.8.23", KEYED, "needs Elasticsearch 7.10"),
    ],
)
def test_unsupported_destinations(version, to, remedy):
    condition = schedules_condition(running(scheduled(version, to=to)))
    assert (condition.status, condition.reason, remedy in condition.message) == (
        "False",
        "DestinationUnsupported",
        True,
    )


def test_workload_identity_puts_the_token_where_the_plugin_may_read_it():
    pod = node_pod(new(scheduled(to=AZURE)))
    node = container(pod, "elasticsearch")
    (file,) = [variable["value"] for variable in node["env"] if variable["name"] == "AZURE_FEDERATED_TOKEN_FILE"]
    assert file.startswith("/usr/share/elasticsearch/config/")
    assert file.rpartition("/")[0] in [mount["mountPath"] for mount in node["volumeMounts"]]
    assert pod["metadata"]["labels"]["azure.workload.identity/use"] == "true"
    assert container(node_pod(new(scheduled("7.17.29", to=KEYED))), "plugins") == {}, "repository-s3 is not needed"


def test_keys_enter_the_keystore_after_every_node_has_the_plugin_and_leave_before_it_does():
    def call(plugins, reported, **origins):
        observed = running(scheduled("7.17.29", to=KEYED, plugins=plugins), s3_secrets={SOURCE: "1"})
        nodes = dict.fromkeys((pod.name for pod in observed.pods), True) | reported
        observed = replaced(observed, keystore=KeystoreState(origins=origins))
        return keystore_step(with_cluster(observed, cloud_plugins={"azure": nodes})).action

    listed = ["repository-azure"]
    stored = {SOURCE: KeyOrigin(version="1", client="c")}
    assert call(listed, {"other": False}).secrets == ()
    assert call(listed, {}).secrets == (SOURCE,)
    assert call(listed, {}, **stored).remove_cloud_keys == ()
    assert (
        call([], {}, **stored).remove_cloud_keys
        == call(listed, {"other": False}, **stored).remove_cloud_keys
        == ("azure",)
    )


def test_the_secure_settings_of_each_client():
    azure = parse_key_source(SOURCE)
    gcs = parse_key_source("gcs//keys")
    key = service_account_key()
    assert client_settings(azure, {"sas-token": b"?sig=1\n", "account-key": b"k"}) == {
        "account": "acme",
        "sas_token": "sig=1",
    }
    assert client_settings(parse_key_source("azure/acme/"), {}) == {"account": "acme"}
    assert "needs account-key or sas-token" in client_settings(azure, {"access-key": b"k"})
    assert client_settings(gcs, {"key.json": key.encode()}) == {"credentials_file": key}
    damaged = json.dumps(json.loads(key) | {"private_key": "-----BEGIN PRIVATE KEY-----"}).encode()
    assert "damaged private_key" in client_settings(gcs, {"key.json": damaged})


def test_the_settings_of_each_repository():
    def settings(**config):
        return repository_settings(BucketConfig(bucket="b", **config), "a/b", "c")

    assert settings(provider="azure", account="acme") == {"container": "b", "base_path": "a/b", "client": "c"}
    assert settings(provider="gcs") == {"bucket": "b", "base_path": "a/b", "client": "c"}
    assert settings(provider="volume", directory="/mnt/backups/b") == {"location": "/mnt/backups/b/a/b"}
