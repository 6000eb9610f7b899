"""Build and validate relabeling steps. One invalid step makes Prometheus reject the whole configuration.

Source: prometheus/prometheus, model/relabel/relabel.go, Validate.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from common.sdk import Version
from prom_operator.api.shared import RelabelConfig
from prom_operator.config.errors import ConfigError
from prom_operator.config.syntax import prometheus_go, regex_error

Step = dict[str, object]

LABEL_NAME = re.compile(r"[a-zA-Z_][a-zA-Z0-9_]*")
_TARGET_TEMPLATE = re.compile(r"(?!\d)(?:\w|\$\{\w+\}|\$\w)++", re.ASCII)
"""Label name characters and references to groups, such as `$1` and `${name}`."""
_WITH_TARGET = frozenset({"replace", "keepequal", "dropequal", "hashmod", "lowercase", "uppercase"})
_SINCE = {"lowercase": (2, 36), "uppercase": (2, 36), "keepequal": (2, 41), "dropequal": (2, 41)}
_ACTIONS = _WITH_TARGET | {"keep", "drop", "labelmap", "labeldrop", "labelkeep"}
_INVALID = re.compile(r"[^a-zA-Z0-9_]")
UTF8_NAMES_SINCE = (3, 0)
"""First version with UTF-8 label names."""
UTF8_TEMPLATES_SINCE = (3, 2)
"""First version with UTF-8 in label names that contain a variable. Source: Prometheus #15851."""


def sanitize(name: str) -> str:
    """Convert a Kubernetes label name to the form used in meta labels."""
    return _INVALID.sub("_", name)


def keep(source: Sequence[str], regex: str | int) -> Step:
    """Keep targets that match."""
    return {"action": "keep", "source_labels": list(source), "regex": regex}


def drop(source: Sequence[str], regex: str) -> Step:
    """Drop targets that match."""
    return {"action": "drop", "source_labels": list(source), "regex": regex}


def copy(source: str, target: str) -> Step:
    """Copy a label."""
    return {"source_labels": [source], "target_label": target}


def copy_if_set(source: str, target: str) -> Step:
    """Copy a label unless it is empty."""
    return {"source_labels": [source], "target_label": target, "regex": "(.+)", "replacement": "${1}"}


def copy_labels(what: str, names: Iterable[str]) -> list[Step]:
    """Copy labels of a Service or pod to its targets."""
    return [copy_if_set(f"__meta_kubernetes_{what}_label_{part}", part) for part in map(sanitize, names)]


def set_label(target: str, value: str) -> Step:
    """Set a label."""
    return {"target_label": target, "replacement": value}


def check_generated(generated: Iterable[Step], version: Version, *, legacy_names: bool = False) -> None:
    """Validate generated steps, which embed the monitor's port names, labels and selector values.

    A port named `(` would otherwise prevent Prometheus from loading its configuration.
    """
    legacy_names = legacy_names or version < UTF8_NAMES_SINCE
    for step in generated:
        regex = step.get("regex")
        target = step.get("target_label")
        if isinstance(regex, str) and (problem := regex_error(regex, prometheus_go(version))) is not None:
            raise ConfigError("InvalidRelabeling", f"invalid port name, label or selector: {problem}")
        if isinstance(target, str) and (not target or (legacy_names and not _TARGET_TEMPLATE.fullmatch(target))):
            raise ConfigError("InvalidLabelName", f"{target!r} is not a valid label name")


def check_labels(names: Iterable[str], path: str, *, legacy_names: bool) -> None:
    """Raise ConfigError for an invalid label name."""
    bad = next((name for name in names if not name or (legacy_names and not LABEL_NAME.fullmatch(name))), None)
    if bad is not None:
        raise ConfigError.at("InvalidLabelName", path, f"{bad!r} is not a valid label name")


def steps(spec: Iterable[RelabelConfig], version: Version, path: str, *, legacy_names: bool = False) -> list[Step]:
    """Convert user-defined relabelings, or raise ConfigError if Prometheus would reject one."""
    return [_step(item, version, f"{path}[{i}]", legacy_names) for i, item in enumerate(spec)]


