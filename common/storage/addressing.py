"""The providers of storage, and when a bucket can be addressed in the host name. Pure."""

from __future__ import annotations

from typing import Literal
from urllib.parse import urlsplit

from common.text import is_ip_address

Provider = Literal["s3", "azure", "gcs", "volume"]


def virtual_host_error(bucket: str, endpoint: str) -> str:
    """Return why `pathStyle: false` cannot work with this endpoint, and the remedy; empty if it can.

    boto3 would silently use the path in these cases.
    """
    try:
        url = urlsplit(endpoint)
    except ValueError:
        return ""  # the client reports the malformed endpoint
    remedy = "set pathStyle to true, or remove it"
    if is_ip_address(url.hostname or ""):
        return f"pathStyle: false needs an endpoint with a DNS name, but {endpoint} is an IP address; {remedy}"
    if url.scheme == "https" and "." in bucket:
        return f"pathStyle: false needs a bucket name without dots, to match the certificate of {endpoint}; {remedy}"
    return ""
