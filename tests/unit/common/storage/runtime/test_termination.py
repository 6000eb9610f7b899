"""SIGTERM at the points of a Job program where it could be lost, or could cut a cleanup short."""

import json
import subprocess
import sys
import textwrap
from pathlib import Path

PROGRAM = """
import asyncio, os, signal, sys, time
from common.features.backups.programs.entrypoint import run_job
from common.storage.failure import Failure
from common.storage.transfer.multipart import upload

def terminate():
    os.kill(os.getpid(), signal.SIGTERM)
    time.sleep(0.2)

class Bucket:
    # A fake, to place the signal exactly. It prints each call that finishes.
    def __init__(self, terminated_in): self.terminated_in = terminated_in
    def call(self, name):
        if name == self.terminated_in:
            terminate()
        print(name)
    def begin(self, *_): self.call("begin"); return "upload-id"
    def put_part(self, *_): self.call("put_part")
    def complete(self, *_): self.call("complete")
    def abort(self, *_): self.call("abort")

def cut_stream():
    yield b"part"
    raise Failure("StreamCut", "The stream ended")

def failed(reason, message):
    return ('"%s"' % reason).encode()

{definitions}
sys.exit(run_job(work, failed, (), sys.argv[1]))
"""


def run(tmp_path, definitions):
    """Return the exit code, the termination message and the calls to the bucket."""
    program = PROGRAM.format(definitions=textwrap.dedent(definitions))
    command = [sys.executable, "-c", program, tmp_path / "log"]
    done = subprocess.run(command, cwd=Path(__file__).parents[5], capture_output=True, text=True)
    return done.returncode, json.loads((tmp_path / "log").read_text()), done.stdout.split()


def test_upload_is_aborted_if_the_signal_arrives_while_it_starts(tmp_path):
    work = "def work(): upload(Bucket('begin'), 'key', [b'part'], 4)"
    assert run(tmp_path, work) == (1, "Interrupted", ["begin", "abort"])


def test_abort_waits_for_the_part_in_flight(tmp_path):
    """S3 may keep a part that is still being sent when the upload is aborted."""
    work = "def work(): upload(Bucket('put_part'), 'key', cut_stream(), 4)"
    assert run(tmp_path, work) == (1, "Interrupted", ["begin", "put_part", "abort"])


def test_abort_after_a_failure_is_not_interrupted(tmp_path):
    work = "def work(): upload(Bucket('abort'), 'key', cut_stream(), 4)"
    assert run(tmp_path, work) == (1, "Interrupted", ["begin", "put_part", "abort"])


def test_signal_in_a_callback_of_the_event_loop_ends_the_job_after_its_cleanup(tmp_path):
    work = """
    async def restore():
        asyncio.get_running_loop().call_soon(terminate)
        try:
            await asyncio.sleep(1)
        finally:
            await asyncio.sleep(0)
            print("cleanup")
        return b'"Done"'

    def work(): return asyncio.run(restore())
    """
    assert run(tmp_path, work) == (1, "Interrupted", ["cleanup"])


def test_signal_after_the_work_does_not_lose_its_result(tmp_path):
    work = """
    def work(): raise Failure("AccessDenied", "Denied")

    def failed(reason, message):
        terminate()
        return ('"%s"' % reason).encode()
    """
    assert run(tmp_path, work) == (1, "AccessDenied", [])


def test_error_of_the_code_that_the_signal_interrupts_is_not_the_result(tmp_path):
    """`Condition.wait` releases its lock like this, just before the `try` that acquires it again."""
    work = """
    import threading

    def work():
        with (lock := threading.Condition()):
            lock.release()
            terminate()
    """
    assert run(tmp_path, work) == (1, "Interrupted", [])
