import asyncio

import pytest

from common.control.reconcile.queue import INITIAL_BACKOFF_SECONDS, MAX_BACKOFF_SECONDS, WorkQueue


@pytest.fixture
async def queue():
    queue: WorkQueue[str] = WorkQueue("test")
    yield queue
    queue.close()


async def taken(queue: WorkQueue[str]) -> str:
    return await asyncio.wait_for(queue.get(), 1)


async def test_a_key_is_queued_only_once(queue):
    queue.add("a")
    queue.add("b")
    queue.add("a")
    assert [await taken(queue), await taken(queue)] == ["a", "b"]
    assert len(queue) == 0


async def test_a_key_added_during_processing_is_requeued_once_afterwards(queue):
    queue.add("a")
    await taken(queue)
    queue.add("a")
    queue.add("a")
    assert len(queue) == 0
    queue.done("a")
    assert await taken(queue) == "a"
    queue.done("a")
    assert len(queue) == 0


async def test_the_earlier_due_time_wins(queue):
    queue.add_after("a", 60)
    queue.add_after("a", 0.001)
    queue.add_after("a", 120)
    assert await taken(queue) == "a"


async def test_get_cancels_the_pending_timer(queue):
    queue.add_after("a", 0.01)
    queue.add("a")
    await taken(queue)
    queue.done("a")
    await asyncio.sleep(0.03)
    assert len(queue) == 0


async def test_the_backoff_doubles_up_to_its_limit_and_can_be_reset(queue):
    backoffs = [queue.add_rate_limited("a") for _ in range(40)]
    assert backoffs[:4] == [
        INITIAL_BACKOFF_SECONDS,
        INITIAL_BACKOFF_SECONDS * 2,
        INITIAL_BACKOFF_SECONDS * 4,
        INITIAL_BACKOFF_SECONDS * 8,
    ]
    assert backoffs[-1] == MAX_BACKOFF_SECONDS
    queue.reset_backoff("a")
    assert queue.add_rate_limited("a") == INITIAL_BACKOFF_SECONDS


async def test_add_wakes_a_waiting_get(queue):
    waiting = asyncio.create_task(queue.get())
    await asyncio.sleep(0)
    queue.add("a")
    assert await asyncio.wait_for(waiting, 1) == "a"
