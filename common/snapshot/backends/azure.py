"""An Azure Blob Storage container, with an account key, a SAS token or Microsoft Entra Workload ID.

Source of the error codes and permissions: the Azure Storage REST API reference.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from obstore.store import AzureStore

from common.snapshot import failure
from common.snapshot.backends.cloud import Action, CloudStorage, ServiceError
from common.snapshot.failure import Failure
from common.snapshot.secret_keys import azure_key_name, azure_keys_problem
from common.snapshot.storage import BucketConfig

_IDENTITY_VARIABLES = ("AZURE_CLIENT_ID", "AZURE_TENANT_ID", "AZURE_FEDERATED_TOKEN_FILE")
_DATA_ACTIONS = {"list": "read", "read": "read", "write": "write", "delete": "delete"}
_SAS_PERMISSIONS = {"list": "list (l)", "read": "read (r)", "write": "write (w)", "delete": "delete (d)"}


class AzureContainer(CloudStorage):
    """A client for one container."""

    def __init__(self, config: BucketConfig) -> None:
        self._kind = ""
        where = config.endpoint or f"storage account {config.account}"
        super().__init__(config, f"Container {config.bucket} at {where}")

    def _connect(self, options: Mapping[str, object]) -> AzureStore:
        names = [name for name in self._secret.names() if self._secret.text(name)]
        settings = {"account_name": self._config.account}
        settings |= {"endpoint": self._config.endpoint.rstrip("/")} if self._config.endpoint else {}
        if (found := azure_key_name(names)) is not None:
            self._kind, name = found
            value = self._secret.text(name)
            is_key = self._kind == "key"
            settings |= {"credential_type": "access_key" if is_key else "sas_token"}
            settings |= {"account_key": value} if is_key else {"sas_key": value}
        elif self._secret.directory and (problem := azure_keys_problem("of the destination", names)):
            raise Failure(failure.CREDENTIALS_MISSING, problem)
        elif missing := [name for name in _IDENTITY_VARIABLES if not os.environ.get(name)]:
            raise Failure(
                failure.CREDENTIALS_MISSING,
                f"The destination has no key, and the pod has no workload identity ({missing[0]} is not set); set "
                "secretName, or set serviceAccountName to a ServiceAccount with the annotation "
                "azure.workload.identity/client-id, and enable workload identity on the cluster",
            )
        else:
            self._kind, settings["credential_type"] = "", "workload_identity"
        arguments: dict[str, Any] = {**settings, **options}
        return AzureStore(self._config.bucket, **arguments)

    def _explain(self, error: ServiceError, action: Action) -> Failure | None:
        if error.getting_token or error.matches("federated token"):
            return self._token_failure(error)
        if error.matches("BlobImmutable|blob is immutable|LeaseIdMissing|currently a lease"):
            remedy = "wait until its retention period ends, or remove its legal hold or lease"
            return Failure(failure.OBJECT_LOCKED, f"{self._about} may not change the blob ({error}); {remedy}")
        if error.matches("BlobArchived"):
            return Failure(failure.STORAGE_ERROR, f"{self._about}: {error}; rehydrate the blob to an online tier")
        if error.matches("KeyVault"):
            remedy = "check the storage account's customer-managed key, and its access to the key vault"
            return Failure(failure.ENCRYPTION_FAILED, f"{self._about} cannot use its key ({error}); {remedy}")
        if error.status in (401, 403):
            return Failure(failure.ACCESS_DENIED, f"{self._about} denied access ({error}); {self._remedy(action)}")
        return None

    def _remedy(self, action: Action) -> str:
        if self._kind == "key":
            need = "check the account key in the destination's Secret, and that the account allows shared keys"
        elif self._kind == "sas_token":
            need = f"check that the SAS token has not expired and has the permission {_SAS_PERMISSIONS[action]}"
        else:
            need = (
                f"give identity {os.environ.get('AZURE_CLIENT_ID')} the role Storage Blob Data Contributor, which has "
                f"Microsoft.Storage/storageAccounts/blobServices/containers/blobs/{_DATA_ACTIONS[action]}"
            )
        return f"{need}. The storage account's firewall must also allow the cluster"

    def _token_failure(self, error: ServiceError) -> Failure:
        problem = f"Microsoft Entra ID issued no token for identity {os.environ.get('AZURE_CLIENT_ID')} ({error})"
        if error.unreachable or error.status >= 500 or error.status == 429:
            return Failure(failure.ENDPOINT_UNREACHABLE, f"{problem}; check DNS and network policies")
        if error.matches("AADSTS700024"):
            return Failure(failure.TOKEN_EXPIRED, f"{problem}; check the node's clock and its kubelet")
        remedy = "give the identity a federated credential for the cluster's OIDC issuer and the pod's ServiceAccount"
        return Failure(failure.IDENTITY_REJECTED, f"{problem}; {remedy}")
