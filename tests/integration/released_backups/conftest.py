"""Each release's own program takes a backup of a real server on loopback, which the working tree then restores."""

import json
import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest

from common.features.backups.workloads.arguments import format_args
from tests.support.servers import S3
from tests.upgrade.release import RELEASES, ROOT, extract

JOB_SECONDS = 300


@dataclass(frozen=True)
class Programs:
    """The Job programs of one source tree."""

    tree: Path
    s3: S3
    message: Path

    def run(self, *command, **options):
        """Run a program against the bucket, require success, and return its termination message."""
        options |= {"bucket": self.s3.bucket, "s3_endpoint": self.s3.url, "credentials": self.s3.keys}
        options |= {"path_style": True, "termination_log": self.message}
        arguments = format_args({name.replace("_", "-"): value for name, value in options.items()})
        environment = os.environ | {"PYTHONPATH": str(self.tree), "AWS_EC2_METADATA_DISABLED": "true"}
        words = [sys.executable, "-m", *command, *arguments]
        subprocess.run(words, cwd=self.tree, env=environment, check=True, timeout=JOB_SECONDS)
        return json.loads(self.message.read_text())


@pytest.fixture(scope="session")
def s3(tmp_path_factory):
    server = S3(tmp_path_factory.mktemp("s3"))
    server.start()
    yield server
    server.stop()


@pytest.fixture(scope="session")
def releases(s3, tmp_path_factory):
    """The programs of each release, by commit."""
    trees = {commit: extract(commit, tmp_path_factory.mktemp(commit)) for commit in RELEASES}
    return {commit: Programs(tree, s3, tree / "termination-log") for commit, tree in trees.items()}


@pytest.fixture
def today(s3, tmp_path):
    return Programs(ROOT, s3, tmp_path / "termination-log")
