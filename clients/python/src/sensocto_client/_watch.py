"""Live values."""

from __future__ import annotations

import math
import time
from collections.abc import Generator
from dataclasses import dataclass
from http.client import HTTPException
from typing import Any

from ._common import OutageLog, SensoctoError, retry_delay, server_error
from ._http import Server

MAX_REQUEST_S = 86_400


@dataclass(frozen=True)
class Sample:
    """One live value."""

    sensor_id: str
    attribute_id: str
    timestamp: float
    """Device time in ms since 1970."""
    value: Any
    """A number, a dict for a vector, another JSON value, or None if the value is unknown."""
    unit: str | None
    gap: str | None
    """The reason why samples before this one may be missing."""


def watch(
    server: Server, sensors: list[str] | None, attributes: list[str] | None, duration_s: float | None
) -> Generator[Sample]:
    end = math.inf if duration_s is None else time.monotonic() + duration_s
    newest: dict[tuple[str, str], float] = {}
    attempt = 0
    outage = OutageLog(server.url)
    problem: Exception | None = None
    while (left_s := end - time.monotonic()) > 0:
        # Each request starts with the last values, which may have been delivered already.
        resumed = dict(newest)
        interrupted = set(newest)
        request_s = round(min(left_s + 0.001, MAX_REQUEST_S), 3)
        query = {"sensors": sensors, "attributes": attributes, "duration_s": request_s}
        problem = None
        try:
            for record in server.records("/api/stream", query):
                if "error" in record:
                    raise server_error(record["error"], record["message"])
                attempt = 0
                outage.recover()
                key = record["sensor_id"], record["attribute_id"]
                timestamp = record["timestamp"]
                if resumed.pop(key, None) == timestamp:
                    continue
                gap = "reconnected" if key in interrupted else record.get("gap")
                interrupted.discard(key)
                newest[key] = timestamp
                yield Sample(*key, timestamp, record["value"], record.get("unit"), gap)
        except (SensoctoError, OSError, HTTPException) as error:
            if isinstance(error, SensoctoError) and not error.is_temporary:
                raise
            outage.fail(error)
            problem = error
        time.sleep(max(0, min(retry_delay(attempt), end - time.monotonic())))
        attempt += 1
    if problem is not None and not newest:
        raise problem
