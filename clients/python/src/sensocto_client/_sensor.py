"""A sensor that streams from a background thread."""

from __future__ import annotations

import asyncio
import atexit
import contextlib
import json
import math
import secrets
import socket as sockets
import sys
import threading
import time
from collections.abc import Callable, Sequence
from types import TracebackType
from typing import TYPE_CHECKING, Any, Literal, TypedDict, get_args

import websockets
from websockets.exceptions import WebSocketException

from ._channel import Channel
from ._commands import Commands, Control, Handler
from ._common import OutageLog, SensoctoError, Time, log, retry_delay, unix_ms
from ._http import Server
from ._outbox import BATCH_SAMPLES, Counts, Outbox

if TYPE_CHECKING:
    from numpy.typing import ArrayLike

MAX_SAMPLE_BYTES = 256 * 1024
JOIN_TIMEOUT_S = 30
WARNING_INTERVAL_S = 10
OFFLINE_WAIT_S = 30
"""The time without a connection for which `record` still waits by default. It covers a restart of the server."""

WhenFull = Literal["wait_if_connected", "wait", "drop"]


class Attribute(TypedDict, total=False):
    """Optional metadata of a signal. The types are listed in docs/attribute-types.md."""

    attribute_type: str
    suggested_type: str
    """Like `attribute_type`, but it does not state the type's unit."""
    sampling_rate: float
    unit: str
    display_name: str
    control: Control


class _Loop(asyncio.SelectorEventLoop):
    """Resolves host names on its own thread, because the default executor stops before the exit handlers run."""

    async def getaddrinfo(self, *arguments: Any, **options: Any) -> Any:
        return sockets.getaddrinfo(*arguments, **options)


