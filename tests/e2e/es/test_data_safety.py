"""S3 keys without the plugin, against a real Elasticsearch node."""

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import SETTLED_WITHIN
from tests.e2e.es.test_snapshots import ALL, await_reason


def test_a_node_without_the_s3_plugin_still_starts_after_a_schedule_is_added(search, bucket, kubeconfig):
    make_images(kubeconfig, "elasticsearch-6.8.23")
    search.create(ALL, version="6.8.23")
    search.edit(snapshots=[{"name": "daily", "schedule": "@daily", "destination": bucket.destination()}])
    await_reason(search, "PluginMissing")
    ((name, pod),) = search.pods().items()
    search.kill(name)

    def restarted():
        again = search.pods().get(name, pod)["metadata"]["uid"] != pod["metadata"]["uid"]
        starts = search.condition("ElasticsearchStarts")
        assert starts.get("status") != "False", starts
        return State(again and search.answers() == ("green", 1), str(search.answers()))

    eventually(restarted, SETTLED_WITHIN, "the node to start again")
