#!/usr/bin/env python3
"""Forwards Lab Streaming Layer streams and markers to a Sensocto server. Each stream becomes a sensor.

Requires Python 3.15, stream.py with its `websockets` package, and liblsl. Set LIBLSL to its path if it is not found.
"""

import argparse
import asyncio
import contextlib
import ctypes.util
import json
import logging
import math
import os
import re
import threading
import time
from ctypes import byref, c_double, c_int32, c_void_p
from xml.etree import ElementTree

from stream import Device, Samples

TYPES = set("ecg ekg eeg emg eog eda gsr ppg bvp resp respiration hr heartrate rr ibi spo2 temperature".split())
UNITS = {"microvolts": "µV", "millivolts": "mV", "none": None}
MAX_ATTRIBUTES, MAX_TEXT_BYTES = 256, 250_000  # The server's limits for a sensor and for a value.
GAP_S = 1  # A timestamp that deviates by more than this is not jitter. It starts a new fit.
FIT_S = 30  # The fit follows the samples of about this many seconds.

lsl = ctypes.CDLL(os.environ.get("LIBLSL") or ctypes.util.find_library("lsl") or "liblsl.so")
for function in lsl.lsl_create_inlet, lsl.lsl_get_fullinfo, lsl.lsl_copy_streaminfo, lsl.lsl_get_xml:
    function.restype = c_void_p
for function in lsl.lsl_local_clock, lsl.lsl_time_correction, lsl.lsl_pull_sample_d, lsl.lsl_pull_sample_str:
    function.restype = c_double


def call(function, *args, timeout_s=10):
    """Calls an inlet function. Raises ConnectionError if it fails."""
    error = c_int32()
    result = function(*args, c_double(timeout_s), byref(error))
    if error.value:
        raise ConnectionError("the stream does not respond" if error.value == -1 else "the stream ended")
    return result


def take_text(pointer):
    """Decodes and frees a string that liblsl allocated."""
    text = ctypes.string_at(pointer).decode(errors="replace")
    lsl.lsl_destroy_string(c_void_p(pointer))
    return text


def take_info(pointer):
    """Parses and frees a stream's description."""
    xml = take_text(lsl.lsl_get_xml(c_void_p(pointer)))
    lsl.lsl_destroy_streaminfo(c_void_p(pointer))
    return ElementTree.fromstring(re.sub(r"&#\d\d?;", " ", xml))  # XML forbids most control characters.


class Dejitter:
    """Fits a line to the timestamps. liblsl's own filter would spread a gap over the following minutes."""

    def __init__(self, rate):
        self.rate, self.time, self.period = rate, -math.inf, 0

    def __call__(self, stamp):
        error = stamp - (self.time + self.period)
        if not self.rate or abs(error) > GAP_S:
            # The nominal rate counts as one second of samples, so that the first intervals are even too.
            self.time, self.period, self.count = stamp, 1 / (self.rate or 1), max(2, self.rate)
        else:
            n = self.count = min(self.count + 1, max(2, FIT_S * self.rate))
            self.time += self.period + error * (4 * n - 2) / (n * (n + 1))
            self.period += error * 6 / (n * (n + 1))
        return self.time


def attributes_of(info):
    """Returns the metadata of each channel, by attribute ID."""
    attributes, channels = {}, info.findall("desc/channels/channel")
    count, stream_type = int(info.findtext("channel_count")), info.findtext("type")
    for index in range(count):
        fields = {each.tag: (each.text or "").strip() for each in (channels[index] if index < len(channels) else ())}
        label = fields.get("label") or (stream_type or "Channel") + (f" {index + 1}" if count > 1 else "")
        names = [name.lower() for name in (fields.get("type", ""), label, fields.get("type") or stream_type)]
        number_type = next((name for name in names if name in TYPES), "other_number")
        key = re.sub(r"[^A-Za-z0-9-]+", "_", label).strip("_-")[:48] or "channel"
        while key in attributes:
            key += f"_{index + 1}"
        attributes[key] = {
            "attribute_type": "structured" if info.findtext("channel_format") == "string" else number_type,
            "display_name": label,
            "unit": UNITS.get(fields.get("unit", "").lower(), fields.get("unit")),
            "sampling_rate": float(info.findtext("nominal_srate")),
        }
    return attributes


def read(inlet, info, ended):
    """Yields each sample with its Unix time in ms, until `ended()` is true."""
    is_text = info.findtext("channel_format") == "string"
    is_even = not is_text and info.findtext("desc/synchronization/can_drop_samples", "").lower() != "true"
    dejitter, measured_at = Dejitter(float(info.findtext("nominal_srate")) if is_even else 0), -math.inf
    values = ((c_void_p if is_text else c_double) * int(info.findtext("channel_count")))()
    pull = lsl.lsl_pull_sample_str if is_text else lsl.lsl_pull_sample_d
    while not ended():
        if time.monotonic() - measured_at > 1:
            # A delay between reading the two local clocks can only reduce their difference.
            offset = max(time.time() - lsl.lsl_local_clock() for _ in range(3)) + call(lsl.lsl_time_correction, inlet)
            measured_at = time.monotonic()
        if stamp := call(pull, inlet, values, len(values), timeout_s=0.2):
            row = [take_text(v) if is_text else v if math.isfinite(v) else None for v in values]
            yield row, round(dejitter(stamp + offset) * 1000, 3)


