"""Spent Jobs also go away under the role of 0.1.0."""

from unittest.mock import create_autospec

from common.kube.errors import Forbidden
from common.sdk import JOB, Client, Key
from prom_operator.controllers.snapshot.act import act
from prom_operator.controllers.snapshot.observation import DiscardJob


async def test_a_job_that_may_not_be_deleted_expires():
    client = create_autospec(Client, instance=True)
    client.delete.side_effect = Forbidden(403, "Forbidden", "cannot delete jobs")
    await act(DiscardJob("stuck", "uid"), Key("snapshot", "default", "s"), None, client)
    patch = {"metadata": {"uid": "uid"}, "spec": {"activeDeadlineSeconds": 1, "ttlSecondsAfterFinished": 0}}
    client.merge_patch.assert_awaited_once_with(JOB, "default", "stuck", patch)
