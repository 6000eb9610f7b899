"""The faulty responses that the proxy sends instead of the real ones."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Mapping

from aiohttp import web
from msgspec import Struct

from tests.support.faults.rules import Cut, Ending, Fault, Hang, Refuse, Slow

REASONS = {409: "Conflict", 410: "Expired", 429: "TooManyRequests", 500: "InternalError", 503: "ServiceUnavailable"}
HALF_A_CHUNK = b'1000\r\n{"type":"MODIFIED","object":{"kind":'


class CutOff(Exception):
    """Closes the client's connection without a response."""


class UpstreamResponse(Struct, frozen=True):
    """A response of the API server."""

    status: int
    headers: Mapping[str, str]
    body: bytes


async def before(fault: Fault) -> web.Response | None:
    """Apply a fault before the request is forwarded. A returned response replaces the request."""
    match fault:
        case Slow(seconds=seconds):
            await asyncio.sleep(seconds)
        case Refuse(status=status, retry_after=retry_after, after=False):
            return refusal(status, retry_after)
        case Hang(seconds=seconds, after=False):
            await asyncio.sleep(seconds)
            raise CutOff
        case Cut(after=False, half=False):
            raise CutOff
    return None


async def after(fault: Fault, request: web.BaseRequest, answer: UpstreamResponse) -> web.StreamResponse | None:
    """Apply a fault after the request was forwarded. A returned response replaces the real one."""
    match fault:
        case Refuse(status=status, retry_after=retry_after, after=True):
            return refusal(status, retry_after)
        case Hang(seconds=seconds, after=True):
            await asyncio.sleep(seconds)
            raise CutOff
        case Cut(half=True):
            half = web.StreamResponse(status=answer.status, headers=answer.headers)
            half.content_length = len(answer.body)
            await half.prepare(request)
            await half.write(answer.body[: len(answer.body) // 2])
            await _hang_up(request)
            raise CutOff
        case Cut(after=True):
            raise CutOff
    return None


def refusal(status: int, retry_after: int | None = None) -> web.Response:
    """Build an error response in the API server's format."""
    body = _status(status)
    headers = {} if retry_after is None else {"Retry-After": str(retry_after)}
    return web.json_response(body, status=status, headers=headers)


def _status(code: int) -> dict[str, object]:
    return {
        "kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "code": code,
        "reason": REASONS.get(code, "Unknown"), "message": "injected fault",
    }  # fmt: skip


async def end(by: Ending, response: web.StreamResponse, request: web.BaseRequest) -> None:
    """Terminate a watch response in the given way."""
    match by:
        case "gone" | "error":
            event = {"type": "ERROR", "object": _status(410 if by == "gone" else 500)}
            await response.write(json.dumps(event, separators=(",", ":")).encode() + b"\n")
        case "half":
            assert request.transport is not None
            request.transport.write(HALF_A_CHUNK)
            await _hang_up(request)
            raise CutOff
        case "cut":
            raise CutOff


async def _hang_up(request: web.BaseRequest) -> None:
    """Close the connection after flushing it."""
    if request.transport is not None:
        request.transport.close()
        await asyncio.sleep(0)
