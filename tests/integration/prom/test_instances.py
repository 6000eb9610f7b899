"""Two operator instances share a namespace, and a resource moves between them with its annotation."""

from contextlib import ExitStack

from prom_operator.settings import CONTROLLER_ID
from tests.integration.prom.conftest import Process
from tests.support.waiting import eventually

SPEC = {"replicas": 0, "serviceMonitorSelector": {}}


def reloader_image(space, name):
    found = space.stateful_set(f"prometheus-{name}")
    return found and found.spec.template.spec.containers[1].image


def test_each_instance_reconciles_only_its_own_resources(space, kubeconfig, tmp_path):
    for name in ("first", "second", "foreign"):
        space.create("Prometheus", name, SPEC)
        space.edit("Prometheus", name, {"metadata": {"annotations": {CONTROLLER_ID: name}}})
    with ExitStack() as stack:
        for name in ("first", "second"):
            flags = (f"--namespaces={space.name}", f"--controller-id={name}", f"--prometheus-config-reloader={name}")
            stack.callback(Process(tmp_path / f"{name}.log", "--kubeconfig", kubeconfig, *flags).stop)
        for name in ("first", "second"):
            eventually(lambda name=name: space.condition(name, "Reconciled").get("status") == "True", space.versions)
            assert reloader_image(space, name) == name
        space.edit("Prometheus", "first", {"metadata": {"annotations": {CONTROLLER_ID: "second"}}})
        eventually(lambda: reloader_image(space, "first") == "second", space.versions)
    assert space.stateful_set("prometheus-foreign") is None
    assert "status" not in space.read("Prometheus", "foreign")
