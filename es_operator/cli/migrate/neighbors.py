"""Accounts for the objects around a source's nodes: autoscalers, and the rest of a Helm release."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import SECRET, STATEFUL_SET, Resource
from common.sdk.helm import ReleaseRecord, UnreadableRecord, decode_record, newest_record, record_selector
from common.sdk.kube import Forbidden
from es_operator.cli.migrate.source import Context, SourceNodes
from es_operator.takeover.control import AUTOSCALERS_NOT_CHECKED, autoscaler_problems
from es_operator.takeover.observe_control import AUTOSCALER, parse_autoscaler

_ECK_AUTOSCALER = Resource(
    "autoscaling.k8s.elastic.co", "v1alpha1", "ElasticsearchAutoscaler", "elasticsearchautoscalers"
)
_REFERABLE_KINDS = ("ConfigMap", "Secret", "ServiceAccount")


def check_autoscalers(context: Context, sets: list[SourceNodes]) -> None:
    """Block on whatever would change the number of nodes."""
    names = [nodes.stateful_set["metadata"]["name"] for nodes in sets]
    try:
        autoscalers = map(parse_autoscaler, context.api.list_(AUTOSCALER, context.namespace))
        for problem in autoscaler_problems(autoscalers, names, context.namespace):
            context.block(problem)
    except Forbidden:
        context.result.steps.append(AUTOSCALERS_NOT_CHECKED)
    if sets[0].origin.tool == "ECK":
        _check_eck_autoscalers(context, sets[0].origin.name)


def _check_eck_autoscalers(context: Context, cluster: str) -> None:
    try:
        autoscalers = context.api.list_(_ECK_AUTOSCALER, context.namespace)
    except Forbidden:
        context.result.steps.append(f"Listing {_ECK_AUTOSCALER.plural} is forbidden. Delete any of this cluster.")
        return
    for found in autoscalers:
        if found["spec"]["elasticsearchRef"].get("name") == cluster:
            context.block(
                f"{_ECK_AUTOSCALER.kind} {found['metadata']['name']} would no longer scale the cluster. Delete it, "
                "and set storage.maxSize to let the volumes grow."
            )


def report_releases(context: Context, sets: list[SourceNodes]) -> None:
    """Name the chart's objects that the manifest neither replaces nor uses. Those of a parent chart are skipped."""
    for release in dict.fromkeys(nodes.origin.name for nodes in sets):
        record = _read_record(context, release)
        if record is None:
            context.lose(
                f"The other objects of release {release}, such as an Ingress or a NetworkPolicy. They were not "
                "checked, because Helm's record of it cannot be read in this namespace."
            )
            continue
        own = (record.find(STATEFUL_SET.kind, nodes.stateful_set["metadata"]["name"]) for nodes in sets)
        objects = {(o.kind, o.name) for found in own if found for o in record.objects_of(found.subchart)}
        if rest := sorted(objects - context.converted - set(_references(context.result.manifest))):
            names = ", ".join(f"{kind} {name}" for kind, name in rest)
            context.lose(f"These objects stay in release {release}, and are deleted with it: {names}.")


def _read_record(context: Context, release: str) -> ReleaseRecord | None:
    try:
        secrets = context.api.list_(SECRET, context.namespace, record_selector(release))
        name = newest_record({found["metadata"]["name"]: found["metadata"]["labels"] for found in secrets})
        return decode_record(context.secret(name)) if name else None
    except Forbidden, UnreadableRecord:
        return None


def _references(value: object, field: str = "") -> Iterator[tuple[str, str]]:
    """Yield the kind and name of the objects that a part of the manifest refers to."""
    if isinstance(value, dict):
        for name, part in value.items():
            yield from _references(part, field if name == "name" else name)
    elif isinstance(value, list):
        for item in value:
            yield from _references(item, field)
    elif isinstance(value, str):
        yield from ((kind, value) for kind in _REFERABLE_KINDS if kind.lower() in field.lower())
