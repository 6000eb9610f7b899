"""Which keys of the mounted Secret sign a Job's requests."""

import os

import pytest
from botocore.config import Config

from common.storage.backends.s3_session import AwsSecret, create_session

AWS = {"AWS_ACCESS_KEY_ID": "aws\n", "AWS_SECRET_ACCESS_KEY": "s"}


@pytest.mark.parametrize(
    ("files", "access_key", "token"),
    [
        (AWS, "aws", None),
        (AWS | {"AWS_SESSION_TOKEN": "t"}, "aws", "t"),
        ({"aws_access_key_id": "lower", "aws_secret_access_key": "s"}, "lower", None),
        (AWS | {"AWS_SESSION_TOKEN": "t", "access-key": "own", "secret-key": "s"}, "own", None),
        (AWS | {"credentials": "[default]\naws_access_key_id = file\naws_secret_access_key = s\n"}, "file", None),
    ],
)
def test_aws_key_names_apply_unless_the_secret_has_other_credentials(tmp_path, monkeypatch, files, access_key, token):
    monkeypatch.setattr(os, "environ", {"AWS_EC2_METADATA_DISABLED": "true"})
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    found = create_session(AwsSecret(str(tmp_path)), Config(), web_identity=False).get_credentials()
    assert (found.access_key, found.secret_key, found.token) == (access_key, "s", token)
