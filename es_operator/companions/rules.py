"""Gives Kibana its encryption keys, and reports whether it and the exporter are running."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Condition, Event, Plan, Step
from es_operator.cluster.calls import CreateKibanaKeys
from es_operator.cluster.observation import Observation
from es_operator.companions import exporter, kibana
from es_operator.restore.initial_observation import initial_restore
from es_operator.settings.observation import flatten_settings


def key_steps(observed: Observation) -> tuple[Step, ...]:
    """Create the encryption keys once. Without them, sessions and saved connectors do not survive a restart."""
    secret = observed.layout.secrets.kibana_keys
    if not secret or observed.environment.has_kibana_keys:
        return ()
    return (Step(CreateKibanaKeys(secret), "Generating Kibana's encryption keys"),)


def report_missing_key(observed: Observation, work: Plan) -> Plan | None:
    """Warn when the Kibana of a restored cluster gets a new key, which cannot decrypt what the snapshot holds."""
    spec = observed.hub.kibana
    if spec is None or not any(isinstance(step.action, CreateKibanaKeys) for step in work.steps):
        return None
    record = initial_restore(observed)
    starts_empty = record is None or record.phase == "Skipped"
    has_key = observed.environment.has_source_kibana_keys or kibana.SAVED_OBJECTS_KEY in flatten_settings(spec.config)
    if starts_empty or has_key:
        return None
    note = (
        "Kibana gets new encryption keys, and cannot decrypt any alerting rules and connectors in the snapshot. "
        f"To keep them, copy {kibana.SAVED_OBJECTS_KEY} of the snapshot's cluster into Secret "
        f"{observed.layout.secrets.kibana_keys}, and restart Kibana if it is running."
    )
    return Plan(events=(Event("Warning", "KibanaKeyMissing", note),))


def companion_conditions(observed: Observation) -> Iterator[Condition]:
    """Yield a condition for each companion of the v1 kind that has been started, or is held back."""
    for companion in () if observed.layout.role_label else observed.layout.companions:
        type_ = "KibanaAvailable" if companion.kind == "kibana" else "ExporterAvailable"
        found = observed.companion(companion.name)
        if found is None:
            if companion.kind == "kibana" and observed.workloads and kibana.must_wait(observed, companion.name):
                yield Condition(type_, "False", "AwaitingCluster", "Kibana starts after the restore or the takeover")
        elif companion.kind == "exporter" and found.ready and exporter.cannot_verify(observed, companion.name):
            message = (
                "The exporter cannot verify the HTTP certificate, and reads no metrics. Add the DNS name "
                f"{observed.layout.http_service} to it, or {exporter.SKIP_VERIFY_FLAG} to spec.exporter.args."
            )
            yield Condition(type_, "False", "CertificateUnverifiable", message)
        elif found.replicas and found.ready >= found.replicas:
            yield Condition(type_, "True", "PodsReady")
        else:
            message = (
                f"{found.ready} of {found.replicas} pods are ready. See `kubectl describe deployment {found.name}`."
            )
            yield Condition(type_, "False", "PodsNotReady", message)


def kibana_status(observed: Observation) -> dict[str, object]:
    """Return status.kibana, if there is a Kibana."""
    spec = observed.hub.kibana
    name = next((c.name for c in observed.layout.companions if c.kind == "kibana"), "")
    if spec is None:
        return {}
    found = observed.companion(name)
    version = {"version": str(found.version)} if found is not None and spec.image is None else {}
    return {"kibana": {"replicas": spec.replicas, "ready": found.ready if found else 0, **version}}
