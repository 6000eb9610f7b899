"""An Elasticsearch cluster with TLS and a generated password survives the re-creation of its resource."""

from tests.e2e.es.conftest import KIND, NODE, Search
from tests.e2e.es.rest_client import RestClient
from tests.e2e.recreation.application import REQUEST_SECONDS, SCHEDULE, SCHEDULE_NAME, V1, Application
from tests.e2e.recreation.scenario import survive_recreation

PREFIX = "items"
RESTORED = "restored"


class ElasticsearchApplication(Application):
    api_version = V1
    kind = KIND
    name = "find"
    pod_selector = "app.kubernetes.io/instance=find,app.kubernetes.io/name=elasticsearch"

    def __init__(self, cluster, namespace, bucket):
        super().__init__(cluster, namespace, bucket)
        self.search = Search(cluster, namespace, self.name)

    def spec(self):
        return {
            "version": "8.19.0",
            "nodeSets": [NODE | {"name": "all", "count": 1, "storage": {"size": "256Mi"}}],
            "snapshots": [{"name": SCHEDULE_NAME, "schedule": SCHEDULE, "destination": self.bucket.destination()}],
        }

    def log_in(self):
        self.settle()
        self.login = self.search.login()
        assert self.login is not None
        self.connect()
        template = {"index_patterns": [f"{PREFIX}-*"], "template": {"settings": {"number_of_replicas": 0}}}
        self.rest.ask("PUT", f"/_index_template/{PREFIX}", template, timeout=60)

    def prepare(self):
        self.apply_original()
        self.log_in()
        self.rest.ask("PUT", f"/{PREFIX}-first/_doc/0", {"number": 0}, timeout=60)
        self.run_once("ElasticsearchSnapshot", "one", {"clusterName": self.name})
        restore = {
            "clusterName": self.name,
            "source": {"snapshotName": "one"},
            "indices": [f"{PREFIX}-first"],
            "rename": {"pattern": ".+", "replacement": RESTORED},
        }
        self.run_once("ElasticsearchRestore", "back", restore)
        self.rest.ask("DELETE", f"/{RESTORED}", timeout=60)

    def settle(self):
        self.search.settle()

    def connect(self):
        self.rest = RestClient(self.search.address(), self.login)

    def write(self, run, number):
        self.rest.ask("PUT", f"/{PREFIX}-{run}/_doc/{number}", {"number": number}, timeout=REQUEST_SECONDS)

    def stored(self, run):
        return self.rest.documents(f"{PREFIX}-{run}")


def test_elasticsearch_is_recreated(cluster, namespace, bucket):
    application = ElasticsearchApplication(cluster, namespace, bucket)
    survive_recreation(application)
    assert application.rest.ask("GET", f"/{RESTORED}*") == {}, "the restore ran again"
