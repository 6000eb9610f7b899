"""The README's manifest and commands on a real cluster, and its picture of `triad plan`.

With WRITE_PICTURE set, the test replaces the picture instead of comparing it.
"""

import os
import re
import subprocess
from pathlib import Path

import pytest
import yaml

from deploy.install.waiting import State, eventually
from tests.e2e.bucket import ENDPOINT
from tests.readme.picture import render
from tests.support.cli import ROOT, Triad

pytestmark = pytest.mark.timeout(900)

PICTURE = ROOT / "docs/images/plan.svg"


def block(language, containing):
    blocks = re.findall(rf"```{language}\n(.*?)```", (ROOT / "README.md").read_text(), re.S)
    (found,) = [text for text in blocks if containing in text]
    return found


def without_ordinals(picture):
    """The order of restarts depends on which member was elected."""
    return re.sub(r"example-[0-2]", "example-N", picture)


@pytest.fixture
def environment(kubeconfig, namespace, bucket, tmp_path):
    """That of a user whose current context has the test's namespace."""
    config = yaml.safe_load(Path(kubeconfig).read_text())
    config["contexts"][0]["context"]["namespace"] = namespace
    (tmp_path / "kubeconfig").write_text(yaml.safe_dump(config))
    access_key, secret_key = bucket.keys
    return {
        "KUBECONFIG": str(tmp_path / "kubeconfig"),
        "PATH": f"{Path(kubeconfig).parent / 'bin'}{os.pathsep}{os.environ['PATH']}",
        "PYTHONPATH": str(ROOT),
        "ACCESS_KEY": access_key,
        "SECRET_KEY": secret_key,
    }


def test_the_manifest_is_backed_up_and_the_picture_shows_its_plan(environment, namespace, bucket, tmp_path):
    manifest = yaml.safe_load(block("yaml", "EtcdCluster"))
    manifest["spec"]["snapshots"][0]["destination"] |= {"bucket": bucket.name, "endpoint": ENDPOINT, "pathStyle": True}
    (tmp_path / "etcd.yaml").write_text(yaml.safe_dump(manifest))
    commands = block("sh", "kubectl apply")
    subprocess.run(["bash", "-euc", commands], cwd=tmp_path, env=os.environ | environment, check=True)
    assert [key for key in bucket.objects() if key.endswith(".db")]

    manifest["spec"] |= {"size": 5, "etcd": {"logLevel": "warn"}}
    (tmp_path / "etcd.yaml").write_text(yaml.safe_dump(manifest))
    triad = Triad(environment["KUBECONFIG"], folder=tmp_path, environment=environment)

    def plan_matches_the_picture():
        """A snapshot that happens to run adds a line, so this is repeated."""
        output = triad("plan", "-f", "etcd.yaml", FORCE_COLOR="1", TERM="xterm").stdout
        assert "3 pods restarted, 2 pods added" in output
        assert "could not be queried" not in output
        picture = render("triad plan -f etcd.yaml", output.replace(namespace, "default"))
        if os.environ.get("WRITE_PICTURE"):
            PICTURE.write_text(picture, encoding="utf-8")
        matches = without_ordinals(PICTURE.read_text(encoding="utf-8")) == without_ordinals(picture)
        return State(matches, f"Run `make picture` if this output is intended:\n{output}")

    eventually(plan_matches_the_picture, 60, "the plan in the README's picture")
