"""Does with the Python client what examples/dart/main.dart does in Dart, so that both run the same tests."""

import contextlib
import math
import sys
import time

from sensocto_client import Client, SensoctoError


def stream(client, sensor_id, count):
    attributes = {"sine": {"attribute_type": "numeric", "sampling_rate": 100}}
    start = time.time()
    status = None
    n = 0
    with client.sensor(sensor_id, attributes=attributes, provenance="simulated") as sensor:
        while n < count or sensor.counts.pending:
            if n < count:
                sensor.record("sine", math.sin(2 * math.pi * n / 100), int(start * 1000) + 10 * n)
                n += 1
                time.sleep(0.01)
            else:
                with contextlib.suppress(TimeoutError):
                    sensor.flush(0.01)
            before, window_s = status, sensor.window_s
            status = window_s and ("paused" if sensor.is_paused else f"sending every {window_s * 1000:.0f} ms")
            if status and status != before:
                print(status)
    counts = sensor.counts
    print(f"{counts.stored} samples stored, {counts.dropped + counts.rejected} lost")


command, url, sensor_id, *rest = sys.argv[1:]
try:
    if command == "stream":
        stream(Client(url), sensor_id, int(rest[0]))
    else:
        for sample in Client(url).watch(sensor_id):
            print(sample.attribute_id, sample.value, sample.gap)
except SensoctoError as error:
    sys.exit(str(error))
