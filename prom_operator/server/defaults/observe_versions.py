"""Fill in the versions that a spec leaves out, before anything is generated from it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from common.sdk import POD, STATEFUL_SET, CustomResource, Key, PodSpec, StatefulSet, World
from common.sdk.control import accepted_fallback
from common.sdk.workload import KIND_LABEL, WorkloadSpec, decode_spec
from prom_operator.api import alertmanager, thanos, v1
from prom_operator.api.thanos import ThanosSidecar
from prom_operator.config.version import image_tag, parse
from prom_operator.server import names
from prom_operator.server.defaults import versions
from prom_operator.server.defaults.versions import SIDECAR, VERSIONS_ANNOTATION
from prom_operator.server.earlier_formats import has_status_of_0_1_0
from prom_operator.server.observation import VERSION_LABEL, ServerSpec, Workload, pod_version
from prom_operator.server.observe import Observe, recorded_data_versions

_DEFAULTS = {
    "prometheus": v1.DEFAULT_VERSION,
    "alertmanager": alertmanager.DEFAULT_VERSION,
    "thanos-ruler": thanos.DEFAULT_VERSION,
    SIDECAR: thanos.DEFAULT_VERSION,
}


def with_versions(observe: Observe) -> Observe:
    """Make `observe` see a spec that names every version."""

    async def observe_versioned(key: Key, resource: CustomResource, world: World) -> Workload:
        spec = resource.spec
        server = names.ALL_SERVERS[key.kind].container
        unset = [name for name in (server, SIDECAR) if _spec_version(spec, name) == ""]
        if not unset:
            return await observe(key, resource, world)
        kept = {name: kept_version(name, key, resource, world) for name in unset}
        if server in kept:
            spec = replace(spec, version=kept[server])
        if SIDECAR in kept:
            spec = replace(spec, thanos=replace(spec.thanos, version=kept[SIDECAR]))
        observed = await observe(key, replace(resource, spec=spec), world)
        return replace(observed, versions_record=versions.write_record(kept))

    return observe_versioned


def kept_version(container: str, key: Key, resource: CustomResource, world: World) -> str:
    """Return the version of a container for which the spec names none."""
    return versions.choose(_evidence(container, key, resource, world), _DEFAULTS[container])


def _spec_version(spec: ServerSpec, container: str) -> str | None:
    """Return the version in a spec, or None if its pods have no such container."""
    part = getattr(spec, "thanos", None) if container == SIDECAR else spec
    return None if part is None else part.version or ""


def _evidence(container: str, key: Key, resource: CustomResource, world: World) -> versions.Evidence:
    spec = resource.spec
    stateful_sets = world.owned(key, STATEFUL_SET)
    existing = {item.metadata.name for item in stateful_sets}
    templates = _versions(container, _templates(stateful_sets, spec))
    orphaned = (pod for pod in world.owned(key, POD) if pod.metadata.name.rpartition("-")[0] not in existing)
    orphans = _versions(container, ((pod.spec, _label(pod.metadata.labels, spec)) for pod in orphaned))
    return versions.Evidence(
        templates=templates,
        orphans=orphans,
        recorded=versions.read_record(resource.metadata.annotations.get(VERSIONS_ANNOTATION, "")).get(container, ""),
        previous="" if stateful_sets or orphans else _previous_version(container, resource),
        volumes=() if container == SIDECAR or _names_image(container, spec) else _data_versions(key, world),
        overridden=container == SIDECAR and _overrides_sidecar_image(spec, spec.thanos),
    )


def _versions(container: str, pods: Iterable[tuple[PodSpec, str]]) -> list[str]:
    """Return the known versions of a container, given pod specs with the declared version of their server."""
    images = [(item.image, declared) for pod, declared in pods for item in pod.containers if item.name == container]
    if container == SIDECAR:
        # Only the tag tells its version. If that is no version, newer flags might keep the sidecar from starting.
        return [versions.container_version(image, "") or versions.DEFAULTS_OF_0_1_0[SIDECAR] for image, _ in images]
    return [version for image, declared in images if (version := versions.container_version(image, declared))]


def _templates(stateful_sets: Iterable[StatefulSet], spec: ServerSpec) -> Iterator[tuple[PodSpec, str]]:
    """Yield each pod spec with its declared version, except for retained shards, which no longer follow the spec."""
    shards = max(1, getattr(spec, "shards", 1))
    for item in stateful_sets:
        number = item.metadata.labels.get(names.SHARD, "0")
        if number.isdecimal() and int(number) < shards:
            template = decode_spec(item, WorkloadSpec).template
            labels = template.metadata.labels
            annotated = item.metadata.annotations.get(names.VERSION_ANNOTATION) if KIND_LABEL in labels else ""
            yield template.spec, annotated or _label(labels, spec)


def _label(labels: Mapping[str, str], spec: ServerSpec) -> str:
    """Return the version label of a pod, unless the user has replaced it."""
    return "" if VERSION_LABEL in spec.pod_metadata.labels else pod_version(labels)


def _previous_version(container: str, resource: CustomResource) -> str:
    """Return the version of a container that has neither a pod, a StatefulSet nor a record; "" if it never ran."""
    if has_status_of_0_1_0(resource):
        return versions.DEFAULTS_OF_0_1_0[container]
    accepted = None if resource.submitted is not None else accepted_fallback(resource)
    return "" if accepted is None else _spec_version(accepted.spec, container) or ""


def _data_versions(key: Key, world: World) -> list[str]:
    return [image_tag(text) for text in recorded_data_versions(key, world).values() if parse(text) is not None]


def _names_image(container: str, spec: ServerSpec) -> bool:
    """Such an image may be of any version, whatever has run on the PVCs before."""
    patched = any(item.get("name") == container and item.get("image") for item in spec.containers)
    return patched or any(getattr(spec, field, "") for field in ("image", "tag", "sha"))


def _overrides_sidecar_image(spec: ServerSpec, sidecar: ThanosSidecar) -> bool:
    patched = any(item.get("name") == SIDECAR and item.get("image") for item in spec.containers)
    return bool(patched or sidecar.image or sidecar.tag or sidecar.sha)
