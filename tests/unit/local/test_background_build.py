import signal
import subprocess
import sys

import pytest

from deploy.install.kubeconfig import ROOT

DEMO = """
import signal, time
from deploy.install.images import in_background

signal.signal(signal.SIGHUP, signal.SIG_DFL)
with in_background(["sh", "-c", "(sleep 30 && echo survived) & wait"]):
    print("started", flush=True)
    for _ in range(600):  # a signal that arrives just before a sleep is handled after it
        time.sleep(0.1)
"""


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGHUP])
def test_a_terminated_demo_stops_its_build(number):
    with subprocess.Popen([sys.executable, "-c", DEMO], cwd=ROOT, stdout=subprocess.PIPE, text=True) as demo:
        assert demo.stdout.readline() == "started\n"
        demo.send_signal(number)
        assert demo.stdout.read() == ""
    assert demo.returncode == 128 + number
