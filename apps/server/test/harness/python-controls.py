"""A device for the tests of the Python client's commands."""

import sys
import threading

from sensocto_client import Client, Control
from sensocto_client._commands import Commands

# The server repeats a waiting command after a reconnection.
ran = threading.Semaphore(0)
commands = Commands({}, lambda *_: None)
commands.receive({"id": "a", "attribute_id": "bell", "value": True})
commands.handle("bell", lambda _: ran.release())
assert ran.acquire(timeout=20), "a command waits for the first handler"
commands.receive({"id": "a", "attribute_id": "bell", "value": True})
assert not ran.acquire(timeout=0.2), "a button acts once"

speed: Control = {"kind": "number", "min": 0, "max": 100}
with Client(sys.argv[1]).sensor("pump", attributes={"speed": {"control": speed}}) as sensor:

    @sensor.on_command("speed")
    def set_speed(value: float) -> None:
        if value > 80:
            raise ValueError("The pump is too hot.")
        sensor.record("speed", value - 1)
        sensor.record("speed", value)
        sensor.flush()

    sensor.record("speed", 0)
    threading.Event().wait()
