"""Acts as an OpenBCI Cyton on a pseudo-terminal. Its argument is JSON with `samples`, `rate`, `lost` and `seed`.

Channel 1 has the sample's index, in steps of the converter. The packets of the indexes in `lost` are not sent.
"""

import json
import os
import random
import sys
import time
import tty

plan = json.loads(sys.argv[1])
rng, lost = random.Random(plan["seed"]), set(plan["lost"])
board, port = os.openpty()
tty.setraw(port)
print("port", os.ttyname(port), flush=True)

while (command := os.read(board, 1)) != b"b":
    os.write(board, b"OpenBCI V3 8-16 channel\n$$$" if command == b"v" else b"updating channel settings to default$$$")

start, index = time.time(), 0
print("start", start * 1000, flush=True)
while index < plan["samples"]:
    time.sleep(rng.uniform(0, 0.04))
    while index < plan["samples"] and start + index / plan["rate"] <= time.time():
        if index not in lost:
            channels = b"".join(value.to_bytes(3, signed=True) for value in (index, -index, *range(6)))
            os.write(board, bytes([0xA0, index % 256]) + channels + (8_000).to_bytes(2) + bytes(4) + b"\xc0")
        index += 1
print("sent", flush=True)
while os.read(board, 1) != b"s":
    pass
print("stopped", flush=True)
