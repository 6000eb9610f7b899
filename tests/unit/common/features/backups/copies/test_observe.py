import pytest
import yaml

from common.control.commands.offline import load_world
from common.control.reconcile.planner import compute_plan
from common.kube.resource import SECRET
from prom_operator.operator import OPERATOR as PROMETHEUS
from prom_operator.server.observe_views import REFERENCED_SECRET
from tests.support.planning import resource
from tests.unit.common.features.backups.copies.test_objects import COPY, SCHEDULE


@pytest.mark.parametrize(("name", "is_missing"), [("keys", False), ("other", True)])
async def test_secret_of_a_copy_is_found_in_the_cache_of_the_users_secrets(tmp_path, name, is_missing):
    storage = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
    manifests = [
        resource("PrometheusSnapshot", "h", SCHEDULE | {"prometheusName": "db", "copy": COPY}),
        resource("Prometheus", "db", {"enableAdminAPI": True, "storage": storage}, "monitoring.coreos.com/v1"),
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}},
    ]
    file = tmp_path / "world.yaml"
    file.write_text(yaml.safe_dump_all(manifests))
    world, (key, *_) = load_world(PROMETHEUS, [str(file)])
    world.offline = False
    world.store(REFERENCED_SECRET).put(world.store(SECRET).get("default", name))
    world.store(SECRET).discard("default", name)  # a running operator has only its own Secrets there
    plan = await compute_plan(PROMETHEUS, key, world.resource(key), world)
    (condition,) = (one for one in plan.conditions if one.type == "CopiesSucceed")
    assert (condition.reason == "SecretMissing") == is_missing