def _step(spec: RelabelConfig, version: Version, path: str, legacy_names: bool) -> Step:
    if (problem := step_error(spec, version, legacy_names=legacy_names)) is not None:
        raise ConfigError.at("InvalidRelabeling", path, problem)
    step = {
        "source_labels": list(spec.source_labels) or None,
        "separator": spec.separator,
        "target_label": spec.target_label or None,
        "regex": spec.regex or None,
        "modulus": spec.modulus or None,
        "replacement": spec.replacement,
        "action": spec.action.lower() or None,
    }
    return {name: value for name, value in step.items() if value is not None}


def step_error(spec: RelabelConfig, version: Version, *, legacy_names: bool) -> str | None:
    """Return why Prometheus would reject a relabeling, or None."""
    action = spec.action.lower() or "replace"
    problem = (
        _action_error(spec, action, version)
        or _label_name_error(spec, action, version, legacy_names)
        or _unused_field_error(spec, action)
    )
    if problem is None and spec.regex:
        problem = regex_error(spec.regex, prometheus_go(version))
    return problem


def _action_error(spec: RelabelConfig, action: str, version: Version) -> str | None:
    if action not in _ACTIONS:
        return f"unknown action {spec.action!r}"
    if version < _SINCE.get(action, ()):
        return f"action {action} requires Prometheus {'.'.join(map(str, _SINCE[action]))} or later"
    if action == "hashmod" and spec.modulus <= 0:
        return "action hashmod requires a modulus greater than 0"
    if not 0 <= spec.modulus < 2**64:
        return "modulus is out of range"
    if action in _WITH_TARGET and not spec.target_label:
        return f"action {action} requires a targetLabel"
    return None


def _label_name_error(spec: RelabelConfig, action: str, version: Version, legacy_names: bool) -> str | None:
    if "" in spec.source_labels:
        return "sourceLabels contains an empty name"
    if version < UTF8_NAMES_SINCE:
        bad = next((name for name in spec.source_labels if not LABEL_NAME.fullmatch(name)), None)
        bad = bad or _non_legacy_target(spec, action)
        return None if bad is None else f"{bad!r} is not a valid label name in Prometheus {version}"
    if legacy_names and (bad := _non_legacy_target(spec, action)) is not None:
        return f"{bad!r} is not a valid label name with nameValidationScheme Legacy"
    return _template_error(spec, action) if version < UTF8_TEMPLATES_SINCE else None


def _non_legacy_target(spec: RelabelConfig, action: str) -> str | None:
    pattern = _TARGET_TEMPLATE if action == "replace" else LABEL_NAME
    if action in _WITH_TARGET and not pattern.fullmatch(spec.target_label):
        return spec.target_label
    if action == "labelmap" and not _TARGET_TEMPLATE.fullmatch(spec.replacement or "$1"):
        return spec.replacement
    return None


def _template_error(spec: RelabelConfig, action: str) -> str | None:
    generated = {"replace": spec.target_label, "labelmap": spec.replacement or "$1"}.get(action, "")
    if (action == "labelmap" or "$" in generated) and not _TARGET_TEMPLATE.fullmatch(generated):
        return f"{generated!r} is not a valid label name template before Prometheus 3.2"
    return None


def _unused_field_error(spec: RelabelConfig, action: str) -> str | None:
    """Check the fields that the action does not use. Prometheus rejects them unless they have default values."""
    unset_replacement = spec.replacement in (None, "$1")
    unset_regex = spec.regex in ("", "(.*)")
    unset_separator = spec.separator in (None, ";")
    if action in ("lowercase", "uppercase", "keepequal", "dropequal") and not unset_replacement:
        return f"action {action} does not accept a replacement"
    if action in ("keepequal", "dropequal") and not (unset_regex and unset_separator and not spec.modulus):
        return f"action {action} accepts only sourceLabels and targetLabel"
    if action in ("labeldrop", "labelkeep") and not (
        unset_replacement and unset_separator and not spec.modulus and not spec.source_labels and not spec.target_label
    ):
        return f"action {action} accepts only a regex"
    return None
