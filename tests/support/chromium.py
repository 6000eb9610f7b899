"""A headless Chromium, driven through WebDriver. It resolves no host name."""

import base64
import json
import os
import re
import shutil
import subprocess
import tempfile
from contextlib import contextmanager

import urllib3

from deploy.local import debian

FLAGS = (
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--no-proxy-server",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--host-resolver-rules=MAP * ~NOTFOUND",
)
TIMEOUT_SECONDS = 120


class Browser:
    def __init__(self, session_url):
        self._url = session_url

    def open(self, path, width, height=800, media="screen"):
        metrics = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600}
        self.devtools("Emulation.setDeviceMetricsOverride", **metrics)
        self.devtools("Emulation.setEmulatedMedia", media=media)
        _post(f"{self._url}/url", {"url": path.absolute().as_uri()})

    def evaluate(self, expression):
        return _post(f"{self._url}/execute/sync", {"script": f"return {expression}", "args": []})

    def devtools(self, command, **parameters):
        return _post(f"{self._url}/goog/cdp/execute", {"cmd": command, "params": parameters})

    def log(self, name):
        """Return the new messages of the log `browser` or `performance`."""
        return [entry["message"] for entry in _post(f"{self._url}/se/log", {"type": name})]

    def requested_urls(self):
        """Return what was requested since the last call, including what was blocked."""
        events = (json.loads(message)["message"] for message in self.log("performance"))
        return [event["params"]["request"]["url"] for event in events if event["method"] == "Network.requestWillBeSent"]

    def screenshot(self):
        return base64.b64decode(self.devtools("Page.captureScreenshot")["data"])

    def pdf(self):
        return base64.b64decode(self.devtools("Page.printToPDF")["data"])


@contextmanager
def chromium():
    debian.install({"chromium": "chromium", "chromedriver": "chromium-driver"})
    command = [shutil.which("chromedriver"), "--port=0"]
    with (
        tempfile.TemporaryDirectory() as profile,
        subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as driver,
    ):
        try:
            port = next(found[1] for line in driver.stdout if (found := re.search(r"successfully on port (\d+)", line)))
            flags = [*FLAGS, f"--user-data-dir={profile}", *(["--no-sandbox"] if os.geteuid() == 0 else [])]
            capabilities = {
                "goog:chromeOptions": {"binary": shutil.which("chromium"), "args": flags},
                "goog:loggingPrefs": {"browser": "ALL", "performance": "ALL"},
            }
            sessions = f"http://127.0.0.1:{port}/session"
            url = f"{sessions}/{_post(sessions, {'capabilities': {'alwaysMatch': capabilities}})['sessionId']}"
            try:
                yield Browser(url)
            finally:
                urllib3.request("DELETE", url, timeout=TIMEOUT_SECONDS)
        finally:
            driver.terminate()


def _post(url, body):
    response = urllib3.request("POST", url, json=body, timeout=TIMEOUT_SECONDS)
    assert response.status == 200, response.data
    return response.json()["value"]
