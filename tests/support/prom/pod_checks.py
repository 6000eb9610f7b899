"""Check that the pod of a resource starts: the API server accepts it, and its programs run and pass their probes."""

from __future__ import annotations

import json
import time
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

from kubernetes import client as official
from msgspec import inspect as types

from prom_operator.api.shared import SecretKey, SecretOrConfigMap
from tests.support.prom.observations import Cluster, applied
from tests.support.prom.sandbox import Manifest, Sandbox, sandbox
from tests.support.waiting import eventually

READY_LOGS = {
    "config-reloader": "Reload triggered|nothing to be watched",
    "thanos-sidecar": r'changing probe status"?.*status\W+ready',
}
"""What the containers without probes log once they have reached the server."""


def planned(resource: Manifest, referenced: Sequence[Manifest] = ()) -> list[Manifest]:
    """Return the objects that the operator creates for a resource in the namespace `default`.

    `referenced` has Secrets with stringData, and ConfigMaps.
    """
    cluster = Cluster(resource)
    for item in referenced:
        add = cluster.secret if item["kind"] == "Secret" else cluster.config_map
        add(item["metadata"]["name"], **item.get("stringData", item.get("data")))
    plan = cluster.plan(resource["metadata"]["name"], kind=resource["kind"])
    assert not plan.refused, plan.reasons
    return applied(plan)


def stateful_sets(objects: Iterable[Manifest]) -> list[Manifest]:
    """Return the StatefulSets among the objects."""
    return [item for item in objects if item["kind"] == "StatefulSet"]


def assert_accepted(api: Any, namespace: str, objects: Sequence[Manifest]) -> None:
    """Send the Services, the StatefulSets and their first pods to the API server as dry runs.

    A StatefulSet is validated less strictly than the pods that its controller creates.
    """
    core = official.CoreV1Api(api)
    apps = official.AppsV1Api(api)
    eventually(lambda: core.list_namespaced_service_account(namespace).items, lambda: "no default ServiceAccount")
    creates = {"Service": core.create_namespaced_service, "StatefulSet": apps.create_namespaced_stateful_set}
    requests = [(creates[item["kind"]], item) for item in objects if item["kind"] in creates]
    requests += [(core.create_namespaced_pod, _first_pod(item)) for item in stateful_sets(objects)]
    for create, item in requests:
        body = {**item, "metadata": {**item["metadata"], "namespace": namespace}}
        try:
            create(namespace, body, dry_run="All", field_validation="Strict", _preload_content=False).read()
        except official.ApiException as error:
            raise AssertionError(json.loads(error.body)["message"]) from None


def _first_pod(stateful_set: Manifest) -> Manifest:
    spec = stateful_set["spec"]
    name = f"{stateful_set['metadata']['name']}-0"
    claims = [item["metadata"]["name"] for item in spec.get("volumeClaimTemplates", ())]
    volumes = [{"name": claim, "persistentVolumeClaim": {"claimName": f"{claim}-{name}"}} for claim in claims]
    pod = spec["template"]["spec"]
    identity = {"hostname": name, "subdomain": spec["serviceName"], "volumes": [*volumes, *pod["volumes"]]}
    return {"metadata": {**spec["template"]["metadata"], "name": name}, "spec": {**pod, **identity}}


def start_all(pod: Sandbox) -> None:
    """Start the containers in order, and wait until each one works."""
    pod.initialize()
    for container in pod.spec["containers"]:
        if "--reload-method=signal" in container.get("args", ()):
            time.sleep(1)  # it would miss a reload in the second of the server's start, and wait for its timeout
        pod.start(container)
    for name in pod.processes.keys() & READY_LOGS.keys():
        pod.until_logged(name, READY_LOGS[name])


def assert_starts(objects: Sequence[Manifest], folder: Path) -> None:
    """Run the first pod of the last StatefulSet. `objects` includes the Secrets and ConfigMaps that it refers to."""
    with sandbox(stateful_sets(objects)[-1], objects, folder) as pod:
        start_all(pod)


def unset_fields(spec_type: type, specs: Iterable[Manifest], skipped: Iterable[str] = ()) -> list[str]:
    """Return the fields of a type that none of the specs sets, apart from those at or below the `skipped` paths."""
    known = types.type_info(spec_type)
    exempt = tuple(f"{path}." for path in skipped)
    used = {path for spec in specs for path in _set_paths(spec, "")}
    return [path[:-1] for path in _declared_paths(known, "") if path not in used and not path.startswith(exempt)]


def _declared_paths(type_: Any, path: str) -> Iterator[str]:
    match type_:
        case types.Metadata(type=inner) | types.VarTupleType(item_type=inner) | types.ListType(item_type=inner):
            yield from _declared_paths(inner, path)
        case types.UnionType(types=options):
            yield from _declared_paths(next(item for item in options if not isinstance(item, types.NoneType)), path)
        case types.StructType(cls=cls, fields=fields) if not issubclass(cls, SecretKey | SecretOrConfigMap):
            for field in fields:
                yield from _declared_paths(field.type, f"{path}{field.encode_name}.")
        case _:
            yield path


def _set_paths(value: Any, path: str) -> Iterator[str]:
    yield path
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from _set_paths(inner, f"{path}{name}.")
    elif isinstance(value, list):
        for inner in value:
            yield from _set_paths(inner, path)
