"""Derives the copy and its edit from the original, once. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import product
from typing import NamedTuple

from msgspec.structs import replace

from common.control.plan import Refused
from common.control.reporting.status import merge_patch
from common.features.backups.one_time.restore import without_nulls
from common.features.backups.workloads.job_pods import AZURE_IDENTITY_LABEL
from common.features.rehearsal.application import RehearsalApplication
from common.features.rehearsal.edits import null_fields, omitted_fields
from common.features.rehearsal.isolation import CopySpec, Isolation
from common.features.rehearsal.network import copy_network
from common.features.rehearsal.observation import Original, RehearsalObservation
from common.features.rehearsal.progress import noting
from common.features.rehearsal.record import Record
from common.features.rehearsal.selectors import HARMFUL_KINDS, Selector, placement_selectors
from common.json_types import JsonDict
from common.kube.resource import NETWORK_POLICY
from common.resources.class_meta import CLASS_NAME, class_sequence
from common.resources.kind import MAX_LABEL_LENGTH
from common.text import format_names
from common.workload.manifests import object_metadata, owner_reference, to_unstructured
from common.workload.names import INSTANCE_LABEL
from common.workload.pod_template import as_mapping
from common.workload.rehearsal_copy import REHEARSAL_DEADLINE, REHEARSAL_UID, copy_name


class _Isolated(NamedTuple):
    copy: CopySpec
    isolation: Isolation

    @property
    def pods(self) -> list[Mapping[str, str]]:
        """The labels of each type of pod, with all those of the user that any pod has."""
        kept = {key: value for labels in self.isolation.kept_labels for key, value in labels.items()}
        return [{**kept, **generated} for generated in self.copy.pod_labels]

    def selected_pods(self, selector: Selector) -> Iterator[Mapping[str, str]]:
        """Yield the generated labels of the selected pods. A pod has those of a template and the common ones, too."""
        user_labels = [{}, *self.isolation.kept_labels]
        for generated in self.copy.pod_labels:
            if any(selector.selects({**a, **b, **generated}) for a, b in product(user_labels, repeat=2)):
                yield generated

    def is_selected(self, selector: Selector) -> bool:
        return next(self.selected_pods(selector), None) is not None


def pinned(app: RehearsalApplication, observed: RehearsalObservation, original: Original) -> RehearsalObservation:
    """Return the observation with the record and the status of a rehearsal that starts. Raises Refused."""
    meta = observed.resource.metadata
    if observed.resource.spec.check is not None and len(meta.name) > MAX_LABEL_LENGTH:
        message = f"metadata.name is a label of the check. Use a name of at most {MAX_LABEL_LENGTH} characters."
        raise Refused("NameTooLong", message, field="metadata.name")
    template = app.plain_spec(observed.resource.spec.template)
    current = without_nulls({**original.spec, CLASS_NAME: None})
    edited = without_nulls({**template, CLASS_NAME: None})
    before, after = _isolate(app, observed, original, current, edited)
    manifest = _manifest(app, observed, original, before.copy)
    edited_manifest = _manifest(app, observed, original, after.copy)
    edit = merge_patch(manifest, edited_manifest)
    omitted = omitted_fields((current, edited), (manifest["spec"], edited_manifest["spec"]))
    if omitted and not edit:
        message = f"The edit changes only {format_names(omitted)}, which the copy cannot take over. Use `triad plan`."
        raise Refused("NothingToRehearse", message)
    network = copy_network(app.operator, observed.resource, original, [*before.pods, *after.pods])
    record = Record(
        manifest=manifest,
        edit=edit,
        policies=tuple(_with_common_metadata(policy, manifest) for policy in network.policies),
        omitted_fields=tuple(omitted),
        original_generation=original.resource.metadata.generation,
        original_class_sequence=class_sequence(original.resource.metadata),
    )
    status = replace(
        observed.status,
        copy_name=copy_name(meta.uid),
        cluster_uid=original.resource.metadata.uid,
        from_version=app.version(manifest["spec"]),
        to_version=app.version(edited_manifest["spec"]),
    )
    return noting(
        replace(observed, record=record, status=status),
        *(f"The edit of {field} is not rehearsed" for field in omitted),
        *before.isolation.unchecked,
        *after.isolation.unchecked,
        *(f"{field} is not null in the copy" for field in (*null_fields(original.spec), *null_fields(template))),
        *network.report,
        *_check_differences(observed),
    )


def _isolate(
    app: RehearsalApplication, observed: RehearsalObservation, original: Original, *specs: JsonDict
) -> list[_Isolated]:
    """Drop as few of the user's labels as it takes, because admission and network policies may require them."""
    options = observed.resource.spec
    dropped: set[str] = set()

    def isolate(spec: JsonDict) -> _Isolated:
        isolation = Isolation(
            original=original.resource,
            copy_name=copy_name(observed.resource.metadata.uid),
            members=options.members,
            current=specs[0],
            edited=specs[-1],
            has_check=options.check is not None,
            selected_labels=frozenset(dropped),
            trust=original.trust,
            pull_secrets=original.pull_secrets,
        )
        return _Isolated(app.isolate(to_unstructured(spec), original.source, isolation), isolation)

    policies = [selector for selector in original.selectors if selector.kind == NETWORK_POLICY]
    needed = set(AZURE_IDENTITY_LABEL).union(*(policy.required_keys for policy in policies))
    selectors = [selector for selector in original.selectors if selector.kind != NETWORK_POLICY]
    selectors += placement_selectors(specs[0])
    for with_all_labels in [isolate(spec) for spec in specs]:
        for selector in selectors:
            for generated in with_all_labels.selected_pods(selector):
                keys = selector.required_keys - generated.keys()
                if keys and keys.isdisjoint(dropped):
                    dropped.add(min(keys - needed or keys))
    results = [isolate(spec) for spec in specs]
    for result in results:
        for selector in filter(result.is_selected, selectors):
            _refuse_if_harmful(selector)
            result.isolation.note(f"{selector.subject} also selects the copy")
    return results


