"""Destroys a history's cluster or one of its disks, and runs its schedules."""

from __future__ import annotations

import secrets

from deploy.install.waiting import State, eventually
from prom_operator.backup.referral import FULLER_REPLICA
from tests.chaos.histories.applications.application import PASSWORD_MANIFEST, Application, Json
from tests.e2e.recreation.destinations import manifest

TIMEOUT_SECONDS = 300


def lose_namespace(application: Application) -> None:
    """Replace the namespace with one that has only the user's Secrets."""
    cluster = application.recorder.cluster
    namespace = application.recorder.namespace
    cluster.delete("v1", "Namespace", None, namespace)
    eventually(
        lambda: State(not cluster.get("v1", "Namespace", None, namespace), "it exists"),
        TIMEOUT_SECONDS,
        "the deletion of the namespace",
    )
    cluster.apply(manifest("Namespace", namespace))
    cluster.apply(PASSWORD_MANIFEST, namespace)
    application.destination.give_access()


def lose_resources(application: Application) -> None:
    """Delete the custom resources and all PVCs. The Secrets and ConfigMaps that outlive a resource stay."""
    cluster = application.recorder.cluster
    namespace = application.recorder.namespace

    def delete_remaining(kinds: list[tuple[str, str]]) -> State:
        found = [
            (*kind, namespace, one["metadata"]["name"]) for kind in kinds for one in cluster.list_(*kind, namespace)
        ]
        for one in found:
            cluster.delete(*one)
        return State(not found, f"{found} exist")

    eventually(lambda: delete_remaining(application.custom_kinds()), TIMEOUT_SECONDS, "the deletion of the resources")
    storage = [("apps/v1", "StatefulSet"), ("v1", "Pod"), ("v1", "PersistentVolumeClaim")]
    eventually(lambda: delete_remaining(storage), TIMEOUT_SECONDS, "the deletion of the PVCs")


def lose_disk(application: Application, pvc: str) -> None:
    """Delete a PVC and the pods that mount it. Even that of a finished Job would keep it."""
    cluster = application.recorder.cluster
    namespace = application.recorder.namespace
    cluster.delete("v1", "PersistentVolumeClaim", namespace, pvc)
    for pod in cluster.list_("v1", "Pod", namespace):
        claims = (volume.get("persistentVolumeClaim", {}) for volume in pod["spec"].get("volumes", ()))
        if any(claim.get("claimName") == pvc for claim in claims):
            cluster.delete("v1", "Pod", namespace, pod["metadata"]["name"])


def run_schedule(application: Application, schedule: str) -> list[str]:
    """Run a schedule's CronJobs as `kubectl create job --from` does, and return the names of the Jobs that failed."""
    cluster = application.recorder.cluster
    namespace = application.recorder.namespace

    def cron_jobs() -> list[Json]:
        return [one for one in cluster.list_("batch/v1", "CronJob", namespace) if schedule in one["metadata"]["name"]]

    def is_active() -> State:
        suspended = [one["spec"].get("suspend") for one in cron_jobs()]
        return State(bool(suspended) and not any(suspended), f"suspended: {suspended}")

    eventually(is_active, TIMEOUT_SECONDS, f"the CronJobs of {schedule}")
    names = [cluster.apply(_job_of(one), namespace)["metadata"]["name"] for one in cron_jobs()]
    outcomes = {}

    def have_ended() -> State:
        for name in names - outcomes.keys():
            for condition in cluster.get("batch/v1", "Job", namespace, name)["status"].get("conditions", ()):
                if condition["type"] in ("Complete", "Failed"):
                    outcomes[name] = condition["type"]
        return State(len(outcomes) == len(names), f"{outcomes} of {names}")

    eventually(have_ended, TIMEOUT_SECONDS, f"the Jobs of {schedule}")
    return [name for name in names if outcomes[name] == "Failed" and not _was_referred(application, name)]


def _was_referred(application: Application, job: str) -> bool:
    """Whether a Job left the snapshot to the CronJob of a Prometheus replica with more data."""
    pods = application.recorder.cluster.pods(application.recorder.namespace, f"job-name={job}")
    return any(FULLER_REPLICA in str(pod["status"].get("containerStatuses")) for pod in pods)


def _job_of(cron_job: Json) -> Json:
    name = cron_job["metadata"]["name"]
    template = cron_job["spec"]["jobTemplate"]
    owner = {"apiVersion": "batch/v1", "kind": "CronJob", "name": name, "uid": cron_job["metadata"]["uid"]}
    job = manifest("Job", f"{name}-{secrets.token_hex(3)}", "batch/v1", spec=template["spec"])
    job["metadata"]["labels"] = template["metadata"]["labels"]
    job["metadata"]["ownerReferences"] = [{**owner, "controller": True}]
    return job
