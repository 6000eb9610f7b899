"""The operator's own flags. They have the names and meanings of prometheus-operator's.

Each flag defaults to an environment variable, so that `why` in the operator's pod has the settings of the operator.
"""

from __future__ import annotations

import argparse
import re
from collections.abc import Sequence
from contextlib import suppress

from common.sdk import Flags
from common.sdk.control import add_flag, add_switch
from common.sdk.kube import QuantityError, parse_quantity
from common.sdk.resources import SUBDOMAIN_PATTERN
from prom_operator.api.shared import LabelSelector, SelectorRequirement
from prom_operator.kubelet.flags import add_kubelet_flags, read_kubelet_flags
from prom_operator.settings import DEFAULTS, KindSettings, Settings

_KINDS = {
    "prometheus": ("Prometheuses and agents", "prometheus"),
    "alertmanager": ("Alertmanagers", "alertmanager"),
    "thanos-ruler": ("ThanosRulers", "thanos"),
}
"""By prefix of the instance flags: the resources, and the prefix of the image flag."""
_RESOURCES = tuple((resource, bound) for bound in ("request", "limit") for resource in ("cpu", "memory"))
_IMAGE = re.compile(r"[a-zA-Z0-9][\w./:@-]*", re.ASCII)
_KEY = r"[\w./-]+"
_REQUIREMENT = re.compile(
    rf"""\s*(?:!\s*(?P<absent>{_KEY})
    |(?P<key>{_KEY})(?:\s*(?P<sign>==|=|!=)\s*(?P<value>[\w.-]*)|\s+(?P<set>in|notin)\s*\((?P<values>[\w.,\s-]*)\))?
    )\s*(?:,(?!\s*\Z)|\Z)""",
    re.VERBOSE | re.ASCII,
)


def add_flags(parser: argparse.ArgumentParser) -> None:
    """Add the flags to a command."""
    group = parser.add_argument_group(
        "prometheus-operator flags", "Each defaults to an environment variable: --controller-id to TRIAD_CONTROLLER_ID."
    )
    add_flag(group, "controller-id", "ID", "reconcile only resources whose controller-id annotation has this value")
    for name, summary in (
        ("namespaces", "use only the resources in these namespaces"),
        ("deny-namespaces", "ignore the resources in these namespaces"),
        ("alertmanager-config-namespaces", "namespaces of AlertmanagerConfigs; overrides the two flags above"),
    ):
        add_flag(group, name, "NAME[,NAME]", summary, _namespaces)
    for prefix, (resources, image) in _KINDS.items():
        where = f"namespaces of {resources}; overrides --namespaces and --deny-namespaces"
        add_flag(group, f"{prefix}-instance-namespaces", "NAME[,NAME]", where, _namespaces)
        which = f"reconcile only the {resources} that match this label selector"
        add_flag(group, f"{prefix}-instance-selector", "SELECTOR", which, parse_selector)
        default = f"{image.capitalize()} image for resources that name none"
        add_flag(group, f"{image}-default-base-image", "IMAGE", default, _image)
    add_flag(group, "prometheus-config-reloader", "IMAGE", "image of the config reloader", _image)
    for resource, bound in _RESOURCES:
        summary = f"{resource} {bound} of the config reloader; 0 removes it"
        add_flag(group, f"config-reloader-{resource}-{bound}", "QUANTITY", summary, _quantity)
    generate = "generate the configuration of a Prometheus without monitor selectors too"
    add_switch(group, "disable-unmanaged-prometheus-configuration", generate)
    add_kubelet_flags(group, parse_selector)


def read_flags(options: argparse.Namespace) -> Settings:
    """Return the settings. Raises ValueError for flags that contradict each other."""
    if options.namespaces and options.deny_namespaces:
        raise ValueError("--namespaces and --deny-namespaces cannot be combined; remove one of them")
    values = {name.replace("_", "-"): value for name, value in vars(options).items()}
    prometheus, alertmanager, thanos_ruler = (
        KindSettings(
            namespaces=values[f"{prefix}-instance-namespaces"],
            selector=values[f"{prefix}-instance-selector"],
            base_image=values[f"{image}-default-base-image"],
        )
        for prefix, (_, image) in _KINDS.items()
    )
    resources: dict[str, dict[str, str | None]] = {}
    for resource, bound in _RESOURCES:
        if quantity := values[f"config-reloader-{resource}-{bound}"]:
            resources.setdefault(f"{bound}s", {})[resource] = quantity if parse_quantity(quantity) else None
    return Settings(
        controller_id=options.controller_id,
        namespaces=options.namespaces,
        deny_namespaces=options.deny_namespaces,
        alertmanager_config_namespaces=options.alertmanager_config_namespaces,
        prometheus=prometheus,
        alertmanager=alertmanager,
        thanos_ruler=thanos_ruler,
        reloader_image=options.prometheus_config_reloader,
        reloader_resources=resources,
        always_generate_config=options.disable_unmanaged_prometheus_configuration,
        kubelet=read_kubelet_flags(options),
    )


def watched_namespaces(given: Settings | None) -> Sequence[str | None]:
    """Return the namespaces that the flags refer to. Any other namespace flag without --namespaces implies all."""
    settings = given or DEFAULTS
    kinds = (settings.prometheus, settings.alertmanager, settings.thanos_ruler)
    named = settings.alertmanager_config_namespaces.union(*(kind.namespaces for kind in kinds))
    if settings.namespaces:
        return sorted(settings.namespaces | named)
    return [None] if named or settings.deny_namespaces else []


def parse_selector(text: str) -> LabelSelector:
    """Parse a label selector in the syntax of `kubectl --selector`."""
    requirements = []
    position = 0
    while position < len(text.rstrip()):
        found = _REQUIREMENT.match(text, position)
        if found is None:
            raise argparse.ArgumentTypeError(f"{text!r} is not a label selector such as team=a,tier in (db,web)")
        requirements.append(_requirement(found))
        position = found.end()
    return LabelSelector(match_expressions=tuple(requirements))


def _requirement(found: re.Match[str]) -> SelectorRequirement:
    if found["absent"]:
        return SelectorRequirement(found["absent"], "DoesNotExist")
    if not (found["sign"] or found["set"]):
        return SelectorRequirement(found["key"], "Exists")
    values = tuple(value.strip() for value in (found["value"] or found["values"] or "").split(","))
    excludes = found["sign"] == "!=" or found["set"] == "notin"
    return SelectorRequirement(found["key"], "NotIn" if excludes else "In", values)


def _namespaces(text: str) -> frozenset[str]:
    names = frozenset(filter(None, map(str.strip, text.split(","))))
    if invalid := sorted(name for name in names if not re.match(SUBDOMAIN_PATTERN, name)):
        raise argparse.ArgumentTypeError(f"{invalid[0]!r} is not a namespace name such as monitoring")
    return names


def _image(text: str) -> str:
    if text and (not _IMAGE.fullmatch(text) or "://" in text):
        # The value is not repeated: it may be a URL with a password.
        raise argparse.ArgumentTypeError("expected an image such as registry.example.com/prometheus/prometheus")
    return text


def _quantity(text: str) -> str:
    with suppress(QuantityError):
        if parse_quantity(text or 0) >= 0:
            return text
    raise argparse.ArgumentTypeError(f"{text!r} is not a quantity such as 100m or 50Mi")


FLAGS = Flags(add_flags, read_flags, watched_namespaces)
