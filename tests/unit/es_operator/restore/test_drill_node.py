"""The node of a drill has what the cluster's indices need, and nothing that reaches the cluster or its storage."""

import pytest
import yaml

from tests.support.es.observations import node_set, running, spec_of
from tests.unit.es_operator.backup.test_rules import arguments, cluster, schedule
from tests.unit.es_operator.restore.test_rules_drills import drill

HOME = "/usr/share/elasticsearch"
WORDS = {"name": "words", "configMap": {"name": "words"}}
WORDS_MOUNT = {"name": "words", "mountPath": f"{HOME}/config/words"}


def cron_job(*node_sets, **spec):
    keys = cluster(schedule(drill="@daily"))
    desired = spec_of(snapshots=[schedule(drill="@daily")], **spec) | {"nodeSets": list(node_sets) or [node_set()]}
    return drill(running(desired, keystore=keys.keystore, s3_secrets=keys.s3_secrets, snapshots=keys.snapshots))


def pod(*node_sets, **spec):
    return cron_job(*node_sets, **spec)["spec"]["jobTemplate"]["spec"]["template"]["spec"]


def customized(volumes=(), before=(), name="all", sidecars=(), **node):
    containers = [{"name": "elasticsearch", **node}, *sidecars]
    template = {"spec": {"volumes": list(volumes), "initContainers": list(before), "containers": containers}}
    return node_set() | {"name": name, "podTemplate": template}


def by_name(items):
    return {item["name"]: item for item in items}


def node(found):
    return found["initContainers"][-1]


def settings(found):
    return yaml.safe_load(by_name(found["initContainers"][0]["env"])["SETTINGS"]["value"])


def test_job_runs_as_a_drill_and_has_no_list_of_indices_to_exclude():
    args = arguments(cron_job())
    assert "--drill" in args
    assert not [word for word in args if word.startswith("--index")]


def test_node_has_the_clusters_settings_and_room_for_all_of_its_shards():
    config = {"cluster.max_shards_per_node": 3000, "indices": {"analysis.hunspell.dictionary.lazy": True}}
    found = settings(pod(node_set() | {"config": {"node.attr.box": "fast"}}, config=config, allowMmap=True))
    assert (found["node.attr.box"], found["indices.analysis.hunspell.dictionary.lazy"]) == ("fast", True)
    assert found["cluster.max_shards_per_node"] >= 3 * 3000
    assert "node.store.allow_mmap" not in found, "an index may have index.store.type: mmapfs"


@pytest.mark.parametrize(
    "name",
    [
        "cluster.routing.allocation.awareness.attributes",
        "cluster.remote.other.seeds",
        "gateway.recover_after_data_nodes",
        "http.host",
        "path.repo",
        "xpack.security.authc.realms.ldap.a.url",
        "node.attr.remote_store.segment.repository",
    ],
)
def test_settings_of_the_cluster_as_a_whole_are_dropped_from_config_and_environment(name):
    variable = "ES_SETTING_" + name.replace("_", "__").replace(".", "_").upper()
    env = [{"name": each, "value": "x"} for each in (name, variable, "HTTPS_PROXY")]
    found = pod(customized(env=env), config={name: "x"})
    assert name not in settings(found)
    assert by_name(node(found)["env"]).keys() & by_name(env).keys() == {"HTTPS_PROXY"}


def test_node_has_the_files_image_and_init_containers_of_the_cluster():
    fetch = {"name": "fetch", "image": "curl", "volumeMounts": [{"name": "settings", "mountPath": "/to"}]}
    sync = {"name": "sync", "image": "git", "restartPolicy": "Always", "volumeMounts": [WORDS_MOUNT]}
    shipper = {"name": "shipper", "image": "beat", "restartPolicy": "Always"}
    exporter = {"name": "exporter", "image": "exporter"}
    found = pod(
        customized([WORDS], [fetch, sync, shipper], sidecars=[exporter], volumeMounts=[WORDS_MOUNT], image="our")
    )
    assert WORDS in found["volumes"]
    assert (WORDS_MOUNT in node(found)["volumeMounts"], node(found)["image"]) == (True, "our")
    assert list(by_name(found["initContainers"])) == ["settings", "fetch", "sync", "elasticsearch"]
    assert list(by_name(found["containers"])) == ["restore"], "another container would keep the Job from ending"


def test_node_has_the_files_of_every_data_node_set_and_the_environment_of_the_first():
    hot = customized(name="hot", env=[{"name": "TIER", "value": "hot"}])
    warm = customized([WORDS], name="warm", volumeMounts=[WORDS_MOUNT], env=[{"name": "TIER", "value": "warm"}])
    found = node(pod(hot, warm))
    assert WORDS_MOUNT in found["volumeMounts"]
    assert by_name(found["env"])["TIER"]["value"] == "hot"


def test_node_cannot_write_to_the_clusters_storage_or_take_its_settings_file():
    claims = [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in ("words", "logs", "data", "own")]
    paths = {"words": "config/words", "logs": "logs", "own": "data", "file": "config/elasticsearch.yml"}
    mounts = [{"name": name, "mountPath": f"{HOME}/{path}"} for name, path in paths.items()]
    found = pod(customized([*claims, {"name": "file", "configMap": {"name": "file"}}], volumeMounts=mounts))
    volumes = by_name(found["volumes"])
    mounted = by_name(node(found)["volumeMounts"])
    assert [name for name, volume in volumes.items() if "persistentVolumeClaim" in volume] == ["words"]
    assert mounted["words"]["readOnly"]
    assert ("emptyDir" in volumes["logs"], "ephemeral" in volumes["data"]) == (True, True)
    assert mounted["data"]["mountPath"] == f"{HOME}/data"
    assert not mounted.keys() & {"own", "file"}


def test_every_mount_has_a_volume():
    mounts = [{"name": name, "mountPath": f"/{name}"} for name in ("config", "data", "plugins")]
    found = pod(customized(before=[{"name": "fix", "image": "busybox", "volumeMounts": mounts}]))
    assert list(by_name(by_name(found["initContainers"])["fix"]["volumeMounts"])) == ["data", "plugins"]
    assert {"data", "plugins"} <= by_name(found["volumes"]).keys()


def test_node_reaches_s3_with_the_plugin_and_the_identity_of_the_cluster():
    destination = {"bucket": "backups", "webIdentity": {"roleArn": "arn:aws:iam::123456789012:role/search"}}
    desired = spec_of(version="2.19.6", distribution="opensearch", snapshots=[schedule(drill="@daily")])
    desired["snapshots"][0]["destination"] = destination
    job = drill(running(desired, snapshots=cluster().snapshots))
    found = job["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    assert list(by_name(found["initContainers"])) == ["settings", "plugins", "s3-access", "elasticsearch"]
    assert by_name(node(found)["env"])["AWS_ROLE_ARN"]["value"].endswith("role/search")
