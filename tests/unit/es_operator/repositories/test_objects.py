"""Which pods get repository-s3, a CA or an identity, and which changes restart them."""

import msgspec
import pytest

from common.features.backups.api import Destination
from es_operator.repositories.observation import RepositoryObservation
from tests.support.es.observations import asks_for, new, replaced, running, spec_of, with_cluster
from tests.support.es.s3_access import ROLE, WITH_CA, container, node_pod, rolled_out, scheduled, with_pods

KEYS = {"secretName": "s3"}
CUSTOM = "registry.example.com/search:7.17.29"


def installs_s3(observed):
    installer = container(node_pod(observed), "plugins")
    return bool(installer) and "install --batch repository-s3" in installer["command"][2]


def variables(observed):
    return {
        variable["name"]: variable.get("value") for variable in container(node_pod(observed), "elasticsearch")["env"]
    }


@pytest.mark.parametrize(
    ("version", "installed"), [("6.8.23", True), ("7.17.29", True), ("2.19.4", True), ("8.0.0", False)]
)
def test_a_schedule_installs_the_plugin_where_it_is_not_bundled(version, installed):
    assert installs_s3(new(scheduled(version, to=KEYS))) is installed


def test_a_cluster_without_snapshots_downloads_nothing():
    assert container(node_pod(new(spec_of(version="7.17.29"))), "plugins") == {}


def test_the_default_image_of_a_legacy_resource_gets_the_plugin():
    snapshot = {"scheduler-enabled": True, "bucket-name": "backups"}
    assert installs_s3(new({"master-node-replicas": 1, "data-node-replicas": 1, "snapshot": snapshot}, "2017"))


@pytest.mark.parametrize("plugin", ["repository-s3", "https://mirror.example.com/repository-s3-7.17.29.zip"])
def test_a_schedule_restarts_nothing_if_the_plugin_is_listed(plugin):
    before = running(spec_of(version="7.17.29", plugins=[plugin]))
    assert node_pod(asks_for(before, scheduled("7.17.29", to=KEYS, plugins=[plugin]))) == node_pod(before)


def test_a_plugin_directory_of_the_user_is_left_alone():
    mount = {"name": "own", "mountPath": "/usr/share/elasticsearch/plugins/"}
    spec = scheduled("7.17.29")
    spec["nodeSets"][0]["podTemplate"] = {"spec": {"containers": [{"name": "elasticsearch", "volumeMounts": [mount]}]}}
    assert not installs_s3(new(spec))


@pytest.mark.parametrize(
    ("reported", "installed"), [({}, False), ({"a": True}, False), ({"a": True, "b": False}, True)]
)
def test_a_running_custom_image_restarts_only_if_it_lacks_the_plugin(reported, installed):
    assert installs_s3(with_cluster(running(scheduled("7.17.29", image=CUSTOM)), s3_plugin=reported)) is installed


def test_what_an_on_demand_snapshot_needed_outlives_it():
    requested = RepositoryObservation(requested=(Destination(bucket="backups", secret_name="s3"),), cas=WITH_CA.cas)
    during = rolled_out(running(spec_of(version="7.17.29"), s3=requested))
    assert installs_s3(during)
    assert node_pod(replaced(during, s3=WITH_CA)) == node_pod(during)
    assert node_pod(replaced(during, s3=RepositoryObservation())) == node_pod(during), "even if the Secret is deleted"
    assert node_pod(replaced(during, s3=WITH_CA, workloads=())) == node_pod(during), "or the StatefulSet is recreated"


def test_pods_of_0_1_0_get_the_plugin_and_the_ca_with_their_next_rollout():
    spec = scheduled("7.17.29", to=KEYS, serviceAccountName="search")
    old = with_pods(running(spec, s3=WITH_CA), old_defaults=True)
    assert [c["name"] for c in node_pod(old)["spec"]["initContainers"]] == ["settings"]
    edited = replaced(old, workloads=(msgspec.structs.replace(old.workloads[0], template_hash="of another template"),))
    assert [c["name"] for c in node_pod(edited)["spec"]["initContainers"]] == ["settings", "plugins", "s3-access"]


def test_new_keys_restart_nothing_but_a_new_ca_does():
    plain = running(spec_of())
    assert node_pod(running(scheduled(to=KEYS), s3=RepositoryObservation(cas={"s3": ""}))) == node_pod(plain)
    trusting = rolled_out(running(scheduled(to=KEYS), s3=WITH_CA))
    assert node_pod(replaced(trusting, s3=RepositoryObservation(cas={"s3": "digest-2"}))) != node_pod(trusting)
    assert node_pod(replaced(trusting, s3=RepositoryObservation(cas={"s3": ""}))) == node_pod(plain)


def test_the_ca_is_mounted_without_the_keys_and_may_be_missing():
    volumes = {v["name"]: v for v in node_pod(new(scheduled(to=KEYS), s3=WITH_CA))["spec"]["volumes"]}
    source = {"name": "s3", "optional": True, "items": [{"key": "ca.crt", "path": "1.crt"}]}
    assert volumes["node-s3-ca"]["projected"]["sources"] == [{"secret": source}]


def test_web_identity_projects_the_token_where_elasticsearch_may_read_it():
    observed = new(scheduled(to={"webIdentity": ROLE}))
    folder = "/usr/share/elasticsearch/config/repository-s3"
    assert variables(observed)["AWS_WEB_IDENTITY_TOKEN_FILE"] == f"{folder}/aws-web-identity-token-file"
    assert variables(observed)["AWS_ROLE_ARN"] == ROLE["roleArn"]
    pod = node_pod(observed)
    (mount,) = [m for m in container(pod, "elasticsearch")["volumeMounts"] if m["mountPath"] == folder]
    (volume,) = [v for v in pod["spec"]["volumes"] if v["name"] == mount["name"]]
    token = {"audience": "sts.amazonaws.com", "path": "aws-web-identity-token-file"}
    assert volume["projected"]["sources"] == [{"serviceAccountToken": token}]


def test_a_service_account_leaves_the_variables_to_the_webhook():
    observed = new(scheduled(serviceAccountName="search"))
    assert container(node_pod(observed), "s3-access")
    assert not {"AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE"} & variables(observed).keys()
    assert not container(node_pod(new(scheduled())), "s3-access"), "an instance role needs nothing"


def test_opensearch_with_a_token_setting_does_not_start_without_the_plugin():
    observed = new(scheduled("2.19.4", to={"webIdentity": ROLE}))
    assert variables(observed)["s3.client.web_identity.identity_token_file"].startswith("/usr/share/opensearch/config/")
    assert container(node_pod(observed), "plugins")["args"] == ["repository-s3"]
