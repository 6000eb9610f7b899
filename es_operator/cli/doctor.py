"""What `triad doctor` and `triad report` know about Elasticsearch."""

from __future__ import annotations

from common.cli.doctor.permissions import permissions
from common.cli.doctor.profile import Profile
from common.kube.resource import CRON_JOB
from common.sdk import JOB, POD, PVC
from es_operator.api.secret_references import referenced_secrets

PROFILE = Profile(
    lambda resource: referenced_secrets(resource.hub),
    [*permissions("delete", POD, PVC, JOB, CRON_JOB), *permissions("patch", POD)],
    state_keys=frozenset({"cluster-uuid", "image", "tls", "version"}),
)