def forward(sensor, inlet, ended, loop, options):
    """Reads one stream until it ends, then waits until the server has stored its values."""
    buffers, runs, log = [], [], logging.getLogger(sensor)

    def add(row, unix_ms):
        for index, (key, value) in enumerate(zip(attributes, row)):
            if isinstance(value, str) and len(json.dumps(value)) > MAX_TEXT_BYTES:
                log.warning("skipped a text of %d characters", len(value))
                continue
            samples = buffers[index // MAX_ATTRIBUTES]
            samples.add({"attribute_id": key, "payload": value, "timestamp": unix_ms})
            if samples.lost % options.buffer == 1 and len(samples.waiting) == options.buffer:
                log.warning("the buffer is full, skipping the oldest values")

    try:
        info = take_info(call(lsl.lsl_get_fullinfo, inlet))
        call(lsl.lsl_open_stream, inlet)
        attributes = attributes_of(info)
        for first in range(0, len(attributes), MAX_ATTRIBUTES):
            suffix = f"-{len(buffers) + 1}" if first else ""
            description = {"sensor_id": sensor + suffix, "sensor_name": info.findtext("name") + suffix}
            description["attributes"] = dict(list(attributes.items())[first : first + MAX_ATTRIBUTES])
            # Even a batch of the longest texts must fit into a frame of 4 MiB.
            buffers.append(Samples(options.buffer, 16 if info.findtext("channel_format") == "string" else 5_000))
            runs.append(asyncio.run_coroutine_threadsafe(Device(options, description, buffers[-1]).run(), loop))
        log.info("forwarding %s", ", ".join(attributes))
        for sample in read(inlet, info, lambda: ended.is_set() or any(run.done() for run in runs)):
            loop.call_soon_threadsafe(add, *sample)
    except (ConnectionError, ElementTree.ParseError) as error:
        log.warning(error)
        ended.set()
    lsl.lsl_destroy_inlet(inlet)
    for samples, run in zip(buffers, runs):
        loop.call_soon_threadsafe(samples.complete)
        if run.exception():
            log.error("skipping the unsent values and the next 30 s: %s", run.exception())
            ended.wait(30)
        else:
            log.info("%d values stored, %d skipped", samples.stored, samples.lost)
    ended.set()


def main():
    parser = argparse.ArgumentParser(description="Forwards Lab Streaming Layer streams to a Sensocto server.")
    parser.add_argument("names", nargs="*", help="names of the streams to forward (default: all)")
    parser.add_argument("--url", default="ws://127.0.0.1:4000", help="server URL")
    parser.add_argument("--token", default="", help="bearer token, if the server requires one")
    parser.add_argument("--buffer", type=int, default=1_000_000, help="values to buffer per sensor while offline")
    options = parser.parse_args()
    logging.basicConfig(level=logging.INFO, format="%(name)s: %(message)s")
    loop, found, active, seen, threads = asyncio.new_event_loop(), (c_void_p * 1024)(), {}, set(), []
    threading.Thread(target=loop.run_forever, daemon=True).start()
    try:
        while True:
            pointers = found[: max(0, lsl.lsl_resolve_all(found, len(found), c_double(1)))]
            streams = {take_info(lsl.lsl_copy_streaminfo(c_void_p(each))): c_void_p(each) for each in pointers}
            visible = {info.findtext("uid") for info in streams}
            for info, pointer in sorted(streams.items(), key=lambda each: -float(each[0].findtext("created_at"))):
                name, kind, source, host, uid = map(info.findtext, ("name", "type", "source_id", "hostname", "uid"))
                sensor = re.sub(r"[^\w.-]+", "_", f"lsl-{name}-{kind}-{source or host}")
                active_uid, ended = active.get(sensor, (None, None))
                is_taken = active_uid in visible and not ended.is_set()
                if not is_taken and (name in options.names or not options.names):
                    if ended:
                        ended.set()  # A computer that was switched off leaves its connection open.
                    active[sensor] = uid, threading.Event()
                    # liblsl's own recovery is off, because a restart may change the labels or units.
                    args = sensor, c_void_p(lsl.lsl_create_inlet(pointer, 360, 0, 0)), active[sensor][1], loop, options
                    threads.append(threading.Thread(target=forward, args=args, daemon=True))
                    threads[-1].start()
                elif uid not in seen:
                    logging.getLogger(sensor).warning("skipped, %s", "a duplicate" if is_taken else "not selected")
                seen.add(uid)
                lsl.lsl_destroy_streaminfo(pointer)
    finally:
        for _, ended in active.values():
            ended.set()
        for thread in threads:
            thread.join()


with contextlib.suppress(KeyboardInterrupt):
    main()
