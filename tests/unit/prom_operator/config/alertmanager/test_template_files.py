"""Template files are checked and copied. tests/integration/prom/test_template_files.py runs Alertmanager with them."""

import asyncio
import base64
import gzip

import msgspec
import pytest
import yaml

from common.control.commands.cli import main
from common.control.key import Key
from prom_operator.api.alertmanager import KIND
from prom_operator.cli.forecast import prepare
from prom_operator.operator import operator
from tests.support.prom.alertmanager import BASE_CONFIG, config_text
from tests.support.prom.deployed import condition
from tests.support.prom.handover import AdoptedCluster
from tests.support.prom.observations import alertmanager, applied, find_applied
from tests.support.prom.template_sources import BROKEN, SOURCES, VALID, WithTemplate

GENERATED = "alertmanager-a-generated"
SUB_PATH = {
    "volumes": [{"name": "v", "configMap": {"name": "t"}}],
    "volumeMounts": [{"name": "v", "mountPath": "/mine/y.tmpl", "subPath": "x.tmpl"}],
}
ALL_SOURCES = SOURCES | {"subPath": ("/mine/y.tmpl", SUB_PATH), "..data": ("/etc/alertmanager/config/**/*.tmpl", {})}


def patterns(plan):
    return yaml.safe_load(config_text(plan))["templates"]


def loaded(plan):
    data = find_applied(plan, "Secret", GENERATED)["data"]
    return [base64.b64decode(data[path.removeprefix("/etc/alertmanager/config/")]) for path in patterns(plan)]


@pytest.mark.parametrize("source", ALL_SOURCES)
def test_broken_template_is_refused_and_the_previous_one_stays(source):
    world = WithTemplate(*ALL_SOURCES[source], VALID)
    first = world.reconcile()
    world.write(BROKEN)
    plan = world.reconcile()
    assert ([reason.code for reason in plan.reasons], applied(plan)) == (["InvalidTemplate"], [])
    assert loaded(first) == [VALID.encode()]
    world.write("fixed")
    assert loaded(world.reconcile()) == [b"fixed"]


def test_files_keep_the_order_in_which_they_override_each_other():
    world = WithTemplate(SOURCES["configMaps"][0], {"configMaps": ["t-2", "t"]}, "first")
    world.config_map("t-2", b_tmpl="third", a_tmpl="second")
    assert loaded(world.reconcile()) == [b"first", b"second", b"third"]


@pytest.mark.parametrize("files", [{"x_tmpl": "the same name"}, {"y_tmpl": "x" * (1 << 20)}, None])
def test_pattern_stays_if_its_files_cannot_be_copied_or_are_missing(files):
    pattern = SOURCES["configMaps"][0]
    world = WithTemplate(pattern, {"configMaps": ["t", "u"]}, VALID)
    if files:
        world.config_map("u", **files)
    plan = world.reconcile()
    assert (patterns(plan), condition(plan, "ConfigurationChecked").status) == ([pattern], "False")


def test_other_volume_is_reported_as_not_checked():
    spec = {"volumes": [{"name": "v", "emptyDir": {}}], "volumeMounts": [{"name": "v", "mountPath": "/mine"}]}
    plan = WithTemplate("/mine/*", spec, BROKEN).reconcile()
    assert (patterns(plan), condition(plan, "ConfigurationChecked").status) == (["/mine/*"], "False")


def test_adopted_pods_get_copies_only_with_their_first_rollout():
    pattern, spec = SOURCES["configMaps"]
    world = AdoptedCluster("Alertmanager", spec)
    world.secret("alertmanager-x", **{"alertmanager.yaml": f"{BASE_CONFIG}templates: ['{pattern}']\n"})
    world.config_map("t", x_tmpl=VALID)

    def published_files():
        world.reconcile()
        data = world.live["Secret", "alertmanager-x-generated"]["data"]
        return [base64.b64decode(content) for key, content in data.items() if key != "alertmanager.yaml.gz"]

    assert (published_files(), world.adopted()) == ([], ["alertmanager-x"])
    world.edit(logLevel="debug")
    assert (published_files(), world.adopted()) == ([VALID.encode()], [])


def test_template_that_an_earlier_release_published_stops_only_rollouts():
    world = WithTemplate(*SOURCES["config Secret"], VALID)
    generated = find_applied(world.reconcile(), "Secret", GENERATED)
    data = {"alertmanager.yaml.gz": gzip.compress(world.config.encode())}
    world.put({**generated, "data": data})
    world.write(BROKEN)
    plan = world.reconcile()
    assert (plan.refused, condition(plan, "ConfigurationComplete").reason) == (False, "InvalidTemplate")
    world.put(alertmanager(logLevel="debug"))
    assert world.reconcile().refused


@pytest.mark.parametrize("source", ["config Secret", "configMaps"])
@pytest.mark.parametrize("text", [VALID, BROKEN])
def test_offline_plan_agrees_and_prints_no_template(source, text, tmp_path, capsys):
    objects = [{"apiVersion": "v1", **item} for item in WithTemplate(*SOURCES[source], text).user_objects]
    (tmp_path / "all.yaml").write_text(yaml.safe_dump_all([alertmanager(**SOURCES[source][1]), *objects]))
    assert bool(main(operator(), ["plan", "-f", str(tmp_path / "all.yaml"), "-o", "json"])) == (text == BROKEN)
    assert base64.b64encode(text.encode()).decode() not in capsys.readouterr().out


def test_live_plan_follows_the_configuration_to_a_binary_template():
    world = WithTemplate(*SOURCES["configMaps"], VALID)

    class Lookup:
        async def get(self, resource, namespace, name, type_):
            metadata = {"name": name, "uid": f"uid-{name}", "resourceVersion": "1"}
            secret = {"data": {"alertmanager.yaml": world.config.encode()}}
            content = secret if resource.kind == "Secret" else {"binaryData": {"x.tmpl": b"caf\xe9"}}
            return msgspec.json.decode(msgspec.json.encode({"metadata": metadata, **content}), type=type_)

        async def live(self, resource, namespace, name, type_):
            assert resource.kind == "PersistentVolumeClaim"

        async def derived(self, resource, namespace, key, read):
            """There is no default StorageClass."""
            return ""

    world.world.lookup = Lookup()
    world.operator = asyncio.run(prepare(world.world, [Key(KIND.key, "default", "a")]))
    assert loaded(world.reconcile()) == [b"caf\xe9"]
