"""`sensocto-lsl`: forwards streams of the Lab Streaming Layer."""

from __future__ import annotations

import contextlib
import itertools
import math
import re
import threading
import time
from collections.abc import Iterator
from typing import Any
from xml.etree import ElementTree

import pylsl
from numpy.typing import NDArray

from ._cli import (
    CommandError,
    Destination,
    explain,
    finish,
    new_parser,
    positive_integer,
    stopping,
)
from ._common import SensoctoError, log
from ._sensor import Attribute, Sensor
from ._timing import Dejitter

TYPES = {
    *("ecg", "ekg", "eeg", "emg", "eog", "eda", "gsr", "ppg", "bvp", "resp", "respiration"),
    *("hr", "heartrate", "rr", "ibi", "spo2", "temperature"),
}
UNITS = {"microvolts": "µV", "millivolts": "mV", "none": ""}
MAX_ATTRIBUTES = 256
"""The server's limit for one sensor."""
RESPONSE_S = 10
RETRY_S = 30


def main() -> None:
    parser = new_parser(
        "Forwards Lab Streaming Layer streams to a Sensocto server.",
        "one sensor for all of the streams (default: lsl-NAME-TYPE-SOURCE for each)",
    )
    parser.add_argument("names", metavar="NAME", nargs="*", help="a stream to forward; without one, lists the streams")
    wait_help = "fail if a stream has not appeared after this time (default: keep waiting)"
    parser.add_argument("--wait", metavar="SECONDS", type=positive_integer, default=math.inf, help=wait_help)
    options = parser.parse_args()
    if options.names:
        _forward_all(options.names, options.sensor, options.wait, Destination(options))
    else:
        _print_streams()


def _print_streams() -> None:
    rows = sorted(
        (s.name(), s.type(), str(s.channel_count()), f"{s.nominal_srate():g}", s.source_id(), s.hostname())
        for s in pylsl.resolve_streams(2)
    )
    if not rows:
        raise CommandError("found no stream; check that its program runs, and that no firewall blocks LSL")
    table = [("NAME", "TYPE", "CHANNELS", "HZ", "SOURCE", "HOST"), *rows]
    widths = [max(map(len, column)) for column in zip(*table)]
    for row in table:
        print(re.sub(r"[\x00-\x1f\x7f-\x9f]", " ", "  ".join(map(str.ljust, row, widths))).rstrip())


def _forward_all(names: list[str], sensor_id: str | None, wait_s: float, destination: Destination) -> None:
    """Looks for the streams until the user stops the command. Each one is read on a thread."""
    current: dict[str, _Stream] = {}
    running: list[_Stream] = []
    duplicates: set[str] = set()
    missing, is_first, deadline = set(names), True, time.monotonic() + wait_s
    try:
        while not stopping.is_set() and not any(stream.failure for stream in running):
            running = [stream for stream in running if stream.is_alive() or stream.failure]
            found = sorted(pylsl.resolve_streams(1), key=lambda info: -info.created_at())
            visible = {info.uid() for info in found}
            for info in (each for each in found if each.name() in names):
                name = info.name()
                missing.discard(name)
                own_id = re.sub(r"[^\w.-]+", "_", f"lsl-{name}-{info.type()}-{info.source_id() or info.hostname()}")
                key = name if sensor_id else own_id
                previous = current.get(key)
                if previous and previous.uid in visible and not previous.ended.is_set():
                    if info.uid() not in (previous.uid, *duplicates):
                        duplicates.add(info.uid())
                        log.warning("%s: skipped, a duplicate of a running stream", own_id)
                    continue
                if previous:
                    previous.ended.set()  # A computer that was switched off leaves its connection open.
                # The signals' IDs must not depend on the order in which the streams appear.
                prefix = f"{name} " if sensor_id and name != names[0] else ""
                current[key] = _Stream(info, sensor_id or own_id, sensor_id or name, prefix, destination)
                current[key].start()
                running.append(current[key])
            if missing and (is_first or time.monotonic() > deadline):
                others = ", ".join(sorted({repr(info.name()) for info in found})) or "none"
                problem = f"no stream is named {' or '.join(map(repr, sorted(missing)))} (found: {others})"
                if time.monotonic() > deadline:
                    raise CommandError(problem)
                log.warning("waiting: %s", problem)
            is_first = False
    finally:
        for stream in running:
            stream.ended.set()
        for stream in running:
            stream.join()
    for stream in running:
        if stream.failure:
            raise stream.failure


