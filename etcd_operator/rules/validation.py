"""Resources that only a person can mend. Nothing of their cluster is changed meanwhile."""

from __future__ import annotations

from common.control.plan import Refused
from common.kube.quantity import QuantityError
from common.resources.kind import InvalidResource
from common.snapshot.schedule import schedule_error
from common.workload.names import check_name
from etcd_operator.api.versions import OLDEST_SUPPORTED, parse_version
from etcd_operator.objects.cluster import pvc_size, pvc_spec
from etcd_operator.objects.flags import RESERVED_VARIABLES, etcd_env
from etcd_operator.observation.cluster import Observation


def validate_name(observed: Observation) -> None:
    """Its Services and pods could not carry the name."""
    try:
        check_name(observed.key.name)
    except InvalidResource as error:
        raise Refused(error.problem.code, error.problem.message) from None


def validate_service_names(observed: Observation) -> None:
    """Two clusters would undo each other's Service for ever, and clients of one would write into the other."""
    if observed.rival:
        message = (
            f"the older cluster {observed.rival} needs a Service of the same name; create this one under another name"
        )
        raise Refused("NameTaken", message)


def validate_no_legacy_operator(observed: Observation) -> None:
    """A new cluster would take over the Services, and all clients would find it empty."""
    if observed.has_predecessor:
        name = observed.key.name
        raise Refused(
            "RunByAnotherOperator",
            "coreos/etcd-operator made this cluster, and it may still run: snapshot it (EtcdBackup with etcdEndpoints) "
            "and restore that into a cluster of another name; or, to start empty, delete the Services "
            f"{name} and {name}-client",
            requeue_after=60.0,
        )


def validate_version(observed: Observation) -> None:
    """Not a version, or one that this operator cannot run."""
    version = parse_version(observed.spec.version)
    if version is None:
        raise Refused("InvalidSpec", f"spec.version: {observed.spec.version!r} is not a version such as 3.6.16")
    if version < OLDEST_SUPPORTED or version.major != OLDEST_SUPPORTED.major:
        raise Refused(
            "UnsupportedVersion",
            f"spec.version: {version} is not supported; ask for {OLDEST_SUPPORTED.major}.{OLDEST_SUPPORTED.minor} "
            f"or a later {OLDEST_SUPPORTED.major}.x",
        )


def validate_environment(observed: Observation) -> None:
    """etcd ends at once where a setting is given both as a flag and as a variable."""
    taken = [name for name in etcd_env(observed.spec.pod_template) if name in RESERVED_VARIABLES]
    if taken:
        raise Refused("ReservedVariable", f"the environment variable {taken[0]} is set by the operator; take it out")


def validate_storage_size(observed: Observation) -> None:
    """No volume can be made smaller. Where there never was any, smaller ones are asked for.

    A StatefulSet that is gone is made anew first: volumes may have come right when others were to be asked for.
    """
    if observed.ephemeral or not observed.claims or observed.stateful_set is None or observed.never_had_volumes:
        return
    desired = requested_bytes(observed)
    least = min(observed.claims, key=lambda c: c.least)  # larger ones, which somebody else let grow, stay as they are
    if desired is not None and desired < least.least:
        raise Refused(
            "StorageShrinks",
            f"spec.storage.size: {desired} bytes are less than the {least.least} of {least.name}, "
            "and volumes cannot be made smaller; ask for at least as much",
        )


def requested_bytes(observed: Observation) -> int | None:
    """Bytes that each volume is to have; None where a claim spec does not say."""
    try:
        return pvc_size(pvc_spec(observed.spec.storage))
    except QuantityError as error:
        raise Refused("InvalidSpec", f"spec.storage.claimSpec.resources.requests.storage: {error}") from None


def validate_secrets_exist(observed: Observation) -> None:
    """Pods that name a Secret which is not there would wait for it without a word."""
    if observed.missing_secrets:
        raise Refused(
            "SecretMissing",
            f"the Secret {observed.missing_secrets[0]} is named by the pod template and not there; create it",
        )


def validate_defragmentation_schedule(observed: Observation) -> None:
    """A schedule of defragmentation that is none, or is missing."""
    policy = observed.spec.maintenance.defragmentation
    where = "spec.maintenance.defragmentation.schedule"
    if policy.mode == "Schedule" and policy.schedule is None:
        raise Refused("InvalidSpec", f"{where}: mode Schedule needs one, such as @daily")
    if policy.schedule is not None and (wrong := schedule_error(policy.schedule)):
        raise Refused("InvalidSpec", f"{where}: {wrong}")


VALIDATIONS = (
    validate_name, validate_service_names, validate_no_legacy_operator, validate_version, validate_environment,
    validate_storage_size, validate_defragmentation_schedule, validate_secrets_exist,
)  # fmt: skip
