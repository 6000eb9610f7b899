"""Runs the pairs of an application in forks of one created cluster. Creating it is a quarter of a pair's time."""

import gc
import os
import signal
import traceback
import warnings
from contextlib import ExitStack

from common.testing.conformance.scenario import open_scenario
from common.testing.conformance.suite import check_pair, create_cluster, needs_cluster, play


class SharedStart(ExitStack):
    """Keeps the cluster of the latest adapter. `after_pair` checks what a fork has recorded, before the fork exits."""

    def __init__(self, after_pair):
        super().__init__()
        self._after_pair = after_pair
        self._adapter = None
        self._scenario = None

    def check_pair(self, adapter, pair):
        if adapter is not self._adapter:
            self.close()
            self._adapter = None
            check_pair(adapter, pair)  # it also fills the caches and imports, which each fork would repeat
            scenario = self.enter_context(open_scenario(adapter))
            create_cluster(scenario)
            self._adapter = adapter
            self._scenario = scenario
        elif not needs_cluster(self._scenario, pair):
            check_pair(adapter, pair)
        else:
            assert in_fork(lambda: self._play(pair)) == 0, f"{pair} failed; the captured stderr has its trace"

    def _play(self, pair):
        with self:  # closing the scenario adds the trace to an exception
            play(self._scenario, pair)
        self._after_pair()


def in_fork(function):
    """Return the exit code of a process that calls the function."""
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):  # the fork needs no thread of xdist
        pid = os.fork()
    if pid == 0:
        _call_and_exit(function)
    try:
        return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    except BaseException:  # a timeout or Ctrl-C
        os.kill(pid, signal.SIGKILL)
        os.waitpid(pid, 0)
        raise


def _call_and_exit(function):
    code = 1
    try:
        gc.freeze()  # a collection would copy all the memory of the parent
        function()
        code = 0
    except BaseException:
        os.write(2, traceback.format_exc().encode())
    finally:
        os._exit(code)
