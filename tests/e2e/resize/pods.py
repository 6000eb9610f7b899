"""What the kernel enforces for the pods of the local cluster, and whether they have restarted."""

from pathlib import Path
from typing import NamedTuple

CGROUPS = Path("/sys/fs/cgroup")
CLOSED_WINDOWS = [{"schedule": "0 0 29 2 *", "duration": "1m"}]


class Limits(NamedTuple):
    millicores: int
    mebibytes: int

    def resources(self, **requests):
        """Return the `resources` of a Burstable container with these limits."""
        return {
            "requests": {"cpu": "20m", "memory": "8Mi", **requests},
            "limits": {"cpu": f"{self.millicores}m", "memory": f"{self.mebibytes}Mi"},
        }


def container_ids(application):
    """Return the IDs of the members' main containers. Any restart changes one."""
    return {
        status["containerID"].rpartition("/")[2]
        for pod in application.pods().values()
        for status in pod["status"].get("containerStatuses", ())
        if status["name"] == pod["spec"]["containers"][0]["name"] and "containerID" in status
    }


def enforced_limits(application):
    """Return the limits in the cgroups of the members' main containers."""
    return [_limits(container_id) for container_id in container_ids(application)]


def _limits(container_id):
    if (CGROUPS / "cgroup.controllers").exists():
        quota, period = _read(CGROUPS, container_id, "cpu.max").split()
        memory = _read(CGROUPS, container_id, "memory.max")
    else:
        quota = _read(CGROUPS / "cpu", container_id, "cpu.cfs_quota_us")
        period = _read(CGROUPS / "cpu", container_id, "cpu.cfs_period_us")
        memory = _read(CGROUPS / "memory", container_id, "memory.limit_in_bytes")
    return Limits(1000 * int(quota) // int(period), int(memory) >> 20)


def _read(hierarchy, container_id, file):
    return next(hierarchy.glob(f"**/{container_id}/{file}")).read_text()
