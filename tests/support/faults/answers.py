"""What a client is told in place of the true answer."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Mapping

from aiohttp import web
from msgspec import Struct

from tests.support.faults.vocabulary import Cut, Ending, Fault, Hang, Refuse, Slow

REASONS = {409: "Conflict", 410: "Expired", 429: "TooManyRequests", 500: "InternalError", 503: "ServiceUnavailable"}
HALF_A_CHUNK = b'1000\r\n{"type":"MODIFIED","object":{"kind":'


class CutOff(Exception):
    """The client's connection goes without a further word."""


class Answer(Struct, frozen=True):
    """What the API server said."""

    status: int
    headers: Mapping[str, str]
    body: bytes


async def before(fault: Fault) -> web.Response | None:
    """What happens before the request is carried out; an answer where it is not."""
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


async def after(fault: Fault, request: web.BaseRequest, answer: Answer) -> web.StreamResponse | None:
    """What happens after it was carried out; another answer than the true one."""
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
    """As the API server puts it."""
    body = _status(status)
    headers = {} if retry_after is None else {"Retry-After": str(retry_after)}
    return web.json_response(body, status=status, headers=headers)


def _status(code: int) -> dict[str, object]:
    return {
        "kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "code": code,
        "reason": REASONS.get(code, "Unknown"), "message": "a fault that was asked for",
    }  # fmt: skip


async def end(by: Ending, told: web.StreamResponse, request: web.BaseRequest) -> None:
    """End a watch that has been told."""
    match by:
        case "gone" | "error":
            event = {"type": "ERROR", "object": _status(410 if by == "gone" else 500)}
            await told.write(json.dumps(event, separators=(",", ":")).encode() + b"\n")
        case "half":
            assert request.transport is not None
            request.transport.write(HALF_A_CHUNK)
            await _hang_up(request)
            raise CutOff
        case "cut":
            raise CutOff


async def _hang_up(request: web.BaseRequest) -> None:
    """Close after what was said has gone out."""
    if request.transport is not None:
        request.transport.close()
        await asyncio.sleep(0)
