"""A lamp that Sensocto can switch. Usage: python switch.py http://127.0.0.1:4000"""

import sys
import threading

from sensocto_client import Client

with Client(sys.argv[1]).sensor("shelf", attributes={"lamp": {"control": {"kind": "switch"}}}) as sensor:
    sensor.record("lamp", False)

    @sensor.on_command("lamp")
    def switch(is_on: bool) -> None:
        print("LED on" if is_on else "LED off")  # Set your pin here.
        sensor.record("lamp", is_on)

    threading.Event().wait()
