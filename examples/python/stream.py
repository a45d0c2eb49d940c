#!/usr/bin/env python3
"""Streams a sine wave to a Sensocto server so that each sample is stored exactly once.

Requires Python 3.15 and the `websockets` package.

    python3 stream.py --url ws://127.0.0.1:4000 --samples 1000

How it works:

* The script uses version 2 of the protocol, in which every message is an array [join_ref, ref, topic, event, payload].
* It joins the topic `sensor:<id>` with a `session`, a unique ID for this run. The reply contains `last_seq`, the
  sequence number of the session's last stored batch.
* Batches are numbered from 1. The server replies `ok {"seq": n}` once batch n is stored durably, and the script keeps
  the batch until then. After a reconnect, it resends all batches above `last_seq`. The server acknowledges a duplicate
  batch without storing it again.
* The server decides how long samples are collected before they are sent. It pushes `backpressure_config` whenever a
  user starts or stops viewing the sensor.
"""

import argparse
import asyncio
import itertools
import json
import math
import secrets
import time
from collections import deque

import websockets

HEARTBEAT_S = 30
"""The server closes a connection after 60 s without messages."""

BUFFER_SAMPLES = 10_000
"""Maximum number of samples buffered while disconnected. The oldest are dropped first."""

BATCH_SAMPLES = 500
WINDOW_BATCHES = 8
"""Maximum number of unacknowledged batches."""

RETRY_S = (0.1, 0.2, 0.5, 1, 2, 5, 10)
"""Delays between connection attempts."""

TEMPORARY = {"rate_limited", "sensor_unavailable", "internal", "unavailable"}
"""Error reasons after which the same batch can be retried."""


class Refused(Exception):
    """The server rejected a message. `reason` is the error code."""

    def __init__(self, reason):
        super().__init__(f"the server refused: {reason}")
        self.reason = reason


class Samples:
    """Unacknowledged data: numbered batches, followed by samples that are not in a batch yet."""

    def __init__(self, buffer_samples=BUFFER_SAMPLES, batch_samples=BATCH_SAMPLES):
        self.buffer_samples = buffer_samples
        self.batch_samples = batch_samples
        self.batches = deque()
        self.waiting = deque()
        self.last_seq = 0
        self.stored = 0
        self.lost = 0
        self.reported = 0
        self.is_complete = False
        self.changed = asyncio.Event()

    @property
    def all_stored(self):
        return self.is_complete and not self.batches and not self.waiting

    def add(self, measurement):
        self.waiting.append(measurement)
        if len(self.waiting) > self.buffer_samples:
            self.waiting.popleft()
            self.lost += 1
        self.changed.set()

    def complete(self):
        """Marks the end of the data, so that the device stops once everything is stored."""
        self.is_complete = True
        self.changed.set()

    def next_batch(self):
        """Moves the oldest samples into a new batch. Returns None if there are none or the window is full."""
        if not self.waiting or len(self.batches) >= WINDOW_BATCHES:
            return None
        count = min(self.batch_samples, len(self.waiting))
        measurements = [self.waiting.popleft() for _ in range(count)]
        batch = {"seq": self.last_seq + len(self.batches) + 1, "measurements": measurements}
        self.batches.append(batch)
        return batch

    def acknowledge(self, seq):
        """Marks all batches up to and including `seq` as stored."""
        while self.batches and self.batches[0]["seq"] <= seq:
            self.stored += len(self.batches.popleft()["measurements"])
        self.last_seq = max(self.last_seq, seq)
        self.changed.set()

    def resume(self, last_seq):
        """Resumes after a join: discards the batches up to `last_seq` and renumbers the rest to follow it."""
        self.acknowledge(last_seq)
        self.last_seq = last_seq
        for seq, batch in enumerate(self.batches, last_seq + 1):
            batch["seq"] = seq


