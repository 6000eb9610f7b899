"""What `triad doctor` and `triad support-bundle` know about Elasticsearch."""

from __future__ import annotations

from common.sdk import JOB, POD, PVC
from common.sdk.doctor import Alerts, Profile, permissions
from common.sdk.kube import CRON_JOB
from es_operator.api.secret_references import referenced_secrets
from es_operator.workload.names import AUXILIARY_LABEL

PROFILE = Profile(
    lambda resource: referenced_secrets(resource.hub),
    [*permissions("delete", POD, PVC, JOB, CRON_JOB), *permissions("patch", POD)],
    state_keys=frozenset({"cluster-uuid", "image", "tls", "version"}),
    alerts=Alerts(["triad-elasticsearch"], scraped_pods=[(AUXILIARY_LABEL, "exporter")]),
)
