"""Errors, times and retries."""

from __future__ import annotations

import contextlib
import logging
import random
import re
from datetime import UTC, datetime

log = logging.getLogger("sensocto_client")

Time = float | datetime | str
"""Milliseconds since 1970, a datetime with a time zone, or an ISO 8601 date or time with a time zone."""

TIME_FORMS = 'ms since 1970, a datetime, or an ISO 8601 string such as "2020-01-01" or "2020-01-01T12:00:00Z"'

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


class OutageLog:
    """Logs when a connection fails, when the cause changes, and when the connection returns."""

    def __init__(self, subject: str) -> None:
        self._subject = subject
        self.cause: str | None = None

    def fail(self, error: Exception) -> None:
        cause = str(error) or type(error).__name__
        if cause != self.cause:
            log.warning("%s: no connection, retrying (%s)", self._subject, cause)
        self.cause = cause

    def recover(self) -> None:
        # By default, Python shows no lower level, so the outage would seem to continue.
        if self.cause is not None:
            log.warning("%s: connected", self._subject)
        self.cause = None


def retry_delay(attempt: int) -> float:
    """Returns a delay in seconds. Jitter keeps the clients of a restarted server from returning together."""
    return RETRY_S[min(attempt, len(RETRY_S) - 1)] * random.uniform(0.5, 1)


def server_error(code: str, message: str, status: int | None = None) -> SensoctoError:
    """Converts an error of the server. Its advice on tokens is about the wire protocol, so it is replaced."""
    if code == "unauthorized":
        message = (
            "The access token is missing, invalid or not permitted to do this. "
            "Pass one as Client(url, token), or set SENSOCTO_TOKEN."
        )
    return SensoctoError(code, message, status)


def unix_ms(time: Time) -> float:
    if isinstance(time, str):
        return _parse_time(time)
    if not isinstance(time, datetime):
        try:
            return float(time)
        except TypeError:
            raise TypeError(f"expected {TIME_FORMS}, got {time!r}") from None
    if time.tzinfo is None:
        raise ValueError(f"the time {time} has no time zone; add one, such as datetime.UTC")
    return round(time.timestamp() * 1000, 3)


def _parse_time(text: str) -> float:
    """Returns ms since 1970. A date means midnight in UTC, the zone of the history's index."""
    with contextlib.suppress(ValueError):
        return float(text)
    try:
        time = datetime.fromisoformat(text)
    except ValueError:
        raise ValueError(f"expected {TIME_FORMS}, got {text!r}") from None
    if re.fullmatch(r"\d{4}-\d\d-\d\d", text):
        time = time.replace(tzinfo=UTC)
    if time.tzinfo is None:
        raise ValueError(f'the time {text!r} has no time zone; append one, such as "Z" or "+01:00"')
    return unix_ms(time)