class Device:
    """A sensor that uses one connection at a time. `description` contains its join parameters."""

    def __init__(self, options, description, samples):
        self.options = options
        self.description = description
        self.samples = samples
        self.topic = f"sensor:{description['sensor_id']}"
        self.session = secrets.token_hex(12)
        # Defaults for a sensor without viewers, used until the server sends its configuration.
        self.window_s = 5.0
        self.batch_size = 20
        self.paused = False
        self.ref = 0

    async def run(self):
        """Connects, and reconnects as needed, until every sample is stored."""
        attempt = 0
        while not self.samples.all_stored:
            try:
                address = f"{self.options.url}/socket/websocket?vsn=2.0.0"
                async with websockets.connect(address) as ws:
                    await self.join(ws)
                    attempt = 0
                    await self.exchange(ws)
            except Refused as refused:
                if refused.reason not in TEMPORARY:
                    raise
                print(refused)
            except (OSError, websockets.exceptions.WebSocketException) as error:
                print(f"connection lost: {error}")
            if not self.samples.all_stored:
                await asyncio.sleep(RETRY_S[min(attempt, len(RETRY_S) - 1)])
                attempt += 1

    async def join(self, ws):
        """Joins the sensor's topic and resumes after the last stored batch."""
        params = {**self.description, "bearer_token": self.options.token, "session": self.session}
        join_ref = await self.send(ws, self.topic, "phx_join", params, is_join=True)
        while True:
            _, ref, _, event, payload = json.loads(await asyncio.wait_for(ws.recv(), 10))
            if event == "phx_reply" and ref == join_ref:
                break
        if payload["status"] != "ok":
            raise Refused(payload["response"].get("reason"))
        self.join_ref = join_ref
        self.samples.resume(payload["response"]["last_seq"])

    async def exchange(self, ws):
        """Runs the send, receive and heartbeat tasks until all samples are stored or one of the tasks ends."""
        tasks = [asyncio.ensure_future(work(ws)) for work in (self.send_batches, self.listen, self.heartbeat)]
        try:
            done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            for task in done:
                task.result()
        finally:
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    async def send_batches(self, ws):
        # Resend unacknowledged batches first, then immediately send the samples buffered in the meantime.
        for batch in list(self.samples.batches):
            await self.send(ws, self.topic, "measurements_batch", batch)
        while not self.samples.all_stored:
            batch = None if self.paused else self.samples.next_batch()
            if batch:
                if self.samples.lost > self.samples.reported:
                    count, self.samples.reported = self.samples.lost - self.samples.reported, self.samples.lost
                    await self.send(ws, self.topic, "samples_dropped", {"count": count})
                await self.send(ws, self.topic, "measurements_batch", batch)
            else:
                await self.until_due()

    async def until_due(self):
        """Waits until the batch window ends or the server's recommended batch size is reached."""
        end = time.monotonic() + self.window_s
        # Scale the size so that a fast signal is sent when the window ends, and a slow one when the batch is full.
        rate = sum(attribute["sampling_rate"] for attribute in self.description["attributes"].values())
        size = min(self.batch_size * max(1, rate / 10), self.samples.batch_samples)
        while not self.samples.all_stored:
            left = end - time.monotonic()
            wanted = 1 if self.samples.is_complete else size
            may_send = not self.paused and len(self.samples.batches) < WINDOW_BATCHES
            if left <= 0 or (may_send and len(self.samples.waiting) >= wanted):
                return
            self.samples.changed.clear()
            try:
                await asyncio.wait_for(self.samples.changed.wait(), left)
            except TimeoutError:
                return

    async def listen(self, ws):
        async for text in ws:
            join_ref, _, topic, event, payload = json.loads(text)
            if topic != self.topic or join_ref not in (None, self.join_ref):
                continue
            if event == "backpressure_config":
                self.window_s = payload["recommended_batch_window"] / 1000
                self.batch_size = payload["recommended_batch_size"]
                self.paused = payload["paused"]
                self.samples.changed.set()
            elif event == "phx_reply" and payload["status"] != "ok":
                # The reply to the next join specifies where to resume.
                raise Refused(payload["response"].get("reason"))
            elif event == "phx_reply" and "seq" in payload["response"]:
                self.samples.acknowledge(payload["response"]["seq"])
            elif event in ("phx_error", "phx_close"):
                raise Refused("sensor_unavailable")

    async def heartbeat(self, ws):
        while True:
            await asyncio.sleep(HEARTBEAT_S)
            await self.send(ws, "phoenix", "heartbeat", {})

    async def send(self, ws, topic, event, payload, is_join=False):
        """Sends a message and returns its `ref`."""
        self.ref += 1
        ref = str(self.ref)
        join_ref = ref if is_join else None if topic == "phoenix" else self.join_ref
        await ws.send(json.dumps([join_ref, ref, topic, event, payload]))
        return ref


async def sample_sine(samples, options):
    """Records a 1 Hz sine wave, whether or not the device is connected."""
    start = time.time()
    for n in range(options.samples) if options.samples else itertools.count():
        at = start + n / options.rate
        await asyncio.sleep(max(0, at - time.time()))
        value = math.sin(2 * math.pi * n / options.rate)
        samples.add({"attribute_id": "sine", "payload": value, "timestamp": int(at * 1000)})
    samples.complete()


async def main():
    parser = argparse.ArgumentParser(description="Streams a sine wave to a Sensocto server.")
    parser.add_argument("--url", default="ws://127.0.0.1:4000", help="server URL")
    parser.add_argument("--sensor", default="python-sine", help="sensor ID")
    parser.add_argument("--token", default="", help="bearer token, if the server requires one")
    parser.add_argument("--rate", type=float, default=50, help="samples per second")
    parser.add_argument("--samples", type=int, default=0, help="stop after this many samples (0: no limit)")
    options = parser.parse_args()
    description = {
        "sensor_id": options.sensor,
        "sensor_name": "Sine from Python",
        "sensor_type": "generic",
        "connector_id": "python-example",
        "connector_name": "Python example",
        "attributes": {"sine": {"attribute_id": "sine", "attribute_type": "numeric", "sampling_rate": options.rate}},
        "sampling_rate": options.rate,
        "batch_size": 5,
        "provenance": "simulated",
    }
    samples = Samples()
    sampling = asyncio.ensure_future(sample_sine(samples, options))
    try:
        await Device(options, description, samples).run()
    finally:
        sampling.cancel()
    print(f"{samples.stored} samples stored, {samples.lost} lost")


if __name__ == "__main__":
    try:
        asyncio.run(main())
    except KeyboardInterrupt:
        pass
