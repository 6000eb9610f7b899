"""Rejects specs that the user must correct. The cluster is not changed until then."""

from __future__ import annotations

from common.sdk import Refused
from common.sdk.control import not_a_version
from common.sdk.kube import QuantityError
from common.sdk.operations import schedule_error
from common.sdk.resources import InvalidResource
from common.sdk.volumes import named_volume_problem
from common.sdk.workload import check_name
from etcd_operator.api.v1 import pvc_spec
from etcd_operator.api.versions import OLDEST_SUPPORTED, parse_version
from etcd_operator.cluster.observation import Observation
from etcd_operator.volumes.move_observation import pvcs_to_replace
from etcd_operator.volumes.size import (
    pvc_size,
)
from etcd_operator.workload.environment import variable_conflict


def validate_name(observed: Observation) -> None:
    """Reject a name that is not valid for the cluster's Services and pods."""
    try:
        check_name(observed.key.name)
    except InvalidResource as error:
        raise Refused(error.problem.code, error.problem.message, field=error.problem.field) from None


def validate_service_names(observed: Observation) -> None:
    """Reject a Service name collision, which would send the clients of one cluster to the other."""
    if observed.rival:
        message = f"Cluster {observed.rival} uses the same Service name; recreate this cluster under another name"
        raise Refused("NameTaken", message)


def validate_no_legacy_operator(observed: Observation) -> None:
    """Reject a cluster that coreos/etcd-operator runs: a new, empty cluster would take over its Services."""
    if observed.has_predecessor:
        name = observed.key.name
        raise Refused(
            "RunByAnotherOperator",
            "coreos/etcd-operator created this cluster, and it may still be running. Move it into an EtcdCluster of "
            "another name with spec.importFrom, or restore a snapshot of it there. To start empty instead, delete "
            f"the Services {name} and {name}-client",
            requeue_after=60.0,
        )


def validate_version(observed: Observation) -> None:
    """Reject a malformed or unsupported version."""
    version = parse_version(observed.spec.version)
    if version is None:
        raise not_a_version(observed.spec.version, "3.6.16")
    if version < OLDEST_SUPPORTED or version.major != OLDEST_SUPPORTED.major:
        raise Refused.at(
            "UnsupportedVersion",
            "spec.version",
            f"{version} is not supported; use {OLDEST_SUPPORTED} or a later {OLDEST_SUPPORTED.major}.x",
        )


def validate_environment(observed: Observation) -> None:
    """Reject variables that duplicate the operator's flags: etcd exits if a setting is given both ways."""
    if conflict := variable_conflict(observed.spec.pod_template):
        raise Refused("ReservedVariable", conflict, field="spec.podTemplate")


def validate_move_target(observed: Observation) -> None:
    """Reject a move to a named volume: the extra member would take it from the others."""
    if observed.storage_before_edit in (None, observed.spec.storage) or not pvcs_to_replace(observed):
        return
    if (problem := named_volume_problem(pvc_spec(observed.spec.storage), "spec.storage.claimSpec")) is not None:
        raise Refused(problem.code, problem.message, field=problem.field)


def requested_bytes(observed: Observation) -> int | None:
    """Return the desired size of each volume, or None if the PVC spec has none."""
    try:
        return pvc_size(pvc_spec(observed.spec.storage))
    except QuantityError as error:
        raise Refused.at("InvalidSpec", "spec.storage.claimSpec.resources.requests.storage", f"{error}") from None


def validate_secrets_exist(observed: Observation) -> None:
    """Reject a pod template that refers to a missing Secret, for which the pods would wait silently."""
    for missing in observed.missing_secrets:
        raise Refused(missing.reason, missing.message, field=missing.field)


def validate_defragmentation_schedule(observed: Observation) -> None:
    """Reject a missing or malformed defragmentation schedule."""
    policy = observed.spec.maintenance.defragmentation
    where = "spec.maintenance.defragmentation.schedule"
    if policy.mode == "Schedule" and policy.schedule is None:
        raise Refused.at("InvalidSpec", where, "mode Schedule requires a schedule, such as @daily")
    if policy.schedule is not None and (wrong := schedule_error(policy.schedule)):
        raise Refused.at("InvalidSpec", where, wrong)


VALIDATIONS = (
    validate_name, validate_service_names, validate_no_legacy_operator, validate_version, validate_environment,
    validate_move_target, validate_defragmentation_schedule, validate_secrets_exist,
)  # fmt: skip
