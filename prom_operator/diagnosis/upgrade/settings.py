"""The flags and fields of a server that lose or change their effect."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator

from common.sdk import Version
from common.sdk.control import Diagnosis
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.diagnosis.upgrade.changes import BREAKING_CHANGES, UPGRADE

HISTOGRAMS_FLAG_ENDS = (3, 9)
_REMOVED_FLAGS = {
    "alertmanager.timeout": "Remove it.",
    "storage.tsdb.allow-overlapping-blocks": "Remove it.",
    "storage.tsdb.retention": "Set spec.retention instead.",
}
_EXPANDED = re.compile(r"\$[\w{*#$@!?-]", re.ASCII)
"""What Go's os.Expand replaces. The config reloader's $(NAME) is not among it."""


def native_histograms(spec: PrometheusSpec, features: Container[str], old: Version, new: Version) -> Diagnosis | None:
    """Return the loss of the native histograms that only a feature flag has enabled."""
    if "native-histograms" in features and old < HISTOGRAMS_FLAG_ENDS <= new and spec.scrape_native_histograms is None:
        return _ignored_feature("native-histograms", "scrapeNativeHistograms")
    return None


def changed_settings(spec: PrometheusSpec, features: Container[str]) -> Iterator[Diagnosis]:
    """Yield what changes in Prometheus 3.0. `features` includes those that the same edit removes."""
    flags = {argument.name.lstrip("-") for argument in spec.additional_args}
    receives_writes = spec.enable_remote_write_receiver or "web.enable-remote-write-receiver" in flags
    if "remote-write-receiver" in features and not receives_writes:
        yield _ignored_feature("remote-write-receiver", "enableRemoteWriteReceiver")
    decides_otlp = spec.enable_otlp_receiver is not None or spec.otlp is not None or "web.enable-otlp-receiver" in flags
    if "otlp-write-receiver" in features and not decides_otlp:
        yield _ignored_feature("otlp-write-receiver", "enableOTLPReceiver")
    for flag in sorted(flags & _REMOVED_FLAGS.keys()):
        message = f"Prometheus 3 does not start with --{flag} from spec.additionalArgs"
        yield UPGRADE.failed(BREAKING_CHANGES, message, _REMOVED_FLAGS[flag], "spec.additionalArgs")
    for name, value in sorted(spec.external_labels.items()):
        if "expand-external-labels" not in features and _EXPANDED.search(value):
            field = f"spec.externalLabels.{name}"
            remedy = "Add expand-external-labels to spec.enableFeatures, and write $$ for a dollar sign."
            yield UPGRADE.failed(BREAKING_CHANGES, f"Prometheus 3 expands variables in {field}", remedy, field)


def _ignored_feature(feature: str, field: str) -> Diagnosis:
    message = f"the new version ignores the feature flag {feature}"
    return UPGRADE.failed(BREAKING_CHANGES, message, f"Set spec.{field} to true.", "spec.enableFeatures")


def unverifiable_changes(spec: PrometheusSpec, *, is_unmanaged: bool) -> Iterator[Diagnosis]:
    """Yield what depends on data or on systems that the operator does not see."""
    yield UPGRADE.not_checked(
        'dashboards and other clients that match le="1" or quantile="1" need "1.0", '
        "a dot in a regular expression also matches a newline, and the log has another format"
    )
    if spec.remote_read:
        yield UPGRADE.not_checked("the endpoints in spec.remoteRead must return only the series that a query selects")
    if is_unmanaged:
        yield UPGRADE.not_checked(
            "the configuration that you manage was not checked, and does not get the defaults of Prometheus 2",
            "Follow the Prometheus 3.0 migration guide.",
        )
