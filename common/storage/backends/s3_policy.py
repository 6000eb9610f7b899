"""The session policy that confines temporary credentials to one folder of a bucket. Pure."""

from __future__ import annotations

import json

from common.json_types import JsonDict

_OBJECT_ACTIONS = (
    "s3:GetObject",
    "s3:PutObject",
    "s3:DeleteObject",
    "s3:AbortMultipartUpload",
    "s3:ListMultipartUploadParts",
    "s3:GetObjectRetention",
    "s3:PutObjectRetention",
    "s3:GetObjectLegalHold",
)
_BUCKET_ACTIONS = ("s3:GetBucketLocation", "s3:GetBucketObjectLockConfiguration", "s3:GetLifecycleConfiguration")
"""s3:ListBucketMultipartUploads is missing, because AWS cannot limit it to a prefix."""


def session_policy(bucket: str, folder: str, role_arn: str, *, read_only: bool = False) -> str:
    """Return the policy as JSON. The names must have no wildcards, and `folder` no slash at its end.

    The role shows which server evaluates the policy. MinIO needs none, and that of Ceph has no AWS account.
    """
    _, partition, _, _, account, *_ = (role_arn or "arn:aws:iam::").split(":")
    arn = f"arn:{partition}:s3:::{bucket}"
    statements = [
        _allow(("s3:GetObject",) if read_only else _OBJECT_ACTIONS, f"{arn}/{folder}/*"),
        _allow(("s3:ListBucket",), arn) | _where("s3:prefix", f"{folder}/*"),
        _allow(_BUCKET_ACTIONS, arn),
    ]
    if not role_arn:
        # Unless this is denied, older releases let a session create an access key that lacks the session's policy.
        statements.append({"Effect": "Deny", "Action": ["admin:*"]})
    elif account.isdecimal():
        through_s3 = _where("kms:ViaService", "s3.*")
        actions = ("kms:Decrypt",) if read_only else ("kms:GenerateDataKey", "kms:Decrypt")
        statements.append(_allow(actions, "*") | through_s3)
    return json.dumps({"Version": "2012-10-17", "Statement": statements}, separators=(",", ":"))


def _allow(actions: tuple[str, ...], resource: str) -> JsonDict:
    return {"Effect": "Allow", "Action": list(actions), "Resource": [resource]}


def _where(key: str, pattern: str) -> JsonDict:
    return {"Condition": {"StringLike": {key: [pattern]}}}
