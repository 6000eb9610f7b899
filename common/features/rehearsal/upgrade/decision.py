"""Whether a requested upgrade has passed its rehearsal, and the spec that is in effect until then. Pure."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

import msgspec
from msgspec.structs import replace

from common.control.plan import Manifest
from common.features.rehearsal.api import FAILED, SUCCEEDED, RehearsalOptions
from common.features.rehearsal.upgrade.api import RehearsalSettings
from common.features.rehearsal.upgrade.policy import VERSION
from common.features.rehearsal.upgrade.releases import Releases
from common.json_types import JsonDict
from common.operations.window import Window
from common.resources.decode import decode_spec, with_isolation
from common.resources.kind import CustomResource, Kind
from common.workload.manifests import json_digest, owner_reference, to_unstructured

_NAME_PREFIX_LENGTH = 40  # the whole name must be a label value
_NAME_DIGEST_LENGTH = 10


@dataclass(frozen=True)
class Upgrade:
    """A change of the release that needs a rehearsal."""

    releases: Releases
    settings: RehearsalSettings | str
    """A message if they are invalid."""
    rehearsals: Sequence[CustomResource]
    window: Window

    @property
    def description(self) -> str:
        """A noun phrase."""
        version = self.releases.desired.get(VERSION)
        is_new_version = version not in (None, self.releases.current.get(VERSION))
        return f"the upgrade to {version}" if is_new_version else "the change of the image"

    @cached_property
    def rehearsal_name(self) -> str:
        """The name of the automatic rehearsal. It changes with whatever could change the result."""
        releases = self.releases
        meta = releases.resource.metadata
        start = releases.policy.release(releases.current_spec)
        edit = releases.policy.waiting_fields(releases.desired_spec)
        digest = json_digest([meta.uid, start, edit, self.settings])[:_NAME_DIGEST_LENGTH]
        return f"{meta.name[:_NAME_PREFIX_LENGTH].rstrip('.')}-upgrade-{digest}"

    @cached_property
    def rehearsal(self) -> CustomResource | None:
        """The rehearsal that decides: one that has passed, or else the automatic one, or else one that is running."""
        matching = [one for one in self.rehearsals if self._meets_settings(one.spec) and self._is_same_edit(one)]
        own = [one for one in matching if one.metadata.name == self.rehearsal_name and self._is_automatic(one)]
        others = [one for one in matching if self._is_same_upgrade(one)]
        passed = (one for one in (*own, *others) if one.status.get("phase") == SUCCEEDED)
        running = (one for one in others if not is_finished(one) and not self._is_automatic(one))
        return next(iter((*passed, *own, *running)), None)

    @property
    def has_passed(self) -> bool:
        """Whether a rehearsal of this edit has succeeded."""
        return self.rehearsal is not None and self.rehearsal.status.get("phase") == SUCCEEDED

    @property
    def is_blocked(self) -> bool:
        """It also waits here for the window, or an evicted pod would start the old version with the new settings."""
        return not self.has_passed or self.window.is_closed

    @cached_property
    def held_spec(self) -> JsonDict:
        """The current spec with the immediate fields of the edit."""
        return self.releases.policy.with_immediate_fields(self.releases.current_spec, self.releases.desired_spec)

    @cached_property
    def without_upgrade(self) -> CustomResource:
        """The cluster as if only the immediate fields had been edited."""
        return _with_spec(self.releases.resource, self.held_spec)

    @cached_property
    def without_settings(self) -> CustomResource:
        """The cluster as if only the immediate fields, the version and the image had been edited."""
        releases = self.releases
        return _with_spec(releases.resource, releases.policy.with_version(self.held_spec, releases.desired_spec))

    def manifest(self, kind: Kind) -> Manifest:
        """Return the automatic rehearsal."""
        cluster = self.releases.resource
        meta = cluster.metadata
        options = {name: value for name, value in to_unstructured(self.settings).items() if value is not None}
        del options["beforeUpgrade"]
        target = next(field.encode_name for field in msgspec.structs.fields(kind.spec) if field.name == "cluster_name")
        owner = owner_reference(cluster.kind.resource, meta)
        return {
            "apiVersion": kind.resource.api_version,
            "kind": kind.resource.kind,
            "metadata": {"namespace": meta.namespace, "name": self.rehearsal_name, "ownerReferences": [owner]},
            "spec": {**options, target: meta.name, "template": self.releases.desired_spec},
        }

    def _is_automatic(self, rehearsal: CustomResource) -> bool:
        return is_automatic(rehearsal, self.releases.resource)

    def _is_same_upgrade(self, rehearsal: CustomResource) -> bool:
        releases = self.releases
        status = rehearsal.status
        versions = [str(status.get(name, "")).removeprefix("v") for name in ("fromVersion", "toVersion")]
        is_same_cluster = status.get("clusterUID") == releases.resource.metadata.uid
        return is_same_cluster and versions == [releases.current.get(VERSION), releases.desired.get(VERSION)]

    def _meets_settings(self, options: RehearsalOptions) -> bool:
        if isinstance(self.settings, str):
            return False
        has_check = to_unstructured(self.settings.check) in (None, to_unstructured(options.check))
        return has_check and (options.members or math.inf) >= (self.settings.members or math.inf)

    def _is_same_edit(self, rehearsal: CustomResource) -> bool:
        """The specs are compared with their defaults."""
        cluster = self.releases.resource
        policy = self.releases.policy
        template, problem = decode_spec(cluster.kind, policy.plain_spec(rehearsal.spec.template))
        edit = policy.waiting_fields(policy.plain_spec(cluster.spec))
        return problem is None and policy.waiting_fields(policy.plain_spec(template)) == edit


def _with_spec(resource: CustomResource, raw: JsonDict) -> CustomResource:
    spec, problem = decode_spec(resource.kind, raw)
    edited = replace(resource, spec=spec, problem=problem, spec_json=msgspec.json.encode(raw, order="sorted"))
    return with_isolation(edited, raw)


def is_finished(rehearsal: CustomResource) -> bool:
    """Whether a rehearsal has its result."""
    return rehearsal.status.get("phase") in (SUCCEEDED, FAILED)


def is_automatic(rehearsal: CustomResource, cluster: CustomResource) -> bool:
    """Whether the operator created a rehearsal for this cluster."""
    owner = rehearsal.metadata.controller
    return owner is not None and owner.uid == cluster.metadata.uid
