"""The entry point."""

from __future__ import annotations

import math
import os
import re
import urllib.parse
from collections.abc import Generator, Iterable, Mapping
from typing import TYPE_CHECKING, Literal

from ._common import Time, unix_ms
from ._history import data_frame, series
from ._http import Server, id_list
from ._rooms import Room, Session, Sharing, join_room, sessions
from ._sensor import Attribute, Sensor, WhenFull
from ._watch import Sample, watch

if TYPE_CHECKING:
    import pandas


class Client:
    """The address of a server, and an access token. The token defaults to the variable SENSOCTO_TOKEN."""

    def __init__(self, url: str = "http://127.0.0.1:4000", token: str | None = None) -> None:
        if not re.match(r"(http|ws)s?://[^/]", url):
            raise ValueError(f"the URL must start with http:// or https://, but is {url!r}")
        token = os.environ.get("SENSOCTO_TOKEN", "") if token is None else token
        self._server = Server(re.sub("^ws", "http", url).rstrip("/"), token)

    @property
    def token(self) -> str:
        """The credential. Store that of a guest, and pass it to `Client` later, so that they stay the same person."""
        return self._server.token

    def sign_in_as_guest(self, name: str, room_code: str | None = None) -> Client:
        """Creates a guest, and returns a client for it. Some servers admit only guests who have a room code."""
        body = {"name": name} if room_code is None else {"name": name, "code": room_code}
        return Client(self._server.url, self._server.send("POST", "/api/auth/guest", body)["token"])

    def remember_guest(self) -> None:
        """Asks the server to keep this guest for months. Otherwise a guest expires after two hours without activity."""
        self._server.send("POST", "/api/me/remember", {})

    def join_room(self, code: str, *, timeout_s: float | None = None) -> Room:
        """Joins a room with its code, and waits in its waiting room if it has one.

        Raises SensoctoError `waiting_for_host` if no host has decided after `timeout_s`.
        """
        return join_room(self._server, code, timeout_s)

    def sharing(self, sensor_id: str, room: Room) -> Sharing:
        """Returns the controls for sharing a sensor with a room. Nothing is shared until you call `start`."""
        return Sharing(self, self._server, sensor_id, room)

    def sessions(self) -> list[Session]:
        """Returns the sessions that the user took part in, newest first."""
        return sessions(self._server)

    def report_url(self, session_id: str) -> str:
        """Returns the URL of the user's report. Open it immediately: it signs a browser in once, within a minute.

        An access token cannot sign a browser in, so its user gets the report's plain URL.
        """
        page = f"/reports/{urllib.parse.quote(session_id, safe='')}"
        if not self.token or self.token.startswith("sns_"):
            return self._server.url + page
        code = self._server.send("POST", "/api/auth/code", {"minutes": 1})["code"]
        return f"{self._server.url}/lvn-auth?{urllib.parse.urlencode({'token': code, 'return': page})}"

    def sensor(
        self,
        sensor_id: str,
        *,
        name: str | None = None,
        attributes: Mapping[str, Attribute] | None = None,
        provenance: Literal["real", "simulated", "replayed"] = "real",
        buffer_samples: int = 100_000,
        when_full: WhenFull = "wait_if_connected",
    ) -> Sensor:
        """Returns a sensor that connects in the background. Close it, or use it in a `with` statement.

        If `buffer_samples` samples are pending, `record` waits. After 30 s without a connection, it drops the oldest one.
        With `when_full`, it always waits ("wait") or never ("drop").
        """
        parameters = {
            "sensor_id": sensor_id,
            "sensor_name": name or sensor_id,
            "attributes": dict(attributes or {}),
            "provenance": provenance,
            "connector_name": "Python",
            "connector_type": "python",
        }
        return Sensor(self._server, parameters, buffer_samples, when_full)

    def watch(
        self,
        sensors: str | Iterable[str],
        attributes: str | Iterable[str] | None = None,
        *,
        duration_s: float | None = None,
    ) -> Generator[Sample]:
        """Yields the last value of each attribute, and then every new sample. Reconnects as needed.

        Raises SensoctoError if a sensor is unknown or the token is invalid.
        """
        return watch(self._server, id_list(sensors), id_list(attributes), duration_s)

    def history(
        self,
        sensor_id: str,
        attributes: str | Iterable[str] | None = None,
        *,
        start: Time | None = None,
        end: Time | None = None,
        every_ms: float | None = None,
        filter: str | None = None,
        clock: Literal["device", "server"] | None = None,
    ) -> pandas.DataFrame:
        """Returns stored samples at full resolution, with one row per time (UTC) and one column per signal.

        A vector has a column per field, such as `accelerometer.x`. `attrs["signals"]` has each signal's unit and origin.
        With `every_ms`, the server aligns the signals, and each row is a step of that length.
        `filter` is an expression in `x` that the server applies to each numeric signal, such as `highpass(x, 0.5)`.
        The times are the device's own. With `clock="server"` or `every_ms`, they are corrected for its known clock offsets.
        """
        query = {
            "sensors": id_list(sensor_id),
            "attributes": id_list(attributes),
            "from": None if start is None else math.floor(unix_ms(start)),
            "to": None if end is None else math.ceil(unix_ms(end)),
            "every_ms": every_ms,
            "filter": filter,
            "clock": clock,
        }
        return data_frame(self._server, query)

    def series(
        self,
        sensor_id: str,
        attribute: str,
        *,
        field: str | None = None,
        start: Time | None = None,
        end: Time | None = None,
        filter: str | None = None,
        clock: Literal["device", "server"] | None = None,
    ) -> pandas.Series:
        """Returns the stored samples of one signal, indexed by time (UTC). `field` selects a part of a vector.

        `attrs` has the signal's `sampling_rate_hz`, which is None if it has no known rate, and its unit and origin.
        `filter` and `clock` are as in `history`.
        """
        frame = self.history(sensor_id, attribute, start=start, end=end, filter=filter, clock=clock)
        return series(frame, attribute, field)
