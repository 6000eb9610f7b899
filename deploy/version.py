"""`make version`: copy the version in common/version.py into the files that cannot import it."""

from __future__ import annotations

import re
from pathlib import Path

from common.version import VERSION

ROOT = Path(__file__).resolve().parents[1]
COPIES = (
    "README.md",
    "deploy/demo/manifests/buckets.yaml",
    "deploy/elasticsearch/deployment.yaml",
    "deploy/etcd/deployment.yaml",
    "deploy/helm/triad/Chart.yaml",
    "deploy/prometheus/deployment.yaml",
    "deploy/push.sh",
    "docs/helm.md",
    "docs/installation.md",
)
_COPY = re.compile(r'(/triad:|image\.tag=|newTag: |^version: |^appVersion: ")\d+\.\d+\.\d+[\w.-]*', re.MULTILINE)


def with_version(text: str, version: str = VERSION) -> str:
    """Return the text with `version` in each of triad's image tags and chart versions."""
    return _COPY.sub(lambda match: match[1] + version, text)


if __name__ == "__main__":
    for name in COPIES:
        (ROOT / name).write_text(with_version((ROOT / name).read_text(encoding="utf-8")), encoding="utf-8")
