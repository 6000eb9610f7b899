"""Declares the application to the core."""

from common.sdk import Backups, ReplicatedApplication
from postgres_operator import api, backup, client, health, operations, pod, rehearsal, rules

POSTGRES = ReplicatedApplication[api.PostgresSpec, api.Facts](
    name="postgres",
    package="postgres_operator",
    kind=api.KIND,
    image="docker.io/library/postgres",
    port=5432,
    user=999,
    container=pod.container,
    objects=pod.services,
    probe=client.probe,
    problem=health.problem,
    leader=health.leader,
    validate=rules.validate,
    rules=rules.RULES,
    act=client.act,
    operations=operations.operations,
    restarts=operations.restarts,
    data_loss=operations.data_loss,
    used_bytes=lambda facts: facts.used_bytes,
    backups=Backups(backup.take, backup.load),
    rehearsals=rehearsal.REHEARSALS,
    immediate_fields=("primary", "readService"),
)
