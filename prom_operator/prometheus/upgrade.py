"""Hold an upgrade that would change what a rule, a monitor or a setting does, until that is fixed or accepted."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import JsonDict, Plan, Reason, Refused, Version
from common.sdk.control import refuse_unless_accepted
from common.sdk.resources import user_keys
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.config.prometheus.additional import load_entries
from prom_operator.config.references import Resolver
from prom_operator.config.rule_files.expression import enabled_features
from prom_operator.config.syntax import duration_ms
from prom_operator.diagnosis.upgrade import expressions, scrapes, settings
from prom_operator.diagnosis.upgrade.changes import BREAKING_CHANGES, UPGRADE, Change
from prom_operator.prometheus.files import build_files
from prom_operator.prometheus.observation import Observation
from prom_operator.server.conditions import listed, shortened
from prom_operator.server.selection.selectors import is_config_unmanaged

V3 = Version(3, 0, 0)


def refuse_breaking_changes(observed: Observation) -> None:
    """Raise Refused for such an upgrade. The last accepted spec then stays in effect, and is never refused for this."""
    if observed.is_accepted or observed.unread:
        return
    if breaking := [str(change) for change in upgrade_changes(observed) if change.diagnosis.result == "failed"]:
        message = f"{observed.version} would change monitoring. {shortened(listed(breaking, '. '))}"
        refuse_unless_accepted(observed.meta, Reason(BREAKING_CHANGES, message, "spec.version"))


def record_v2_defaults(observed: Observation) -> Plan | None:
    """Only the annotation shows later that the server has run Prometheus 2."""
    is_new = observed.keeps_v2_defaults and user_keys.KEEP_V2_DEFAULTS not in observed.meta.annotations
    return Plan(annotations={user_keys.KEEP_V2_DEFAULTS: "true"}) if is_new else None


def upgrade_changes(observed: Observation) -> Iterator[Change]:
    """Yield what the desired version changes, unless a StatefulSet has it already."""
    deployed = observed.deployed_version
    if deployed is None or observed.valid_version <= deployed or (observed.is_copy and not observed.is_disposable):
        return
    server = ResourceRef(observed.names.resource.kind, observed.meta.namespace, observed.name)
    spec = observed.spec
    features = enabled_features(observed.context).union(observed.previous_features)
    if found := settings.native_histograms(spec, features, deployed, observed.valid_version):
        yield Change(server, found)
    if not deployed < V3 <= observed.valid_version:
        return
    yield from _no_longer_valid(observed, deployed, server)
    yield from expressions.changed_rules(observed.rule_sets, duration_ms(spec.evaluation_interval or "30s") or 0)
    for monitor in observed.monitors:
        yield from (Change(monitor.ref, found) for found in scrapes.changed_monitor(monitor.spec))
    own = (
        *scrapes.changed_relabelings(spec),
        *scrapes.changed_jobs(_additional_jobs(observed)),
        *settings.changed_settings(spec, features),
        *settings.unverifiable_changes(spec, is_unmanaged=is_config_unmanaged(spec)),
    )
    yield from (Change(server, found) for found in own)


def _no_longer_valid(observed: Observation, deployed: Version, server: ResourceRef) -> Iterator[Change]:
    """Yield what the operator would skip only after the upgrade, such as a rule with holt_winters()."""
    after = build_files(observed)
    errors = [finding for finding in after.findings if finding.error]
    if not after.skipped and not errors:
        return
    try:
        before = build_files(replace(observed, spec=replace(observed.spec, version=str(deployed), image=None, tag="")))
        skipped_before = {item.ref for item in before.skipped}
        errors_before = [finding for finding in before.findings if finding.error]
    except Refused:  # the edit has settings that need the new version
        skipped_before = set()
        errors_before = []
    remedy = "If no form works on both versions, change it together with the upgrade."
    for item in after.skipped:
        if item.ref not in skipped_before:
            message = f"it would be skipped ({item.message})"
            yield Change(item.ref, UPGRADE.failed(BREAKING_CHANGES, message, remedy, item.field))
    # Counted, because a message can name the version.
    added = Counter(finding.field for finding in errors) - Counter(finding.field for finding in errors_before)
    for finding in errors:
        if finding.field in added and finding not in errors_before:
            yield Change(server, UPGRADE.failed(BREAKING_CHANGES, finding.message, remedy, finding.field))


def _additional_jobs(observed: Observation) -> list[JsonDict]:
    """The generator of the configuration reports a Secret that is missing or invalid."""
    key = observed.spec.additional_scrape_configs
    text = None if key is None else Resolver(observed.meta.namespace, observed.values).text(key)
    try:
        return load_entries(text or "", "additionalScrapeConfigs")
    except ConfigError:
        return []
