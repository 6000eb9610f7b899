"""A revoked API key never works again through the Service, whatever brings its index back."""

import base64

import msgspec
import pytest

from common.kube.resource import SECRET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of
from common.testing.kubernetes.pods import data_of
from es_operator.api import v1_restore
from es_operator.auth.objects import parse_realm
from tests.conformance.es import jobs
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.es.nodes import Nodes
from tests.support.es.sources import secret
from tests.support.simulation.es.http_api import error

APP = {"name": "app", "passwordSecret": {"name": "app"}, "roles": ["viewer"]}


class NodesWithApiKeys(Nodes):
    def __init__(self, kubernetes):
        super().__init__(kubernetes)
        self.keys = {}
        """When the valid key of each user was created."""
        self.has_security_index = True
        self.reloads = True
        self._realms = {}

    def _reload(self, pod):
        super()._reload(pod)
        if self.reloads:
            self._realms[pod] = data_of(self.kubernetes.api, SECRET, "db-es-users")

    def send(self, pod, method, path, body):
        if path.startswith("/_security/user/_privileges"):
            realm = parse_realm({name: text.encode() for name, text in self._realms[pod].items()})
            roles = (realm.roles[name] for name in realm.users["triad-operator"].roles)
            return 200, {"indices": [entry for role in roles for entry in role["indices"]]}
        if "/.security*" in path:
            return 200, {"metadata": {"indices": {".security-7": {"settings": {"index": {"uuid": "security"}}}}}}
        if not path.startswith("/_security/"):
            return super().send(pod, method, path, body)
        if not self.has_security_index:
            return error(503, "unavailable_shards_exception", "at least one primary shard is unavailable")
        if method == "GET":
            keys = ({"username": name, "creation": time * 1000} for name, time in self.keys.items())
            return 200, {"api_keys": [key | {"invalidated": False} for key in keys]}
        if path == "/_security/api_key":
            self.keys.pop(msgspec.json.decode(body)["username"], None)
        return 200, {}


class WithApiKeys(ElasticsearchAdapter):
    def __init__(self, kubernetes):
        super().__init__(kubernetes)
        self.nodes = self.clusters[jobs.NAME] = NodesWithApiKeys(kubernetes)
        self.forbidden = set()
        """The users whose key no client may be able to use."""
        self.saved_keys = {}

    def manifest(self):
        self.api.create(secret("app", {}, {"password": b"first"}))
        manifest = super().manifest()
        manifest["spec"]["auth"] = {"users": [APP]}
        return manifest

    def run_job(self, pod):
        if pod.container["name"] == "restore":
            yield 1.0  # the start of the container
            self.nodes.keys = dict(self.saved_keys)
        return (yield from self.jobs.run(pod))

    def tick(self):
        super().tick()
        if self.nodes.responds("db-es"):
            assert self.forbidden.isdisjoint(self.nodes.keys)


@pytest.fixture
def scenario():
    with open_scenario(WithApiKeys) as scenario:
        scenario.user.submit()
        scenario.settle()
        scenario.adapter.nodes.keys = dict.fromkeys(("app", "elastic"), scenario.kubernetes.now)
        yield scenario


def rotate(scenario):
    password = base64.b64encode(b"second").decode()
    scenario.kubernetes.api.patch(SECRET, "app", {"data": {"password": password}})


def hibernate(scenario):
    scenario.request("hibernate")
    assert scenario.wait(600, lambda: not scenario.adapter.nodes.es.running)


def test_rotation_invalidates_the_keys_of_its_user_and_spares_the_next_one(scenario):
    nodes = scenario.adapter.nodes
    rotate(scenario)
    assert scenario.wait(5, lambda: nodes.keys.keys() == {"elastic"})
    scenario.wait(60)
    assert condition_of(scenario.user.cluster, "Progressing")["status"] == "False"
    nodes.keys["app"] = scenario.kubernetes.now
    scenario.wait(600)
    assert nodes.keys.keys() == {"app", "elastic"}


def test_key_from_a_node_that_still_has_the_previous_password_is_invalidated(scenario):
    nodes = scenario.adapter.nodes
    nodes.reloads = False
    rotate(scenario)
    scenario.wait(90)
    assert condition_of(scenario.user.cluster, "Progressing")["reason"] == "PasswordSpreads"
    nodes.keys["app"] = scenario.kubernetes.now
    scenario.wait(300)
    assert nodes.keys.keys() == {"elastic"}
    assert condition_of(scenario.user.cluster, "Progressing")["status"] == "False"


def test_resumed_cluster_opens_only_after_the_revocation(scenario):
    nodes = scenario.adapter.nodes
    hibernate(scenario)
    scenario.user.edit({"spec": {"auth": None}})
    scenario.adapter.forbidden = {"app"}
    nodes.has_security_index = False
    scenario.request("resume")
    scenario.wait(300)
    assert "The API keys cannot be listed" in condition_of(scenario.user.cluster, "Available")["message"]
    nodes.has_security_index = True
    scenario.settle()
    assert nodes.responds("db-es")
    assert nodes.keys.keys() == {"elastic"}


def test_lost_security_index_keeps_no_cluster_closed_that_has_revoked_nothing(scenario):
    hibernate(scenario)
    scenario.adapter.nodes.has_security_index = False
    scenario.request("resume")
    scenario.settle()
    assert scenario.adapter.nodes.responds("db-es")


def test_recreated_cluster_opens_only_after_the_revocation(scenario):
    nodes = scenario.adapter.nodes
    scenario.kubernetes.api.delete(scenario.user.resource, "db")
    assert scenario.wait(600, lambda: not nodes.es.running)
    rotate(scenario)
    scenario.adapter.forbidden = {"app"}
    nodes.has_security_index = False
    scenario.user.submit()
    scenario.wait(300)
    nodes.has_security_index = True
    scenario.settle()
    assert nodes.responds("db-es")
    assert nodes.keys.keys() == {"elastic"}


def test_clients_wait_while_a_restore_brings_revoked_keys_back(scenario):
    nodes = scenario.adapter.nodes
    scenario.adapter.saved_keys = dict(nodes.keys)
    rotate(scenario)
    scenario.wait(60)
    scenario.adapter.forbidden = {"app"}
    name = scenario.user.run(v1_restore.KIND.resource, {"clusterName": "db", "featureStates": ["security"]})
    scenario.settle()
    assert scenario.kubernetes.api.require(v1_restore.KIND.resource, name)["status"]["phase"] == "Succeeded"
    assert nodes.responds("db-es")
    assert nodes.keys.keys() == {"elastic"}
