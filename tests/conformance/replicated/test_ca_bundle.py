"""Every application publishes its CA, and keeps working if it cannot."""

import base64

import pytest

from common.kube.errors import Forbidden
from common.kube.resource import CONFIG_MAP, SECRET
from common.testing.conformance.scenario import open_scenario
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.replicated.adapter import Cache

pytestmark = pytest.mark.parametrize(
    ("adapter", "suffix"), [(Cache, "-ca"), (Etcd, "-ca"), (ElasticsearchAdapter, "-es-ca")]
)


def condition(scenario, type_):
    return next(found for found in scenario.user.cluster["status"]["conditions"] if found["type"] == type_)


def test_config_map_follows_a_rotation_whose_overlap_leaves_the_cluster_ready(adapter, suffix):
    with open_scenario(adapter) as scenario:
        api = scenario.kubernetes.api
        name = scenario.user.name + suffix
        scenario.request("create")
        scenario.settle()
        first = api.require(CONFIG_MAP, f"{name}-bundle")["data"]["ca.crt"]
        scenario.user.annotate("triad.dev/rotate-authority", "a")
        scenario.wait(600)
        newest = base64.b64decode(api.require(SECRET, name)["data"]["tls.crt"]).decode()
        assert api.require(CONFIG_MAP, f"{name}-bundle")["data"] == {"ca.crt": first + newest}
        assert condition(scenario, "ClientRestartRequired")["reason"] == "AuthorityRotated"
        assert condition(scenario, "Ready")["status"] == "True"
        assert not scenario.user.cluster["status"].get("operations")


def deny_bundles(manifest):
    if manifest["metadata"].get("name", "").endswith("-ca-bundle"):
        raise Forbidden(403, "Forbidden", "exceeded quota: configmaps")
    return manifest


@pytest.mark.parametrize("reason", ["NameTaken", "Forbidden"])
def test_taken_name_or_quota_is_reported_and_blocks_nothing(adapter, suffix, reason):
    with open_scenario(adapter) as scenario:
        api = scenario.kubernetes.api
        name = f"{scenario.user.name}{suffix}-bundle"
        if reason == "NameTaken":
            api.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"ca.crt": "x"}})
        else:
            api.policies.append(deny_bundles)
        before = api.get(CONFIG_MAP, name)
        for action in ("create", "scale-up"):
            scenario.request(action)
            scenario.wait(300)
            assert condition(scenario, "Ready")["status"] == "True"
        assert condition(scenario, "RecordsIncomplete")["reason"] == reason
        assert api.get(CONFIG_MAP, name) == before
