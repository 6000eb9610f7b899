"""Rehearsals on real Elasticsearch nodes. The check Jobs inspect each copy from the inside."""

import pytest

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import KIND, NODE, V1, Search
from tests.e2e.es.test_config import IMAGE
from tests.e2e.es.test_opensearch import NODES
from tests.e2e.es.test_security import put_secret
from tests.e2e.recreation.destinations import Volume
from tests.e2e.rehearsal.harness import Original

pytestmark = [pytest.mark.long, pytest.mark.timeout(1500)]

DOCUMENTS = 20
UNUSED_PORT = "127.0.0.1:9399"
PERSISTENT = {"cluster.remote.stored.seeds": [UNUSED_PORT], "search.max_buckets": 1234}
CHECK = f"""
import base64, json, os, ssl, urllib.request

def get(path):
    login = os.environ["ELASTICSEARCH_USERNAME"] + ":" + os.environ["ELASTICSEARCH_PASSWORD"]
    headers = dict(authorization="Basic " + base64.b64encode(login.encode()).decode())
    request = urllib.request.Request(os.environ["ELASTICSEARCH_URL"] + path, headers=headers)
    trust = ssl.create_default_context(cafile=os.environ["ELASTICSEARCH_CA_FILE"])
    return json.load(urllib.request.urlopen(request, context=trust))

assert get("/orders/_count")["count"] == {DOCUMENTS}
assert not get("/_remote/info"), "the copy has a remote cluster"
assert not get("/_snapshot"), "the copy has a repository"
assert get("/_cluster/settings?flat_settings")["persistent"]["search.max_buckets"] == "1234"
assert get("/_template/orders")
"""


@pytest.fixture
def search(cluster, namespace, bucket):
    bucket.give_access(cluster, namespace)
    return Search(cluster, namespace)


@pytest.fixture
def original(cluster, namespace, bucket):
    return Original(cluster, namespace, bucket, (V1, KIND), (V1, "ElasticsearchRehearsal"))


@pytest.fixture
def volume(cluster, namespace):
    backups = Volume(cluster, namespace, encrypted=False)
    backups.give_access()
    return backups


def deploy(search, storage, *node_sets, **spec):
    schedule = {"name": "yearly", "schedule": "@yearly", "destination": storage.destination()}
    search.create(*(NODES | {"count": 1} | one for one in node_sets or [{}]), snapshots=[schedule], **spec)
    rest = search.rest()
    rest.ask("PUT", "/_cluster/settings", {"persistent": PERSISTENT}, timeout=60)
    rest.ask("PUT", "/_template/orders", {"index_patterns": ["orders"], "settings": {"number_of_shards": 1}}, 60)
    for number in range(DOCUMENTS):
        rest.ask("PUT", f"/orders/_doc/{number}", {"number": number}, timeout=60)
    return rest


def back_up(search):
    search.apply("ElasticsearchSnapshot", "now", {"clusterName": search.name})

    def finished():
        jobs = search.cluster.list_("batch/v1", "Job", search.namespace)
        status = search.read()["status"]
        return State(bool(status["snapshots"]) and all(job["status"].get("succeeded") for job in jobs), str(status))

    eventually(finished, 240, "the snapshot")
    return search.read()["status"]["snapshots"][0]


def rehearse(original, search, edit, script="", *, kill=False, **options):
    (cron_job,) = search.cluster.list_("batch/v1", "CronJob", search.namespace)
    image = cron_job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["image"]
    options["check"] = {"image": image, "command": ["python3", "-c", CHECK + script]}
    options["template"] = search.read()["spec"] | edit
    return original.run(lambda: original.create("edit", clusterName=search.name, **options), kill=kill)


