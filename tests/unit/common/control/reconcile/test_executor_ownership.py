"""A plan finds unused objects by their labels, which users and tools copy to their own."""

from common.control.plan import Step
from common.control.reconcile.executor import needed_steps
from common.kube.resource import CRON_JOB
from tests.support.stale_caches import StaleCaches


async def test_an_object_with_copied_labels_is_not_deleted():
    db = StaleCaches()
    await db.apply(db.cron_job("ours"))
    copied = db.cron_job("theirs")
    del copied["metadata"]["ownerReferences"]
    db.create_and_cache(CRON_JOB, copied)
    steps = [Step(db.deletion(CRON_JOB, name), "It is unused") for name in ("ours", "theirs")]
    assert [step.action.name for step in needed_steps(steps, db.applier)] == ["ours"]
