"""The container of a member, and an optional Service."""

from importlib.resources import files

from common.sdk import DATA_DIRECTORY, TLS_DIRECTORY, Manifest
from postgres_operator.api import Observation

START_SCRIPT = files("postgres_operator").joinpath("start.sh").read_text()
COPY_OPTIONS = (
    "-c archive_mode=off -c restore_command= -c archive_cleanup_command= -c recovery_end_command= "
    "-c max_logical_replication_workers=0"
)
"""A snapshot has the original's settings and subscriptions, so a copy would use its archive and replication slots."""


def container(observed: Observation) -> Manifest:
    """Return what the core cannot know. It adds the image, the volumes, the port and the security context."""
    upstream = (
        f"host={observed.key.name}.{observed.key.namespace}.svc user=postgres connect_timeout=5 sslmode=verify-full "
        f"sslrootcert={TLS_DIRECTORY}/ca.crt sslcert={TLS_DIRECTORY}/tls.crt sslkey={TLS_DIRECTORY}/tls.key"
    )
    variables = {"PGDATA": DATA_DIRECTORY, "PGHOST": "/tmp", "TLS": TLS_DIRECTORY, "UPSTREAM": upstream}
    script = f"{START_SCRIPT.rstrip()} {COPY_OPTIONS}" if observed.is_copy else START_SCRIPT
    return {
        "command": ["sh", "-c", script],
        "env": [{"name": name, "value": value} for name, value in variables.items()],
        "readinessProbe": {
            "exec": {"command": ["pg_isready", "-U", "postgres"]},
            "periodSeconds": 2,
            "timeoutSeconds": 5,
        },
        # A fast shutdown ends all sessions, and sends the remaining WAL to the replicas.
        "lifecycle": {"preStop": {"exec": {"command": ["pg_ctl", "stop", "--mode=fast", "--no-wait"]}}},
    }


def services(observed: Observation) -> list[Manifest]:
    """Return the Service for reads. The core deletes it when it is no longer returned."""
    if not observed.spec.read_service:
        return []
    spec = {"selector": observed.selector, "ports": [{"name": "client", "port": 5432, "targetPort": "client"}]}
    return [{"apiVersion": "v1", "kind": "Service", "metadata": {"name": f"{observed.key.name}-read"}, "spec": spec}]