def test_upgrade_passes_without_remote_clusters(original, search, bucket, kubeconfig):
    make_images(kubeconfig, "elasticsearch-9.2.0")
    node = {"name": "elasticsearch", "env": [{"name": "ES_SETTING_CLUSTER_REMOTE_ENV_SEEDS", "value": UNUSED_PORT}]}
    config = {"cluster": {"remote": {"file.seeds": [UNUSED_PORT]}}}
    rest = deploy(search, bucket, {"podTemplate": {"spec": {"containers": [node]}}}, config=config)
    assert rest.ask("GET", "/_remote/info").keys() == {"stored", "file", "env"}
    rest.ask("PUT", "/_component_template/base", {"template": {"settings": {"number_of_replicas": 0}}})
    rest.ask("PUT", "/_index_template/app", {"index_patterns": ["app-*"], "composed_of": ["base"]})
    snapshot = back_up(search)
    rest.ask("PUT", "/newer", timeout=60)

    status = rehearse(original, search, {"version": "9.2.0"}, 'get("/_index_template/app")', kill=True)

    assert (status["phase"], status["fromVersion"], status["toVersion"]) == ("Succeeded", "8.19.0", "9.2.0")
    assert status["killedIn"] == ["Pending", "Restoring", "Applying", "Verifying", "Checking", "CleaningUp"]
    assert (status["backup"], status["backupTime"]) == (snapshot["key"], snapshot["time"])
    assert f"{DOCUMENTS} documents in 1 index, and a search succeeds" in status["steps"][2]["message"]
    for name in ("cluster.remote.stored.seeds", "cluster.remote.file.seeds", "REMOTE_ENV_SEEDS", "original: newer"):
        assert name in str(status["unchecked"])


def test_setting_that_only_the_new_version_refuses_fails(original, search, bucket, kubeconfig, triad):
    make_images(kubeconfig, "elasticsearch-9.2.0")
    deploy(search, bucket, config={"client.type": "node"}, tls={"mode": "Disabled"})
    back_up(search)
    spec = search.read()["spec"] | {"version": "9.2.0"}
    edited = {"apiVersion": V1, "kind": KIND, "metadata": {"name": search.name}, "spec": spec}

    status = original.rehearse(triad, edited, kill=True)

    assert status["phase"] == "Failed"
    assert "unknown setting [client.type]" in status["message"]
    assert status["killedIn"] == ["Pending", "Restoring", "Applying", "CleaningUp"]


def test_smaller_copy_ignores_lifecycle_policies_and_allocation_filters(original, search, volume, kubeconfig):
    """The original polls its policies once a day, and the edit has the copy poll them every second."""
    make_images(kubeconfig, "elasticsearch-6.8.23-modules")
    hot = {"name": "hot", "roles": ["master", "data", "ingest"]}
    warm = {"name": "warm", "roles": ["data"], "config": {"node.attr.tier": "warm"}}
    config = {"indices.lifecycle.poll_interval": "1d"}
    rest = deploy(search, volume, hot, warm, version="6.8.23", image=IMAGE.format("6.8.23"), config=config)
    rest.ask("PUT", "/_ingest/pipeline/mark", {"processors": [{"set": {"field": "seen", "value": True}}]})
    rest.ask("PUT", "/_scripts/one", {"script": {"lang": "painless", "source": "1"}})
    policy = {"phases": {"delete": {"min_age": "30s", "actions": {"delete": {}}}}}
    rest.ask("PUT", "/_ilm/policy/expire", {"policy": policy})
    settings = {"lifecycle.name": "expire", "routing.allocation.require.tier": "warm", "number_of_shards": 1}
    rest.ask("PUT", "/expiring", {"settings": settings}, timeout=60)
    back_up(search)
    script = (
        'assert get("/_ilm/status")["operation_mode"] != "RUNNING"\n'
        'assert not get("/expiring/_ilm/explain")["indices"]["expiring"]["managed"]\n'
        'assert get("/_ingest/pipeline/mark") and get("/_scripts/one")["found"]\n'
        'assert get("/_cluster/health")["number_of_nodes"] == 1\n'
    )

    status = rehearse(original, search, {"config": {"indices.lifecycle.poll_interval": "1s"}}, script, members=1)

    assert status["phase"] == "Succeeded"
    assert "the settings and pods of warm are not checked" in str(status["unchecked"])


def test_index_that_no_longer_opens_fails_with_a_backup_on_a_volume(original, search, volume):
    put_secret(search, "words", stop="the")
    mount = {"name": "words", "mountPath": "/usr/share/elasticsearch/config/words"}
    pod = {
        "containers": [{"name": "elasticsearch", "volumeMounts": [mount]}],
        "volumes": [{"name": "words", "secret": {"secretName": "words"}}],
    }
    rest = deploy(search, volume, {"podTemplate": {"spec": pod}}, tls={"mode": "Disabled"})
    analyzer = {"type": "standard", "stopwords_path": "words/stop"}
    rest.ask("PUT", "/texts", {"settings": {"analysis.analyzer.default": analyzer}}, timeout=60)
    back_up(search)

    status = rehearse(original, search, {"nodeSets": [NODE | NODES]})

    assert status["phase"] == "Failed"
    assert "Shard texts[0] cannot be opened" in status["message"]
    assert "stopwords_path" in status["message"]
