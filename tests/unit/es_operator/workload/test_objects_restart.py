"""spec.restartedAt."""

from common.control.plan import Apply
from es_operator.analyze import analyze
from tests.support.es.observations import new, node_set, spec_of

SPEC = spec_of(node_set("m", 3, roles=["master"]), node_set("d", 2, roles=["data"]))


def restart_annotations(spec):
    manifests = (step.action.object for step in analyze(new(spec)).steps if isinstance(step.action, Apply))
    templates = (manifest["spec"]["template"] for manifest in manifests if manifest["kind"] == "StatefulSet")
    return [template["metadata"]["annotations"].get("kubectl.kubernetes.io/restartedAt") for template in templates]


def test_every_node_set_gets_the_value_as_text():
    assert restart_annotations(SPEC) == [None, None]
    for value in ("2026-12-26T10:00:00Z", "a: b\n# c"):
        assert restart_annotations({**SPEC, "restartedAt": value}) == [value, value]
