"""Apply the operator's settings to a spec, as defaults that the spec's own fields override. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.shared import LabelSelector, SelectorRequirement
from prom_operator.api.thanos import ThanosSidecar
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.version import image_tag
from prom_operator.server.selection.selectors import is_config_unmanaged
from prom_operator.settings import Settings

_NO_MONITOR = LabelSelector(match_expressions=(SelectorRequirement("", "In"),))


def prometheus_defaults(spec: PrometheusSpec, settings: Settings) -> PrometheusSpec:
    """Return the spec of a Prometheus or an agent with the settings applied."""
    if settings.always_generate_config and is_config_unmanaged(spec):
        spec = replace(spec, service_monitor_selector=_NO_MONITOR)
    if spec.thanos is not None:
        spec = replace(spec, thanos=_with_image(spec.thanos, settings.thanos_ruler.base_image))
    return _with_reloaders(_with_image(spec, settings.prometheus.base_image), settings)


def alertmanager_defaults(spec: AlertmanagerSpec, settings: Settings) -> AlertmanagerSpec:
    """Return the spec of an Alertmanager with the settings applied."""
    return _with_reloaders(_with_image(spec, settings.alertmanager.base_image), settings)


def ruler_defaults(spec: ThanosRulerSpec, settings: Settings) -> ThanosRulerSpec:
    """Return the spec of a ThanosRuler with the settings applied. Its version must be set."""
    base = settings.thanos_ruler.base_image
    if base and not spec.image:
        spec = replace(spec, image=base if _is_pinned(base) else f"{base}:{image_tag(spec.version)}")
    patch = _reloader_patch(settings)
    return replace(spec, containers=[{"name": "config-reloader", **patch}, *spec.containers]) if patch else spec


def _with_image[Imaged: (PrometheusSpec, AlertmanagerSpec, ThanosSidecar)](spec: Imaged, base: str) -> Imaged:
    if not base or spec.image or spec.base_image:
        return spec
    return replace(spec, image=base) if _is_pinned(base) else replace(spec, base_image=base)


def _is_pinned(image: str) -> bool:
    """Whether an image has a tag or a digest. A colon before the last slash belongs to a port."""
    return ":" in image.rpartition("/")[2]


def _with_reloaders[Unpacking: (PrometheusSpec, AlertmanagerSpec)](spec: Unpacking, settings: Settings) -> Unpacking:
    """Put the patches first, so that the spec's patches of the same containers are merged over them."""
    if not (patch := _reloader_patch(settings)):
        return spec
    return replace(
        spec,
        containers=[{"name": "config-reloader", **patch}, *spec.containers],
        init_containers=[{"name": "init-config-reloader", **patch}, *spec.init_containers],
    )


def _reloader_patch(settings: Settings) -> dict[str, object]:
    patch = {"image": settings.reloader_image, "resources": settings.reloader_resources}
    return {field: value for field, value in patch.items() if value}
