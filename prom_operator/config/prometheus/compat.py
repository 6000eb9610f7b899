"""The Prometheus version that introduced each field. Older versions reject a file with an unknown field.

Fields that are not listed predate 2.0. Source: Prometheus, CHANGELOG.md.
"""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import JsonDict, Version

MinVersions = Mapping[str, tuple[int, ...]]

NEWEST_KNOWN = (3, 16)
LIMITS: MinVersions = {
    "target_limit": (2, 21), "label_limit": (2, 27), "label_name_length_limit": (2, 27),
    "label_value_length_limit": (2, 27), "body_size_limit": (2, 28), "keep_dropped_targets": (2, 47),
}  # fmt: skip
JOB: MinVersions = {
    **LIMITS,
    "honor_timestamps": (2, 9), "track_timestamps_staleness": (2, 48), "enable_compression": (2, 49),
    "scrape_protocols": (2, 49), "fallback_scrape_protocol": (3, 0), "native_histogram_bucket_limit": (2, 45),
    "native_histogram_min_bucket_factor": (2, 50), "scrape_classic_histograms": (2, 45),
    "always_scrape_classic_histograms": (3, 0), "convert_classic_histograms_to_nhcb": (3, 0),
    "metric_name_validation_scheme": (3, 0), "metric_name_escaping_scheme": (3, 4),
    "scrape_native_histograms": (3, 8), "extra_scrape_metrics": (3, 10),
}  # fmt: skip
GLOBAL: MinVersions = {
    **{name: max(since, (2, 45)) for name, since in LIMITS.items()},
    "sample_limit": (2, 45), "scrape_protocols": (2, 49), "query_log_file": (2, 16), "rule_query_offset": (2, 53),
    "scrape_failure_log_file": (2, 55), "metric_name_validation_scheme": (3, 0), "metric_name_escaping_scheme": (3, 4),
    "convert_classic_histograms_to_nhcb": (3, 4), "always_scrape_classic_histograms": (3, 5),
    "scrape_native_histograms": (3, 8), "extra_scrape_metrics": (3, 10),
}  # fmt: skip
CLIENT: MinVersions = {
    "authorization": (2, 26), "follow_redirects": (2, 26), "oauth2": (2, 27), "enable_http2": (2, 35),
    "no_proxy": (2, 43), "proxy_from_environment": (2, 43), "proxy_connect_header": (2, 43),
}  # fmt: skip
TLS: MinVersions = {"min_version": (2, 35), "max_version": (2, 41)}
OAUTH2: MinVersions = {**CLIENT, "proxy_url": (2, 43), "tls_config": (2, 43)}
ALERTMANAGER: MinVersions = {"api_version": (2, 11), "sigv4": (2, 48), "alert_relabel_configs": (2, 51)}
REMOTE_WRITE: MinVersions = {
    "headers": (2, 15), "name": (2, 15), "metadata_config": (2, 23), "sigv4": (2, 26), "send_exemplars": (2, 27),
    "send_native_histograms": (2, 40), "azuread": (2, 45), "protobuf_message": (2, 54), "round_robin_dns": (3, 1),
}  # fmt: skip
REMOTE_READ: MinVersions = {"name": (2, 15), "headers": (2, 26), "filter_external_labels": (2, 34)}
QUEUE: MinVersions = {"min_shards": (2, 6), "retry_on_http_429": (2, 26), "sample_age_limit": (2, 50)}
SIGV4: MinVersions = {"use_fips_sts_endpoint": (3, 1), "external_id": (3, 11)}
"""Prometheus's manual says 2.54 for the first, but releases before 3.1 link common/sigv4 v0.1.0, which lacks it."""
AZURE: MinVersions = {"oauth": (2, 48), "sdk": (2, 52), "workload_identity": (3, 7), "scope": (3, 9)}
OTLP: MinVersions = {
    "translation_strategy": (3, 0), "keep_identifying_resource_attributes": (3, 1),
    "convert_histograms_to_nhcb": (3, 4), "promote_all_resource_attributes": (3, 5),
    "ignore_resource_attributes": (3, 5), "promote_scope_metadata": (3, 6),
    "label_name_underscore_sanitization": (3, 8), "label_name_preserve_multiple_underscores": (3, 8),
}  # fmt: skip
DISCOVERY: Mapping[str, MinVersions] = {
    "kubernetes_sd_configs": {"selectors": (2, 17)},
    "docker_sd_configs": {"match_first_network": (2, 54, 1)},
    "hetzner_sd_configs": {"label_selector": (3, 5)},
    "kuma_sd_configs": {"client_id": (2, 50)},
    "ec2_sd_configs": {"follow_redirects": (2, 41), "enable_http2": (2, 41), "tls_config": (2, 41)},
}
SECTIONS: MinVersions = {"tracing": (2, 34)}
STORAGE: MinVersions = {"exemplars": (2, 29), "tsdb": (2, 39)}
TSDB: MinVersions = {"stale_series_compaction_threshold": (3, 10), "chunk_encoding": (3, 13)}


def supported(config: Mapping[str, object], releases: MinVersions, version: Version) -> JsonDict:
    """Return the fields of `config` that are set and that this Prometheus version supports."""
    return {name: value for name, value in config.items() if value is not None and version >= releases.get(name, ())}
