"""prometheus-operator's CRDs differ from our types only as docs/prometheus/ignored-fields.md says."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from deploy.local.builds import Build
from prom_operator.crd_diff import main
from tests.parity.live import OLDER_ORACLE, ORACLE, types

GRPC_TLS = ("ca", "cert", "keySecret", "serverName", "insecureSkipVerify", "maxVersion")
NOT_IN_THANOS = ("azureAd.scope", "sigv4.externalId", "queueConfig.maxRetries")
DOCUMENTED = {
    ("ignored", "spec.podMetadata.name"),
    ("ignored", "spec.storage.volumeClaimTemplate.status"),
    ("ignored", "spec.storage.disableMountSubPath"),
    ("ignored", "spec.clusterTLS.client.minVersion"),
    ("ignored", "spec.clusterTLS.client.maxVersion"),
    *(("ignored", f"{parent}.grpcServerTlsConfig.{name}") for parent in ("spec", "spec.thanos") for name in GRPC_TLS),
    *(("ignored", f"spec.remoteWrite[].{path}") for path in NOT_IN_THANOS),
    ("ignored", "spec.receivers[].snsConfigs[].sigv4.useFIPSSTSEndpoint"),
    ("value", "spec.mode"),
}


@pytest.mark.parametrize("release", [ORACLE, OLDER_ORACLE], ids=lambda build: build.module)
def test_only_documented_differences_remain(release: Build, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "crds.json").write_text(json.dumps({"kind": "List", "items": types(release)}))
    code = main(["-f", str(tmp_path), "-o", "json"])
    output = json.loads(capsys.readouterr().out)
    found = output["differences"]
    assert [f"{d['kind']} {d['path']}: {d['message']}" for d in found if not d["expected"]] == []
    expected = {(d["category"], d["path"]) for d in found if d["category"] != "extra"}
    assert expected == DOCUMENTED if release is ORACLE else expected <= DOCUMENTED
    assert (code, len(output["kinds"])) == (0, 10)
