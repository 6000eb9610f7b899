"""Which release a cluster runs, and whether its spec asks for one that has not begun. Pure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

import msgspec

from common.control.admission import OperationType
from common.control.plan import Apply, Plan
from common.control.reporting.operation_status import is_reported_running
from common.control.spec import accepted_spec
from common.features.rehearsal.upgrade.api import how_to_turn_off
from common.features.rehearsal.upgrade.policy import VERSION, Release, UpgradePolicy, describe
from common.json_types import JsonDict, JsonMapping
from common.keys import core_keys
from common.kube.objects import Object, Pod, PodSpec, StatefulSet
from common.kube.resource import STATEFUL_SET
from common.manifests.document import value_at
from common.resources.kind import CustomResource, Problem
from common.workload.manifests import decode_or_none
from common.workload.payload import WorkloadSpec, decode_spec
from common.workload.registry import image_tag

NOT_REHEARSED = "UpgradeNotRehearsed"


@dataclass(frozen=True)
class Releases:
    """A cluster with its submitted spec, and the objects that show what it runs."""

    policy: UpgradePolicy
    resource: CustomResource
    stateful_sets: Sequence[StatefulSet]
    pods: Sequence[Pod]
    pvcs: Sequence[Object]

    @cached_property
    def desired_spec(self) -> JsonDict:
        """The submitted spec."""
        return msgspec.json.decode(self.resource.spec_json, type=JsonDict)

    @cached_property
    def current_spec(self) -> JsonDict:
        """The last accepted spec, which is empty if there is none.

        A version that was accepted before the option was set may still be waiting, so the StatefulSets overrule it.
        """
        spec = self._accepted_spec
        if not spec.get("version") or len(self._deployed) != 1 or self._is_deployed(spec["version"]):
            return spec
        spec = {**spec, "version": min(self._deployed)}
        if spec.get("image"):
            spec["image"] = self._image(decode_spec(self.stateful_sets[0], WorkloadSpec).template.spec)
        return spec

    @cached_property
    def desired(self) -> Release:
        """The release of the submitted spec."""
        return self._release(self.desired_spec)

    @cached_property
    def current(self) -> Release:
        """The release that a new pod gets."""
        return self._release(self.current_spec)

    @property
    def settled(self) -> Release | None:
        """The last release that all pods were ready on."""
        return _recorded(self.resource, core_keys.SETTLED_RELEASE)

    @property
    def needs_rehearsal(self) -> bool:
        """Whether the spec asks for another release, other than to continue an upgrade or to go back from one."""
        if not self.current_spec or self.desired in (self.current, self.settled):
            return False
        return not (self._has_begun or self._is_first_start)

    @property
    def awaits_deployment(self) -> bool:
        """Whether the application has yet to put the desired version into a StatefulSet."""
        return bool(self._deployed) and not self._is_deployed(self.desired[VERSION])

    def is_deployed_by(self, plan: Plan) -> bool:
        """Whether a plan puts the desired version into a StatefulSet."""
        applied = (step.action.object for step in plan.steps if isinstance(step.action, Apply))
        stateful_sets = (manifest for manifest in applied if manifest["kind"] == STATEFUL_SET.kind)
        versions = (value_at(one, "metadata", "annotations", self.policy.version_annotation) for one in stateful_sets)
        return any(_number(str(version)) == _number(self.desired[VERSION]) for version in versions)

    @property
    def is_rolled_out(self) -> bool:
        """Whether all pods are ready on the desired release."""
        if not self.pods or self.desired != self._release(self._accepted_spec) or self.awaits_deployment:
            return False
        if any(found.status.observed_generation < found.metadata.generation for found in self.stateful_sets):
            return False
        templates = (decode_spec(found, WorkloadSpec).template.spec for found in self.stateful_sets)
        tags = {image_tag(self._image(template)) for template in templates}
        return self._running_tags == tags and all(pod.ready for pod in self.pods)

    @property
    def problem(self) -> Problem | None:
        """Why a resource without an accepted spec may not start on existing data: there is no spec to wait with."""
        if self.current_spec:
            return None
        recorded = list(filter(None, (_recorded(pvc, core_keys.DATA_RELEASE) for pvc in self.pvcs)))
        if not recorded and self._deployed:
            recorded = [{VERSION: min(self._deployed)}] if self.awaits_deployment else [self.desired]
        if self.desired in recorded:
            return None
        turn_off = how_to_turn_off(self.resource)
        if recorded:
            message = (
                f"The existing data was last used with {describe(recorded[0])}. Start the cluster with that and its "
                f"previous settings, and then repeat the edit. To upgrade without a rehearsal, {turn_off}."
            )
            return Problem(NOT_REHEARSED, message)
        if not self._earlier_pvcs or self._runs(self.desired.get(VERSION, "")):
            return None
        message = (
            f"PVC {self._earlier_pvcs[0]} is older than this resource, and does not record the version that used it. "
            f"Make sure that spec.version is that version, and {turn_off} until the cluster has started."
        )
        return Problem(NOT_REHEARSED, message)

    @cached_property
    def _accepted_spec(self) -> JsonDict:
        return decode_or_none(accepted_spec.accepted_json(self.resource), dict) or {}

    @cached_property
    def _deployed(self) -> set[str]:
        name = self.policy.version_annotation
        return {version for found in self.stateful_sets if (version := found.metadata.annotations.get(name))}

    @property
    def _running_tags(self) -> set[str]:
        return {image_tag(image) for pod in self.pods if (image := self._image(pod.spec))}

    @property
    def _earlier_pvcs(self) -> list[str]:
        """A restore can create PVCs before their cluster."""
        created = self.resource.metadata.creation_timestamp
        older = (pvc.metadata for pvc in self.pvcs if pvc.metadata.creation_timestamp < created)
        return [pvc.name for pvc in older if core_keys.RESTORE_UID not in pvc.annotations]

    @property
    def _has_begun(self) -> bool:
        version = self.desired.get(VERSION, "")
        accepted = self._release(self._accepted_spec).get(VERSION, "")
        return _number(version) != _number(accepted) and (self._is_deployed(version) or self._runs(version))

    @property
    def _is_first_start(self) -> bool:
        """There is no data to protect yet, and the edit may be what lets the pods start."""
        is_creating = is_reported_running(self.resource, OperationType.CREATE)
        return is_creating and self.settled is None and not self._earlier_pvcs

    def _release(self, spec: JsonMapping) -> Release:
        """A spec without a version keeps the deployed one."""
        newest = max(self._deployed, key=_number, default="")
        return self.policy.release({**spec, "version": spec.get("version") or newest})

    def _is_deployed(self, version: str) -> bool:
        return _number(version) in map(_number, self._deployed)

    def _runs(self, version: str) -> bool:
        return bool(version) and not self._running_tags.isdisjoint((version, f"v{version}"))

    def _image(self, pod: PodSpec) -> str:
        return next((container.image for container in pod.containers if container.name == self.policy.container), "")


def _recorded(found: Object, annotation: str) -> Release | None:
    return decode_or_none(found.metadata.annotations.get(annotation, ""), Release)


def _number(version: str) -> tuple[int, ...]:
    """A StatefulSet has the version as three numbers, without a suffix such as -rc.0."""
    numbers = map(int, re.findall("[0-9]{1,9}", version.partition("-")[0]))
    return (*numbers, 0, 0, 0)[:3]
