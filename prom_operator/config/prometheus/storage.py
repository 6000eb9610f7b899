"""Generate the `storage` section."""

from __future__ import annotations

from prom_operator.api.v1 import PrometheusSpec, Tsdb
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import compat
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.limits import check_int64, parse_number


def server_storage(
    spec: PrometheusSpec, context: PrometheusContext, retention: dict[str, object] | None
) -> dict[str, object] | None:
    """Return the section of a server, or None if nothing is configured."""
    max_size = spec.exemplars.max_size if spec.exemplars is not None else None
    config = {
        "exemplars": None if max_size is None else {"max_exemplars": check_int64(max_size, "exemplars.maxSize")},
        "tsdb": _tsdb(context) or None,
    }
    storage = compat.supported(config, compat.STORAGE, context.version)
    if retention is not None:
        storage["tsdb"] = {**storage.get("tsdb", {}), "retention": retention}
    return storage or None


def agent_storage(context: PrometheusContext) -> dict[str, object] | None:
    """Return the section of an agent, or None if nothing is configured."""
    tsdb = _tsdb(context)
    return {"tsdb": tsdb} if tsdb and context.at_least(2, 54) else None


def _tsdb(context: PrometheusContext) -> dict[str, object]:
    spec = context.spec.tsdb
    if spec is None:
        return {}
    config = {
        "out_of_order_time_window": spec.out_of_order_time_window or None,
        "stale_series_compaction_threshold": _threshold(spec),
        "chunk_encoding": _chunk_encoding(spec, getattr(context.spec, "enable_features", ())),
    }
    return compat.supported(config, compat.TSDB, context.version)


def _threshold(spec: Tsdb) -> float | None:
    path = "tsdb.staleSeriesCompactionThreshold"
    share = parse_number(spec.stale_series_compaction_threshold, path)
    if share is not None and not 0 <= share <= 1:
        raise ConfigError.at("InvalidNumber", path, f"{share} must be between 0 and 1")
    return share


def _chunk_encoding(spec: Tsdb, features: tuple[str, ...]) -> dict[str, str] | None:
    floats = spec.chunk_encoding.floats if spec.chunk_encoding is not None else None
    if floats is None:
        return None
    if floats not in ("Xor", "Xor2"):
        raise ConfigError.at("InvalidSpec", "tsdb.chunkEncoding.floats", f"{floats!r} must be Xor or Xor2")
    if floats == "Xor" and "st-storage" in features:
        raise ConfigError.at("InvalidSpec", "tsdb.chunkEncoding.floats", "the feature st-storage requires Xor2")
    return {"floats": floats.lower()}