class _Stream(threading.Thread):
    """Forwards one stream until it ends, and then waits until the server has stored its values."""

    def __init__(self, info: Any, sensor_id: str, name: str, prefix: str, destination: Destination) -> None:
        super().__init__(daemon=True)
        self.uid: str = info.uid()
        self.ended = threading.Event()
        self.failure: Exception | None = None
        """A problem that ends the command."""
        self._found, self._sensor_id, self._sensor_name = info, sensor_id, name
        self._prefix, self._destination = prefix, destination

    def run(self) -> None:
        try:
            with contextlib.ExitStack() as sensors:
                self._forward(sensors)
        except (SensoctoError, ElementTree.ParseError) as error:
            if isinstance(error, SensoctoError) and error.code == "unauthorized":
                self.failure = error
            else:
                log.error("%s: skipping the next %d s: %s", self._sensor_id, RETRY_S, explain(error))
                self.ended.wait(RETRY_S)
        finally:
            self.ended.set()

    def _forward(self, stack: contextlib.ExitStack) -> None:
        # liblsl's own recovery is off, because a restart may change the labels or units.
        inlet = pylsl.StreamInlet(self._found, recover=False, as_numpy=True)
        try:
            # XML forbids most control characters.
            info = ElementTree.fromstring(re.sub(r"&#\d\d?;", " ", inlet.info(RESPONSE_S).as_xml()))
            inlet.open_stream(RESPONSE_S)
            parts: list[tuple[Sensor, list[str]]] = []
            for batch in itertools.batched(_attributes(info, self._prefix).items(), MAX_ATTRIBUTES):
                suffix = f"-{len(parts) + 1}" if parts else ""
                sensor = self._destination.open(self._sensor_id + suffix, self._sensor_name + suffix, dict(batch))
                stack.callback(finish, self._sensor_id + suffix, sensor)
                parts.append((sensor, [attribute for attribute, _ in batch]))
            for values, times in self._read(inlet, info):
                for index, (sensor, attributes) in enumerate(parts):
                    self._record(sensor, attributes, values[:, index * MAX_ATTRIBUTES :][:, :MAX_ATTRIBUTES], times)
        except (pylsl.util.LostError, pylsl.util.TimeoutError) as error:
            is_lost = isinstance(error, pylsl.util.LostError)
            log.warning("%s: the stream %s", self._sensor_id, "ended" if is_lost else "does not respond")
            self.ended.set()

    def _read(self, inlet: Any, info: ElementTree.Element) -> Iterator[tuple[NDArray[Any], list[float]]]:
        """Yields blocks, which may be empty, with their times in ms since 1970."""
        rate_hz = self._found.nominal_srate()
        may_drop = info.findtext("desc/synchronization/can_drop_samples", "").lower() == "true"
        is_even = rate_hz > 0 and not may_drop and info.findtext("channel_format") != "string"
        smooth = Dejitter(rate_hz) if is_even else float
        offset, measured_at, is_last = 0.0, -math.inf, False
        while not is_last:
            if time.monotonic() - measured_at > 1:
                # A delay between reading the two local clocks can only reduce their difference.
                offset = inlet.time_correction(RESPONSE_S) + max(time.time() - pylsl.local_clock() for _ in range(3))
                measured_at = time.monotonic()
            is_last = self.ended.is_set()
            # A longer pull would discard its samples if the stream ended meanwhile.
            values, stamps = inlet.pull_chunk(0.2, max(1, inlet.samples_available()))
            yield values, [smooth(stamp + offset) * 1000 for stamp in stamps.tolist()]

    def _record(self, sensor: Sensor, attributes: list[str], values: NDArray[Any], times: list[float]) -> None:
        if not times or values.dtype != object:
            # An empty block raises the server's rejection of a silent stream.
            sensor.record_block(attributes, values if times else [], times)
            return
        for row, at in zip(values, times):
            for attribute, text in zip(attributes, row):
                try:
                    sensor.record(attribute, text.decode(errors="replace"), round(at, 3))
                except ValueError as error:
                    log.warning("%s: skipped a text: %s", self._sensor_id, error)


def _attributes(info: ElementTree.Element, prefix: str) -> dict[str, Attribute]:
    """Returns what the stream states about each channel, by attribute ID."""
    attributes: dict[str, Attribute] = {}
    channels = info.findall("desc/channels/channel")
    count, stream_type = int(info.findtext("channel_count", "")), info.findtext("type", "")
    for index in range(count):
        fields = {each.tag: (each.text or "").strip() for each in (channels[index] if index < len(channels) else ())}
        label = fields.get("label") or (stream_type or "Channel") + (f" {index + 1}" if count > 1 else "")
        names = [name.lower() for name in (fields.get("type", ""), label, fields.get("type") or stream_type)]
        attribute: Attribute = {"display_name": prefix + label}
        if info.findtext("channel_format") == "string":
            attribute["attribute_type"] = "structured"
        else:
            attribute["suggested_type"] = next((name for name in names if name in TYPES), "other_number")
        if unit := fields.get("unit"):
            attribute["unit"] = UNITS.get(unit.lower(), unit)
        if rate_hz := float(info.findtext("nominal_srate", "")):
            attribute["sampling_rate"] = rate_hz
        key = re.sub(r"[^A-Za-z0-9-]+", "_", prefix + label).strip("_-")[:48] or "channel"
        while key in attributes:
            key += f"_{index + 1}"
        attributes[key] = attribute
    return attributes
