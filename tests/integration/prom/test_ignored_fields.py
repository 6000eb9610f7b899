"""The API server keeps fields that our CRDs do not know, and the operator names them."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from kubernetes import client as official

from common.resources.shapes import Shape
from prom_operator.api.ignored import SHAPES
from prom_operator.operator import OPERATOR
from tests.integration.prom.conftest import GROUP, Process, Space
from tests.integration.prom.test_monitors import monitor_condition
from tests.support.waiting import eventually

KINDS = [kind for kind in (*OPERATOR.kinds, *OPERATOR.dependents) if kind.resource.group == GROUP]


def with_future_fields(shape: Shape, within: tuple[Shape, ...] = ()) -> Any:
    """Return a value in which every Struct is set, and has its required fields and an unknown one."""
    if shape.inner is not None:
        item = with_future_fields(shape.inner, within)
        return [item] if "array" in shape.json_types else {"key": item}
    if shape.fields is None:
        return shape.values[0] if shape.values else "1" if "string" in shape.json_types else 1
    wanted = () if shape in within else (n for n, s in shape.fields.items() if n in shape.required or has_struct(s))
    return {"future": {"a": 1}, **{name: with_future_fields(shape.fields[name], (*within, shape)) for name in wanted}}


def has_struct(shape: Shape) -> bool:
    return shape.fields is not None or (shape.inner is not None and has_struct(shape.inner))


def paths(value: Any, path: str = "spec") -> Iterator[str]:
    yield path
    for name, item in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
        yield from paths(item, f"{path}.{name}")


def test_no_crd_prunes_an_unknown_field_at_any_depth(api: Any, space: Space, start: Callable[..., Process]) -> None:
    start(space).stop()  # installs the CRDs
    assert len({kind.key for kind in KINDS}) == 10
    for kind in KINDS:
        resource = kind.resource
        spec = with_future_fields(SHAPES.of(kind.spec))
        body = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {"name": "a"}, "spec": spec}
        stored = official.CustomObjectsApi(api).create_namespaced_custom_object(
            GROUP, resource.version, space.name, resource.plural, body, dry_run="All"
        )
        assert set(paths(spec)) - set(paths(stored["spec"])) == set(), resource.kind


def test_fields_are_named_until_they_are_removed(space: Space, start: Callable[..., Process]) -> None:
    def message() -> str:
        return str(space.condition("p", "FieldsNotActedOn").get("message", "")).partition(": ")[2]

    start(space)
    space.create("ServiceMonitor", "m", {"selector": {}, "endpoints": [{"port": "a", "tlsConfig": {"future": 1}}]})
    space.create("Prometheus", "p", {"replicas": 0, "serviceMonitorSelector": {}, "tsdb": {"future": 1}})
    path = "spec.endpoints[0].tlsConfig.future"
    eventually(lambda: message() == f"spec.tsdb.future; in ServiceMonitor {space.name}/m: {path}", message)
    binding = eventually(lambda: monitor_condition(space, "m"))
    assert (binding["type"], binding["status"], binding["reason"]) == ("Accepted", "True", "NotActedOn")
    assert binding["message"].endswith(path)

    space.edit("Prometheus", "p", {"spec": {"tsdb": None}})
    space.edit("ServiceMonitor", "m", {"spec": {"endpoints": [{"port": "a"}]}})
    eventually(lambda: not message(), message)
    eventually(lambda: "reason" not in monitor_condition(space, "m"))
