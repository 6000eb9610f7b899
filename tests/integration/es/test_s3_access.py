"""The init container for S3 with real Java, and the ownership check and Object Lock against MinIO."""

from __future__ import annotations

import subprocess
import time
from pathlib import Path
from typing import Any

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.certificates.generate import generate_ca
from common.storage.backends.s3 import Bucket
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from es_operator.api.versions import Version
from es_operator.backup.jobs.backup import SnapshotRequest, take_snapshot
from es_operator.backup.jobs.ownership import claim_path
from es_operator.client.snapshots import SnapshotClient
from es_operator.cluster.observation import Observation
from tests.support.es.observations import new
from tests.support.es.s3_access import WITH_CA, container, node_pod, scheduled
from tests.support.es.snapshot_api import Elasticsearch
from tests.support.minio import MinIO
from tests.support.oidc import SigningKey

JAVA_HOMES = sorted({path.resolve().parents[1] for path in Path("/usr/lib/jvm").glob("*/bin/keytool")})


def run_setup(observed: Observation, folder: Path, **environment: str) -> list[str]:
    """Run the init container with `folder` as its /mnt, and return the JVM options."""
    setup = container(node_pod(observed), "s3-access")
    options = folder / "settings" / "jvm.options"
    options.parent.mkdir()
    options.write_text("-Xss1m")
    variables = {variable["name"]: variable["value"] for variable in setup.get("env", ())}
    command = [word.replace("/mnt/", f"{folder}/") for word in setup["command"]]
    subprocess.run(command, env={"PATH": "/usr/bin:/bin", **variables, **environment}, check=True)
    return options.read_text().split()


def fingerprints(java: Path, store: Path) -> set[str]:
    command = [str(java / "bin" / "keytool"), "-list", "-keystore", str(store), "-storepass", "changeit"]
    listed = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    return {line for line in listed.splitlines() if "fingerprint" in line}


def test_every_ca_of_a_bundle_is_added_to_the_public_roots(tmp_path: Path) -> None:
    assert JAVA_HOMES, "install openjdk-17-jdk-headless"
    first, second = (generate_ca(name, time.time()).certificate for name in "ab")
    damaged = b"-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
    for java in JAVA_HOMES:  # Java 18 changed the format of the trust store
        folder = tmp_path / java.name
        (folder / "s3-ca").mkdir(parents=True)
        (folder / "s3-ca" / "1.crt").write_bytes(first.replace(b"\n", b"\r\n") + damaged + second.strip())
        options = run_setup(new(scheduled(to={"secretName": "s3"}), s3=WITH_CA), folder, JAVA_HOME=str(java))
        assert options[:2] == ["-Xss1m", "-Djavax.net.ssl.trustStore=/usr/share/elasticsearch/config/s3-truststore"]
        public = fingerprints(java, java / "lib" / "security" / "cacerts")
        trusted = fingerprints(java, folder / "settings" / "s3-truststore")
        assert public and public < trusted and len(trusted - public) == 2


@pytest.mark.parametrize(
    ("variable", "link", "option"),
    [
        ("AWS_WEB_IDENTITY_TOKEN_FILE", "aws-web-identity-token-file", "-Daws.region=us-east-1"),
        ("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", "eks-pod-identity-token", "-Daws.containerAuthorizationTokenFile="),
    ],
)
def test_an_injected_token_is_linked_below_config(tmp_path: Path, variable: str, link: str, option: str) -> None:
    (_, added) = run_setup(new(scheduled(serviceAccountName="search")), tmp_path, **{variable: "/var/run/token"})
    links = {path.name: str(path.readlink()) for path in (tmp_path / "settings" / "repository-s3").iterdir()}
    assert (links, added.startswith(option)) == ({link: "/var/run/token"}, True)


def test_a_role_claims_the_path_and_a_job_without_one_goes_on(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    key = SigningKey()
    ours = Owner(uid="u-1", cluster_id="c-1")
    theirs = Owner(uid="u-2", cluster_id="c-2")
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    with MinIO(tmp_path, jwks=key.jwks) as minio:
        minio.create_bucket("backups")
        place = BucketConfig(bucket="backups", endpoint=minio.url, path_style=True)
        assert not claim_path(place, "search", "", ours)
        with pytest.raises(Failure, match="CredentialsMissing"):
            claim_path(place, "search", "keys-a1", ours)

        (tmp_path / "token").write_text(key.token())
        monkeypatch.setenv("AWS_WEB_IDENTITY_TOKEN_FILE", str(tmp_path / "token"))
        monkeypatch.setenv("AWS_ROLE_ARN", minio.role_arn)
        monkeypatch.setenv("AWS_ENDPOINT_URL_STS", minio.url)
        assert claim_path(place, "search", "", ours)
        with pytest.raises(Failure, match="PrefixTaken"):
            claim_path(place, "search", "", theirs)


async def test_retention_keeps_a_locked_snapshot(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Elasticsearch is a fake here, so the test writes each snapshot's file."""
    monkeypatch.setattr("es_operator.repositories.jobs.repository.POLL_SECONDS", (0.0, 0.0))
    es: Any = Elasticsearch("keys")
    client = SnapshotClient(es, Version(8, 19, 0))
    owner = Owner(uid="u-1", cluster_id="c-1")
    with MinIO(tmp_path) as minio:
        minio.create_bucket("backups", lock="ENABLED")
        place = BucketConfig(bucket="backups", endpoint=minio.url, path_style=True, credentials=str(minio.keys))
        names = {"host": "c", "base_path": "search", "repository": "r", "client": "keys", "schedule": "s", "label": "s"}
        request = SnapshotRequest(place=place, owner=owner, count=1, **names)
        taken = []
        for hold in ("ON", "OFF", "OFF"):
            result, _ = await take_snapshot(client, request, owner, lambda: es.clock, Bucket(place))
            assert result.taken is not None
            taken.append(result.taken.name)
            key = f"search/snap-{es.snapshots[taken[-1]]['uuid']}.dat"
            minio.client.put_object(Bucket="backups", Key=key, Body=b"x", ObjectLockLegalHoldStatus=hold)
    assert list(es.snapshots) == [taken[0], taken[2]]
    assert result.warning.startswith("ObjectLocked: ") and f"{taken[0]} has a legal hold" in result.warning
