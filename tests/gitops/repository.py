"""A Git repository that `git http-backend` serves on loopback."""

import os
import re
import shutil
import subprocess
import threading
from contextlib import contextmanager
from email import message_from_bytes
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import yaml

from deploy.local.settings import TREE

BRANCH = "main"
ISOLATED = {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}


def documented(kind):
    """Return the manifests of a kind in docs/gitops.md, by name."""
    blocks = re.findall(r"```yaml\n(.*?)```", (TREE / "docs/gitops.md").read_text(), re.DOTALL)
    return {m["metadata"]["name"]: m for block in blocks for m in yaml.safe_load_all(block) if m["kind"] == kind}


class Repository:
    """Starts with triad's manifests and chart in `triad/`."""

    def __init__(self, folder, url):
        self.folder = folder
        self.url = url
        for name in ("etcd", "elasticsearch", "prometheus", "helm", "monitoring"):
            shutil.copytree(TREE / "deploy" / name, folder / "triad" / name, symlinks=True)
        self._git("init", f"--initial-branch={BRANCH}")

    def commit(self, files):
        """Write a list of manifests to each path, or delete the file for None. Return the commit."""
        for name, manifests in files.items():
            path = self.folder / name
            path.parent.mkdir(exist_ok=True)
            if manifests is None:
                path.unlink()
            else:
                path.write_text(yaml.safe_dump_all(manifests))
        self._git("add", "--all")
        self._git("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--message=Update")
        return self._git("rev-parse", "HEAD")

    def _git(self, *words):
        return subprocess.check_output(["git", *words], cwd=self.folder, env=os.environ | ISOLATED, text=True).strip()


@contextmanager
def served_repository(root):
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            path, _, query = self.path.partition("?")
            request = {
                "GIT_PROJECT_ROOT": str(root),
                "GIT_HTTP_EXPORT_ALL": "1",
                "REQUEST_METHOD": self.command,
                "PATH_INFO": path,
                "QUERY_STRING": query,
                "CONTENT_TYPE": self.headers.get("Content-Type", ""),
            }
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            output = subprocess.check_output(["git", "http-backend"], input=body, env=os.environ | ISOLATED | request)
            head, _, content = output.partition(b"\r\n\r\n")
            headers = message_from_bytes(head)
            self.send_response_only(int(headers.get("Status", "200").split()[0]))
            self.send_header("Content-Type", headers["Content-Type"])
            self.end_headers()
            self.wfile.write(content)

        def do_POST(self):
            self.do_GET()

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield Repository(root / "config", f"http://127.0.0.1:{server.server_port}/config")
        finally:
            server.shutdown()
