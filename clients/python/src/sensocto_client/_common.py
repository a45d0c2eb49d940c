"""Errors, times and retry delays."""

from __future__ import annotations

import logging
import random
from datetime import datetime
from typing import Union

log = logging.getLogger("sensocto_client")

Time = Union[float, datetime]
"""Milliseconds since 1970, or a datetime with a time zone."""

RETRY_S = (0.1, 0.2, 0.5, 1, 2, 5, 10)

TEMPORARY = {
    "connection_crashed",
    "internal",
    "rate_limited",
    "sensor_unavailable",
    "server_shutdown",
    "storage_busy",
    "storage_unavailable",
    "too_many_connections",
    "unavailable",
}


class SensoctoError(Exception):
    """The server rejected a request. `code` is listed in docs/errors.md, and `status` is the HTTP status, if any."""

    def __init__(self, code: str, message: str, status: int | None = None) -> None:
        super().__init__(f"{message} ({code})")
        self.code = code
        self.status = status

    @property
    def is_temporary(self) -> bool:
        """Whether the same request may succeed later."""
        return self.code in TEMPORARY or (self.status or 0) >= 500


def retry_delay(attempt: int) -> float:
    """Returns a delay in seconds. Jitter keeps the clients of a restarted server from returning together."""
    return RETRY_S[min(attempt, len(RETRY_S) - 1)] * random.uniform(0.5, 1)


def unix_ms(time: Time) -> float:
    if not isinstance(time, datetime):
        return float(time)
    if time.tzinfo is None:
        raise ValueError(f"the time {time} has no time zone; add one, such as datetime.timezone.utc")
    return round(time.timestamp() * 1000, 3)
