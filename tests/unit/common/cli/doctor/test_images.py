"""Judging images that no running pod uses."""

from common.cli.doctor.images import judge_images

CRON_JOB = ({"kind": "CronJob", "metadata": {"name": "db-daily"}}, {"containers": [{"name": "a", "image": "triad:1"}]})
FAILURE = {"message": 'Failed to pull image "triad:1": failed to resolve reference "triad:1": not found'}


def test_the_image_of_a_cron_job_needs_evidence():
    assert [finding.result for finding in judge_images("shop", [CRON_JOB], [], ())] == ["not checked"]
    assert [finding.result for finding in judge_images("shop", [CRON_JOB], [FAILURE], ["triad:1"])] == ["ok"]


def test_a_failed_pull_counts_after_its_pod_is_gone():
    (finding,) = judge_images("shop", [CRON_JOB], [FAILURE], ())
    assert finding.result == "failed"
    assert finding.message == "CronJob db-daily needs triad:1, whose last pull failed: not found"


def test_suggested_commands_have_the_namespace():
    (unused,) = judge_images("shop", [CRON_JOB], [], ())
    (empty,) = judge_images("shop", [], [], ())
    assert unused.remedy == "Run `triad backup -n shop NAME` to try it now."
    assert empty.remedy == "Run triad doctor -n shop again after creating a cluster."