class Sensor:
    """Sends samples so that each is stored exactly once, across lost connections and restarts of the server.

    Create it with `Client.sensor`. All methods can be called from any thread.
    """

    def __init__(self, server: Server, parameters: dict[str, Any], buffer_samples: int, when_full: WhenFull) -> None:
        if buffer_samples < 1:
            raise ValueError(f"buffer_samples must be at least 1, but is {buffer_samples}")
        if when_full not in get_args(WhenFull):
            raise ValueError(f"when_full must be one of {get_args(WhenFull)}, but is {when_full!r}")
        self._url = f"ws{server.url.removeprefix('http')}/socket/websocket?vsn=2.0.0"
        self._topic = f"sensor:{parameters['sensor_id']}"
        self._parameters = {**parameters, "bearer_token": server.token, "session": secrets.token_hex(12)}
        self._when_full = when_full
        self._commands = Commands(parameters["attributes"], self._refuse)
        self._changed = threading.Condition()
        """Guards the following fields, which both threads use."""
        self._outbox = Outbox(buffer_samples)
        self._channel: Channel | None = None
        self._offline_since = time.monotonic()
        self._flushes = 0
        self._is_closed = False
        self._failure: BaseException | None = None
        self._outage = OutageLog(self._topic)
        self._reported_drops = 0
        self._refusals: list[tuple[str, str]] = []
        self._warned_at = -math.inf
        self._wake: asyncio.Event | None = None
        self._loop = _Loop()
        self._task = self._loop.create_task(self._stay_connected())
        self._thread = threading.Thread(target=self._run, name=self._topic, daemon=True)
        self._thread.start()
        atexit.register(self._close_at_exit)

    @property
    def counts(self) -> Counts:
        with self._changed:
            outbox = self._outbox
            return Counts(outbox.stored, outbox.pending, outbox.dropped, outbox.rejected, outbox.live_only)

    @property
    def is_connected(self) -> bool:
        channel = self._channel
        return channel is not None and channel.is_joined

    @property
    def is_paused(self) -> bool:
        """Whether the server has asked the sensor to send only events for now."""
        channel = self._channel
        return channel is not None and channel.is_paused

    @property
    def window_s(self) -> float | None:
        """The time for which the server wants samples to be collected, or None while it is unknown."""
        channel = self._channel
        return None if channel is None else channel.window_s

    def record(self, attribute: str, value: object, timestamp: Time | None = None, *, event: str | None = None) -> None:
        """Buffers a sample. A sample with an `event`, such as "press", is sent immediately.

        `value` is a JSON value, or a NumPy number or array. NaN, None and `pandas.NA` are unknown values.
        `timestamp` is in ms since 1970, and defaults to now.
        Raises SensoctoError if the server has rejected the sensor for good.
        """
        at = round(time.time() * 1000, 3) if timestamp is None else unix_ms(timestamp)
        measurement = {"attribute_id": attribute, "payload": value, "timestamp": at}
        if event is not None:
            measurement["event"] = event
        text = json.dumps(measurement, separators=(",", ":"), default=_plain)
        if len(text) > MAX_SAMPLE_BYTES:
            raise ValueError(f"a sample of {attribute} has {len(text)} bytes; the limit is {MAX_SAMPLE_BYTES}")
        with self._changed:
            outbox = self._outbox
            self._wait_for_room()
            is_report = self._commands.recorded(attribute, value)
            if is_report:
                outbox.hurry(f'{{"attribute_id":{json.dumps(attribute)},')
            is_urgent = is_report or event is not None
            outbox.add(text, is_urgent)
            if is_urgent or len(outbox.samples) in (1, BATCH_SAMPLES, math.ceil(outbox.capacity / 2)):
                self._wake_sender()

    def record_block(
        self,
        attributes: str | Sequence[str],
        values: ArrayLike,
        timestamps: ArrayLike | None = None,
        *,
        start: Time | None = None,
        rate_hz: float | None = None,
    ) -> None:
        """Buffers an array of numbers with one row per time and one column per attribute. It needs NumPy.

        Pass either each row's time as `timestamps`, or the first row's as `start`, with `rate_hz`.
        Each value counts as one sample, and is treated like one from `record`.
        """
        from ._block import measurements

        samples = measurements(attributes, values, timestamps, start, rate_hz)
        with self._changed:
            self._check()
            outbox, done = self._outbox, 0
            while done < len(samples):
                self._wait_for_room()
                part = samples[done:] if outbox.is_full else samples[done : done + outbox.capacity - outbox.pending]
                done += len(part)
                before = len(outbox.samples)
                outbox.extend(part)
                if not before or before < min(BATCH_SAMPLES, outbox.capacity / 2) <= len(outbox.samples):
                    self._wake_sender()

    def on_command[H: Handler](self, attribute: str) -> Callable[[H], H]:
        """Returns a decorator that sets the handler for a control's commands. The handler runs on another thread.

        It receives the value. To confirm the command, `record` the new state, which is then sent immediately.
        To refuse it, raise an exception, whose message is the reason.
        """

        def register(handler: H) -> H:
            self._commands.handle(attribute, handler)
            return handler

        return register

    def flush(self, timeout_s: float | None = 30) -> None:
        """Sends the buffered samples and waits until they are stored. Raises TimeoutError if that takes too long."""
        with self._changed:
            self._check()
            self._flushes += 1
            try:
                self._wake_sender()
                self._changed.wait_for(lambda: not self._outbox.pending or self._is_closed or self._failure, timeout_s)
            finally:
                self._flushes -= 1
            if self._outbox.pending:
                self._check()
                raise TimeoutError(f"{self._outbox.pending} samples of {self._topic} are not stored: {self._cause()}")

    def close(self, timeout_s: float | None = 30) -> None:
        """Flushes and disconnects. The sensor is closed even if this raises an exception.

        Raises SensoctoError if any sample was dropped (`buffer_full`) or rejected (`invalid_batch`).
        """
        try:
            if not self._is_closed:
                self.flush(timeout_s)
                counts = self.counts
                if counts.dropped or counts.rejected:
                    raise SensoctoError(
                        "buffer_full" if counts.dropped else "invalid_batch",
                        f"{counts.dropped + counts.rejected} samples of {self._topic} were dropped: "
                        f"{counts.dropped} did not fit into the buffer, and {counts.rejected} were invalid.",
                    )
        finally:
            atexit.unregister(self._close_at_exit)
            with self._changed:
                if not self._is_closed and self._failure is None:
                    self._loop.call_soon_threadsafe(self._task.cancel)
                self._is_closed = True
                self._changed.notify_all()
            self._thread.join()

    def __enter__(self) -> Sensor:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        try:
            self.close(30 if error is None else 3)
        except (SensoctoError, TimeoutError) as problem:
            if error is None:
                raise
            if problem is not error:
                log.warning("%s", problem)

    def _close_at_exit(self) -> None:
        """Stores the samples of a program that ends without closing the sensor."""
        try:
            # The interpreter sets `last_value` when an exception ends the program.
            self.close(3 if hasattr(sys, "last_value") else 30)
        except (SensoctoError, TimeoutError) as problem:
            if problem is not self._failure:
                log.error("%s", problem)

    def _wait_until_connected(self, timeout_s: float) -> None:
        with self._changed:
            self._changed.wait_for(lambda: self.is_connected or self._failure, timeout_s)
            self._check()
            if not self.is_connected:
                raise TimeoutError(f"{self._topic} is not accepted: {self._cause()}")

    def _wait_for_room(self) -> None:
        """Returns when the buffer has room, or when its oldest samples must be dropped. The caller holds the lock."""
        outbox = self._outbox
        while outbox.is_full and not self._is_closed and not self._failure and (wait_s := self._patience_s()) > 0:
            self._changed.wait(wait_s)
        self._check()
        if outbox.is_full and time.monotonic() >= self._warned_at + WARNING_INTERVAL_S:
            self._warned_at = time.monotonic()
            log.warning("%s: the buffer is full, dropping the oldest samples", self._topic)

    def _patience_s(self) -> float:
        """Returns how long `record` waits for room in the buffer before it decides again."""
        if self._when_full == "drop":
            return 0
        if self._when_full == "wait" or self.is_connected:
            return OFFLINE_WAIT_S
        return self._offline_since + OFFLINE_WAIT_S - time.monotonic()

    def _check(self) -> None:
        if self._failure is not None:
            raise self._failure
        if self._is_closed:
            raise ValueError(f"{self._topic} is closed")

    def _cause(self) -> str:
        if self.is_paused:
            return "the server has paused the sensor"
        if self.is_connected:
            return "the server has not confirmed them"
        return f"there is no connection ({self._outage.cause or 'still connecting'})"

    def _refuse(self, command_id: str, reason: str) -> None:
        with self._changed:
            self._refusals.append((command_id, reason))
            self._wake_sender()

    def _wake_sender(self) -> None:
        if self._wake is not None:
            self._loop.call_soon_threadsafe(self._wake.set)

    def _run(self) -> None:
        try:
            self._loop.run_until_complete(self._task)
        except asyncio.CancelledError:
            pass  # The sensor was closed.
        except Exception as error:
            log.error("%s has stopped: %s", self._topic, error)
            with self._changed:
                self._failure = error
                self._changed.notify_all()
        finally:
            self._loop.close()

    async def _stay_connected(self) -> None:
        attempt = 0
        while True:
            last_seq = self._outbox.last_seq
            try:
                # The library's pings serve as heartbeats, and detect a dead connection.
                async with websockets.connect(self._url, close_timeout=2) as socket:
                    await self._exchange(socket)
            except (SensoctoError, OSError, EOFError, WebSocketException) as error:
                if isinstance(error, SensoctoError) and not error.is_temporary:
                    raise
                self._outage.fail(error)
            if self._is_closed:
                return
            attempt = 0 if self._outbox.last_seq > last_seq else attempt + 1
            await asyncio.sleep(retry_delay(attempt))

    async def _exchange(self, socket: Any) -> None:
        channel = Channel(self._topic, self._outbox, self._commands.receive)
        wake = asyncio.Event()
        with self._changed:
            self._channel = channel
            self._wake = wake
        await socket.send(channel.join(self._parameters))
        tasks = [asyncio.create_task(work(socket, channel, wake)) for work in (self._send, self._receive)]
        try:
            await asyncio.gather(*tasks)
        except asyncio.CancelledError:
            with contextlib.suppress(WebSocketException, TimeoutError):
                await asyncio.wait_for(socket.send(channel.leave()), 1)
            raise
        finally:
            with self._changed:
                if channel.is_joined:
                    self._offline_since = time.monotonic()
                self._channel = None
                self._wake = None
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    async def _receive(self, socket: Any, channel: Channel, wake: asyncio.Event) -> None:
        while True:
            frame = await asyncio.wait_for(socket.recv(), None if channel.is_joined else JOIN_TIMEOUT_S)
            with self._changed:
                channel.receive(frame)
                self._changed.notify_all()
            if channel.is_joined:
                self._outage.recover()
            wake.set()

    async def _send(self, socket: Any, channel: Channel, wake: asyncio.Event) -> None:
        was_paused = False
        while True:
            wake.clear()
            with self._changed:
                frames = []
                if channel.is_joined:
                    frames += [channel.refuse(*refusal) for refusal in self._refusals]
                    self._refusals.clear()
                drops = self._outbox.dropped - self._reported_drops
                # After a pause, even a count of 0 is reported, so that the server does not estimate a loss.
                if channel.window_s is not None and not channel.is_paused and (drops or was_paused):
                    frames.append(channel.report_dropped(drops))
                    self._reported_drops += drops
                was_paused = channel.is_paused
                frames += channel.due(time.monotonic(), self._flushes > 0)
                wait_s = channel.wait_s(time.monotonic())
            for frame in frames:
                await socket.send(frame)
            timer = None if wait_s is None else self._loop.call_later(wait_s, wake.set)
            await wake.wait()
            if timer is not None:
                timer.cancel()


def _plain(value: Any) -> Any:
    """Converts NumPy and pandas values without importing these packages."""
    pandas = sys.modules.get("pandas")
    if pandas is not None and (value is pandas.NA or value is pandas.NaT):
        return None
    if hasattr(value, "tolist"):
        return value.tolist()
    raise TypeError(f"a value of type {type(value).__name__} cannot be sent as JSON")
