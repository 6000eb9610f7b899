"""Concurrent manifest reads in a newly started process."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

# A real bucket cannot be made to respond exactly while the first reader is analyzing the type.
PROGRAM = """
import sys, threading, time, msgspec
from common.features.backups.programs.catalog import MAX_CONCURRENT_READS, read_manifests
from common.features.backups.formats.manifest import Manifest, Owner
from common.storage.transfer.storage import StoredObject

owner = Owner(uid="u", namespace="default", name="db")
text = msgspec.json.encode(Manifest(key="k", time="2026-01-01T00:00:00Z", size=1, sha256="0" * 64, owner=owner))

begun = threading.Event()

def pause(frame, event, _):
    studying = frame.f_code.co_name == "__hash__" and frame.f_back.f_code.co_name == "read_manifest_at"
    done = frame.f_code.co_name == "read_manifest_at" and event == "return"
    if studying or done:
        sys.setprofile(None)
        begun.set()
        time.sleep(0.1)

class Bucket:
    def read(self, key):
        if key == "0":
            sys.setprofile(pause)
        else:
            begun.wait()
        return text

objects = [StoredObject(str(n), len(text), 0) for n in range(MAX_CONCURRENT_READS)]
assert len(list(read_manifests(Bucket(), objects))) == MAX_CONCURRENT_READS
"""


def test_first_manifests_can_be_decoded_concurrently() -> None:
    subprocess.run([sys.executable, "-c", PROGRAM], cwd=Path(__file__).parents[6], check=True, timeout=60)
