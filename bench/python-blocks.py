"""Compares the CPU time per sample of the Python client's `record_block` and `record`. Argument: a server's URL.

Both record the same 8 channels of random 64-bit floats, in turns. "Call" is the time in the calling thread.
"Stored" is that of the whole process, including the thread that sends, until the server has stored the samples.
"""

import statistics
import sys
import time

import numpy
from sensocto_client import Client

CHANNELS = [f"C{n}" for n in range(8)]
ROWS, ROUNDS = 1_000, 21
VALUES = numpy.random.default_rng(1).normal(0, 50, (ROWS, len(CHANNELS)))


def record(sensor, times, block_rows):
    if block_rows is None:
        for at, row in zip(times.tolist(), VALUES.tolist()):
            for channel, value in zip(CHANNELS, row):
                sensor.record(channel, value, at)
    else:
        for first in range(0, ROWS, block_rows):
            sensor.record_block(CHANNELS, VALUES[first : first + block_rows], times[first : first + block_rows])


costs = {block_rows: [] for block_rows in (None, 250, 25, 5)}
start = time.time() * 1000 - 3_600_000
with Client(sys.argv[1]).sensor("python-blocks", provenance="simulated") as sensor:
    for _ in range(ROUNDS):
        for block_rows, rounds in costs.items():
            times = (start + 4 * numpy.arange(ROWS)).round(3)
            start += 4 * ROWS
            process, thread = time.process_time(), time.thread_time()
            record(sensor, times, block_rows)
            call = time.thread_time() - thread
            sensor.flush()
            rounds.append((call, time.process_time() - process))

for block_rows, rounds in costs.items():
    cells = []
    for index, label in enumerate(("call", "stored")):
        cost = statistics.median(each[index] for each in rounds) / VALUES.size * 1e6
        ratio = statistics.median(each[index] / single[index] for each, single in zip(rounds, costs[None]))
        cells.append(f"{label} {cost:.2f} µs ({ratio:.2f})")
    print(f"{'record' if block_rows is None else f'blocks of {block_rows} rows'}: {', '.join(cells)}")
