"""Taking part in a room and its sessions."""

from __future__ import annotations

import math
import time
import urllib.parse
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Literal

from ._common import SensoctoError, unix_ms
from ._http import Server
from ._sensor import JOIN_TIMEOUT_S, Attribute, Sensor, WhenFull

if TYPE_CHECKING:
    from ._client import Client

ADMISSION_POLL_S = 3
MAX_ID_BYTES = 255
AUDIENCE_FIELDS = ("is_public", "live_audience", "history_audience", "guest_retention")


@dataclass(frozen=True)
class Room:
    """A room that the user has joined, as it was at that time."""

    id: str
    name: str
    audience: dict[str, object]
    """The settings that decide who gets a shared sensor. Sharing consents to these, and to no wider audience."""
    sensor_suffix: str
    """Appended to the ID of each sensor that the user shares with this room."""


@dataclass(frozen=True)
class Session:
    """A guided session or a practice in which the user took part."""

    id: str
    name: str
    room_id: str
    start: datetime
    end: datetime | None
    """None while the session is running."""


class Sharing:
    """Shares a sensor with a room so that the room keeps the shared times, and the user stays in its reports.

    Create it with `Client.sharing`. The server holds the state, so a later process can control the same sharing.
    """

    def __init__(self, client: Client, server: Server, sensor_id: str, room: Room) -> None:
        max_bytes = MAX_ID_BYTES - len(room.sensor_suffix)
        id_bytes = len(sensor_id.encode())
        if id_bytes > max_bytes:
            raise ValueError(f"the ID of a shared sensor must have at most {max_bytes} bytes, but has {id_bytes}")
        self.sensor_id = sensor_id + room.sensor_suffix
        """The ID is specific to the room, which therefore sees nothing that is measured elsewhere."""
        self.room = room
        self._client = client
        self._server = server
        self._default_name = sensor_id
        self._quoted_id = urllib.parse.quote(self.sensor_id, safe="")

    def start(
        self,
        *,
        name: str | None = None,
        attributes: Mapping[str, Attribute] | None = None,
        provenance: Literal["real", "simulated", "replayed"] = "real",
        buffer_samples: int = 100_000,
        when_full: WhenFull = "wait_if_connected",
    ) -> Sensor:
        """Connects the sensor, and shares its samples from now on. The options are those of `Client.sensor`.

        It ends a pause, so call it only at the user's request. Raises TimeoutError after 30 s without a connection.
        """
        sensor = self._client.sensor(
            self.sensor_id,
            name=name or self._default_name,
            attributes=attributes,
            provenance=provenance,
            buffer_samples=buffer_samples,
            when_full=when_full,
        )
        try:
            # The server knows a sensor only after its first join.
            sensor._wait_until_connected(JOIN_TIMEOUT_S)
            self.resume()
        except BaseException:
            sensor.close()
            raise
        return sensor

    def pause(self) -> None:
        """Stops sharing. The room keeps the earlier times and reports. An open sensor continues, but only for the user."""
        self._server.send("PATCH", f"/api/sensors/{self._quoted_id}/rooms/{self.room.id}", {"paused": True})

    def resume(self) -> None:
        """Shares the sensor again from now on, after a pause or a withdrawal."""
        path = f"/api/rooms/{self.room.id}/sensors/{self._quoted_id}"
        self._server.send("POST", path, {"audience": self.room.audience})

    def withdraw(self) -> None:
        """Stops sharing, and takes all of the sensor's data out of the room and its reports. The user keeps the data."""
        self._server.send("DELETE", f"/api/sensors/{self._quoted_id}/rooms/{self.room.id}")


def join_room(server: Server, code: str, timeout_s: float | None) -> Room:
    deadline = math.inf if timeout_s is None else time.monotonic() + timeout_s
    while True:
        try:
            room = server.send("POST", "/api/rooms/join", {"code": code})["room"]
            audience = {field: room[field] for field in AUDIENCE_FIELDS}
            return Room(room["id"], room["name"], audience, _sensor_suffix(server, room["id"]))
        except SensoctoError as error:
            remaining_s = deadline - time.monotonic()
            if error.code != "waiting_for_host" or remaining_s <= 0:
                raise
        time.sleep(min(ADMISSION_POLL_S, remaining_s))


def _sensor_suffix(server: Server, room_id: str) -> str:
    user = server.send("GET", "/api/me")["user"]
    # All users of an app choose the same ID, and an admin would feed the sensor of its first user.
    return f"-{room_id[-12:]}-{user['id'][-12:]}"


def sessions(server: Server) -> list[Session]:
    found = []
    for session in server.send("GET", "/api/sessions")["sessions"]:
        end = None if session["to"] is None else _datetime(session["to"])
        found.append(Session(session["id"], session["name"], session["room_id"], _datetime(session["from"]), end))
    return found


def _datetime(text: str) -> datetime:
    return datetime.fromtimestamp(unix_ms(text) / 1000, UTC)
