"""Records a signal at 250 Hz that steps between about 0 and 100, and prints the time of each step in ms. Argument: a server's URL."""

import itertools
import random
import sys
import time

from sensocto_client import Client

attributes = {"eeg": {"attribute_type": "eeg", "sampling_rate": 250}}
with Client(sys.argv[1]).sensor("python", attributes=attributes, provenance="simulated") as sensor:
    start, level, next_step = time.time(), 0, 0
    for index in itertools.count():
        due = start + index / 250
        time.sleep(max(0, due - time.time()))
        if index == next_step:
            level, next_step = 100 - level, index + random.randint(100, 150)
            print(1000 * due, flush=True)
        sensor.record("eeg", level + random.random(), 1000 * due)
