"""A Google Cloud Storage bucket, with a service account key or Workload Identity Federation for GKE.

Source of the error codes and permissions: Cloud Storage's XML API reference.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from obstore.store import GCSStore

from common.snapshot import failure
from common.snapshot.backends.cloud import Action, CloudStorage, ServiceError
from common.snapshot.failure import Failure
from common.snapshot.secret_keys import gcs_key_name, gcs_keys_problem, service_account_problem
from common.snapshot.storage import BucketConfig

_PERMISSIONS = {
    "list": "storage.objects.list",
    "read": "storage.objects.get",
    "write": "storage.objects.create, storage.objects.delete to overwrite, and storage.multipartUploads.create",
    "delete": "storage.objects.delete",
}


class GcsBucket(CloudStorage):
    """A client for one bucket."""

    def __init__(self, config: BucketConfig) -> None:
        self._has_key = False
        super().__init__(config, f"Bucket {config.bucket} at {config.endpoint or 'Google Cloud Storage'}")

    def _connect(self, options: Mapping[str, Any]) -> GCSStore:
        names = self._secret.names()
        arguments = {**options, **({"base_url": self._config.endpoint.rstrip("/")} if self._config.endpoint else {})}
        if (name := gcs_key_name(names)) is not None:
            arguments["service_account_key"] = self._secret.text(name)
            if problem := service_account_problem(arguments["service_account_key"]):
                raise Failure(failure.CREDENTIALS_MISSING, f"{name} in the destination's Secret {problem}")
        elif self._secret.directory and (problem := gcs_keys_problem("of the destination", names)):
            raise Failure(failure.CREDENTIALS_MISSING, problem)
        self._has_key = name is not None
        return GCSStore(self._config.bucket, **arguments)

    def _explain(self, error: ServiceError, action: Action) -> Failure | None:
        if error.getting_token:
            refused = 400 <= error.status < 500 and error.status != 429
            return Failure(
                failure.IDENTITY_REJECTED if refused else failure.ENDPOINT_UNREACHABLE,
                f"The metadata server issued no token ({error}); set secretName, or enable Workload Identity "
                "Federation on the node pool, and check the pod's ServiceAccount and network policies",
            )
        if error.matches("RetentionPolicyNotMet|ObjectUnderActiveHold|retention policy|under active .*hold"):
            remedy = "wait until its retention period ends, or release its hold"
            return Failure(failure.OBJECT_LOCKED, f"{self._about} may not change the object ({error}); {remedy}")
        if error.matches("Cloud KMS"):
            remedy = "check the bucket's default key, and that Cloud Storage's service agent may use it"
            return Failure(failure.ENCRYPTION_FAILED, f"{self._about} cannot use its key ({error}); {remedy}")
        if error.status in (401, 403):
            who = "the service account in the destination's Secret" if self._has_key else "the pod's ServiceAccount"
            remedy = f"give {who} the role roles/storage.objectUser, which has {_PERMISSIONS[action]}"
            if error.status == 401 and self._has_key:
                remedy = "check that the key in the destination's Secret has not been deleted or disabled"
            return Failure(failure.ACCESS_DENIED, f"{self._about} denied access ({error}); {remedy}")
        return None
