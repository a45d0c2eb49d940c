"""The device protocol for one connection; see "Exactly once" and "Back-pressure" in docs/protocol-devices.md."""

from __future__ import annotations

import json
import math
import time
from collections.abc import Callable
from typing import Any

from ._common import SensoctoError, log, server_error
from ._outbox import BATCH_SAMPLES, Outbox

MAX_IN_FLIGHT = 8
JOIN_REF = "join"
INVALID_SAMPLES = {"invalid_batch", "invalid_payload", "payload_too_large", "too_many_attributes"}


class Channel:
    """Decides which frames to send, and applies the server's frames to the outbox. It does no I/O."""

    def __init__(self, topic: str, outbox: Outbox, on_command: Callable[[dict[str, Any]], None]) -> None:
        self.is_joined = False
        self.is_paused = False
        self.window_s: float | None = None
        """None until the server has sent its configuration."""
        self._topic = topic
        self._outbox = outbox
        self._on_command = on_command
        self._next_seq = 0
        self._in_flight: dict[int, int] = {}
        """The batch number for each `ref` that awaits a reply."""
        self._ref = 0
        self._sent_at = -math.inf

    def join(self, parameters: dict[str, Any]) -> str:
        return self._frame(JOIN_REF, "phx_join", json.dumps(parameters))

    def leave(self) -> str:
        return self._frame(None, "phx_leave", "{}")

    def report_dropped(self, count: int) -> str:
        return self._frame(None, "samples_dropped", json.dumps({"count": count}))

    def refuse(self, command_id: str, reason: str) -> str:
        return self._frame(None, "command_refused", json.dumps({"id": command_id, "reason": reason}))

    def due(self, now: float, is_urgent: bool) -> list[str]:
        """Returns the batches to send now. `is_urgent` ends the batch window early, but not a pause."""
        if self.window_s is None:
            return []
        outbox = self._outbox
        is_window_over = is_urgent or now >= self._sent_at + self.window_s
        frames: list[str] = []
        while len(self._in_flight) < MAX_IN_FLIGHT:
            # A small buffer must be sent before it overflows.
            has_batch = len(outbox.samples) >= min(BATCH_SAMPLES, outbox.capacity / 2)
            if self._next_seq <= outbox.last_seq + len(outbox.batches):
                frames.append(self._batch(self._next_seq))
                self._next_seq += 1
            elif outbox.events:
                outbox.form_batch(outbox.events)
            elif outbox.samples and not self.is_paused and (is_window_over or has_batch):
                outbox.form_batch(outbox.samples)
                self._sent_at = now
            else:
                break
        if outbox.batches and not self._in_flight:
            # The server has only sent receipts. Its reply to the last batch will confirm all of them.
            frames.append(self._batch(self._next_seq - 1))
        return frames

    def wait_s(self, now: float) -> float | None:
        """Returns the time until the batch window ends, or None if nothing waits for that."""
        if self.window_s is None or self.is_paused or len(self._in_flight) >= MAX_IN_FLIGHT:
            return None
        return max(0, self._sent_at + self.window_s - now) if self._outbox.samples else None

    def receive(self, frame: str | bytes) -> None:
        """Handles a frame. Raises SensoctoError if the channel cannot continue."""
        _, ref, _, event, payload = json.loads(frame)
        if event == "backpressure_config":
            self.window_s = payload["recommended_batch_window"] / 1000
            self.is_paused = payload["paused"]
        elif event == "command":
            self._on_command(payload)
        elif event in ("phx_error", "phx_close"):
            raise SensoctoError("sensor_unavailable", "The server closed the channel.")
        elif event == "phx_reply" and ref == JOIN_REF:
            if payload["status"] != "ok":
                raise _error_of(payload["response"])
            self._outbox.resume(payload["response"]["last_seq"])
            self._next_seq = self._outbox.last_seq + 1
            self.is_joined = True
        elif event == "phx_reply" and ref in self._in_flight:
            seq = self._in_flight.pop(ref)
            if payload["status"] == "ok":
                self._outbox.is_live_only = payload["response"].get("live_only", False)
                self._outbox.acknowledge(payload["response"]["seq"])
                self._next_seq = max(self._next_seq, self._outbox.last_seq + 1)
            else:
                self._rejected(seq, payload["response"])

    def _rejected(self, seq: int, response: dict[str, Any]) -> None:
        error = _error_of(response)
        if response["reason"] not in INVALID_SAMPLES:
            raise error
        removed = self._outbox.reject(seq, {each.get("index") for each in response.get("refused", [])})
        if removed:
            log.warning("%s: the server rejected %d samples: %s", self._topic, removed, error)
        # The server rejects the later batches too, because they are out of order.
        self._in_flight = {ref: other for ref, other in self._in_flight.items() if other < seq}
        self._next_seq = seq

    def _batch(self, seq: int) -> str:
        self._ref += 1
        self._in_flight[self._ref] = seq
        measurements = ",".join(self._outbox.batches[seq - self._outbox.last_seq - 1])
        # Receipts keep the samples flowing to viewers and alarms while the server's database is down.
        # The send time lets the server distinguish old samples from a slow clock.
        sent_at = int(time.time() * 1000)
        payload = f'{{"seq":{seq},"receipt":true,"sent_at":{sent_at},"measurements":[{measurements}]}}'
        return self._frame(self._ref, "measurements_batch", payload)

    def _frame(self, ref: int | str | None, event: str, payload_json: str) -> str:
        return f'["{JOIN_REF}",{json.dumps(ref)},{json.dumps(self._topic)},"{event}",{payload_json}]'


def _error_of(response: dict[str, Any]) -> SensoctoError:
    return server_error(response.get("code", response["reason"]), response.get("message", ""))
