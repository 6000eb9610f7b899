"""Detects whether the Kubernetes distribution assigns user IDs to pods."""

from __future__ import annotations

import os

from common.kube.client import Client
from common.kube.discovery import OPENSHIFT_GROUP
from common.kube.kubeconfig import ConfigError
from common.workload.assigned_uids import configured_value


async def platform_assigns_uids(client: Client) -> bool:
    """Return the operator's setting, or else whether the cluster has OpenShift's SCCs. Raises ConfigError."""
    try:
        configured = configured_value(os.environ)
    except ValueError as error:
        raise ConfigError(str(error)) from None
    return await client.serves_group(OPENSHIFT_GROUP) if configured is None else configured