def _refuse_if_harmful(selector: Selector) -> None:
    if selector.kind in HARMFUL_KINDS:
        raise Refused(
            "CopyNotIsolated",
            f"{selector.subject} would select the pods of the copy. Add the label {INSTANCE_LABEL} of its pods to its "
            "selector, and rehearse again.",
        )


def _check_differences(observed: RehearsalObservation) -> Iterator[str]:
    check = observed.resource.spec.check
    if check is not None and as_mapping(check.pod_template.get("spec")).get("hostNetwork"):
        yield "The check has hostNetwork, so no NetworkPolicy applies to it"


def _with_common_metadata(policy: JsonDict, copy: JsonDict) -> JsonDict:
    """A policy is created before the copy whose labels it would inherit, and admission policies may require those."""
    metadata = policy["metadata"]
    return {**policy, "metadata": {**metadata, "labels": {**copy["metadata"]["labels"], **metadata["labels"]}}}


def _manifest(
    app: RehearsalApplication, observed: RehearsalObservation, original: Original, copy: CopySpec
) -> JsonDict:
    meta = observed.resource.metadata
    resource = app.cluster_kinds[0].resource
    common = as_mapping(copy.spec.get("commonMetadata"))
    labels = {**common.get("labels", {}), **copy.labels}
    annotations = {
        **common.get("annotations", {}),
        **original.annotations,
        **copy.annotations,
        REHEARSAL_UID: meta.uid,
        REHEARSAL_DEADLINE: str(round(observed.now + observed.seconds_left)),
    }
    owner = owner_reference(app.kind.resource, meta)
    return {
        "apiVersion": resource.api_version,
        "kind": resource.kind,
        "metadata": object_metadata(meta.namespace, copy_name(meta.uid), labels, owner, annotations),
        "spec": without_nulls(to_unstructured(copy.spec)),
    }
