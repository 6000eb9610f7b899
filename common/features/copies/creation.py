"""Decides what keeps clients away from a copy that a restore is about to create, and its class. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import product

import msgspec
from msgspec.structs import replace

from common.control.verdict import CLASS_APPLIED
from common.features.backups.one_time.restore import NewCopy
from common.features.rehearsal.selectors import Selector
from common.json_types import JsonMapping
from common.kube.resource import SERVICE
from common.resources.class_meta import CLASS_NAME, Origin
from common.resources.kind import CustomResource
from common.workload.mounts import walk
from common.workload.names import INSTANCE_LABEL

Labels = Mapping[str, str]
_POD_METADATA = (("commonMetadata",), ("podMetadata",), ("podTemplate", "metadata"))


def new_copy(original: str, template: JsonMapping, generated: Labels, selectors: Iterable[Selector]) -> NewCopy:
    """Hide as few of the user's labels as it takes, because admission and network policies may require them.

    `generated` are the labels that the operator gives the pods of the copy, which cannot be hidden.
    """
    user_labels = [{}, *_pod_labels(template)]
    hidden: set[str] = set()
    blocker = ""
    for selector in selectors:
        if not _selects(selector, generated, user_labels, hidden):
            continue
        if keys := selector.required_keys - generated.keys():
            hidden.add(min(keys))
        elif selector.kind == SERVICE:
            blocker = (
                f"{selector.subject} would send clients to the copy of {original}. Add the label {INSTANCE_LABEL} of "
                "its pods to its selector; the restore then continues."
            )
    return NewCopy(original=original, hidden_labels=tuple(sorted(hidden)), blocker=blocker)


def with_class(copy: NewCopy, template: JsonMapping, original: CustomResource | None) -> NewCopy:
    """Pass on the original's class, unless that is gone or unusable: a restore must not wait for the class's owner."""
    has_schedules = bool(template.get("snapshots"))
    if (named := template.get(CLASS_NAME)) is not None or original is None:
        return replace(copy, inherits_schedules=bool(named) and not has_schedules)
    record = original.class_record
    if record is None or original.class_name == "" or original.condition(CLASS_APPLIED).get("status") == "False":
        return copy
    return replace(
        copy,
        class_origin=msgspec.json.encode(Origin(record.name)).decode(),
        inherits_schedules=not has_schedules and original.own_fields.get("snapshots") != [],
    )


def _pod_labels(template: JsonMapping) -> Iterator[Labels]:
    for path, value in walk(template, ("spec",)):
        if path[-1] == "labels" and any(path[-1 - len(end) : -1] == end for end in _POD_METADATA) and value:
            yield value


def _selects(selector: Selector, generated: Labels, user_labels: Sequence[Labels], hidden: set[str]) -> bool:
    """A pod has the labels of its template and the common ones."""
    merged = ({**one, **other} for one, other in product(user_labels, repeat=2))
    visible = ({key: value for key, value in labels.items() if key not in hidden} for labels in merged)
    return any(selector.selects({**labels, **generated}) for labels in visible)
