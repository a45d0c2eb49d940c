"""The samples of a sensor that the server has not stored yet."""

from __future__ import annotations

from collections import deque
from collections.abc import Collection
from dataclasses import dataclass, field

BATCH_SAMPLES = 500
BATCH_BYTES = 1_000_000


@dataclass(frozen=True)
class Counts:
    """What has become of a sensor's recorded samples."""

    stored: int
    pending: int
    """Buffered or sent, but not confirmed yet."""
    dropped: int
    """Discarded because the buffer was full."""
    rejected: int
    """Discarded because the server found them invalid."""
    live_only: int = field(default=0, repr=False)
    """Delivered to viewers and alarms, while the server kept no history of the sensor."""


class Outbox:
    """Numbered batches, followed by samples that are in no batch yet. Each sample is a measurement in JSON.

    The batch at index i has the number `last_seq + 1 + i`. The class is not thread-safe.
    """

    def __init__(self, capacity: int) -> None:
        self.capacity = capacity
        self.last_seq = 0
        self.batches: deque[list[str]] = deque()
        self.samples: deque[str] = deque()
        self.events: deque[str] = deque()
        self.pending = 0
        self.stored = 0
        self.dropped = 0
        self.rejected = 0
        self.live_only = 0
        self.is_live_only = False
        """Whether the last acknowledgement was for a sensor without history."""

    @property
    def is_full(self) -> bool:
        return self.pending >= self.capacity

    def add(self, measurement: str, is_event: bool) -> None:
        """Adds a sample. If the outbox is full, drops the oldest unsent one, and an event only as a last resort."""
        (self.events if is_event else self.samples).append(measurement)
        if self.is_full:
            (self.samples or self.events).popleft()
            self.dropped += 1
        else:
            self.pending += 1

    def extend(self, measurements: list[str]) -> None:
        """Adds samples that are no events, like `add`."""
        self.samples.extend(measurements)
        excess = max(0, self.pending + len(measurements) - self.capacity)
        for _ in range(excess):
            self.samples.popleft()
        self.dropped += excess
        self.pending += len(measurements) - excess

    def hurry(self, prefix: str) -> None:
        """Turns the samples that start with `prefix` into events, so that a later event does not overtake them."""
        self.events.extend(sample for sample in self.samples if sample.startswith(prefix))
        self.samples = deque(sample for sample in self.samples if not sample.startswith(prefix))

    def form_batch(self, source: deque[str]) -> None:
        """Moves the oldest of `samples` or `events` into a new batch."""
        batch: list[str] = []
        size = 0
        while source and len(batch) < BATCH_SAMPLES and size < BATCH_BYTES:
            batch.append(source.popleft())
            size += len(batch[-1])
        self.batches.append(batch)

    def acknowledge(self, seq: int) -> None:
        """Releases the batches up to and including `seq`."""
        while self.batches and self.last_seq < seq:
            count = len(self.batches.popleft())
            if self.is_live_only:
                self.live_only += count
            else:
                self.stored += count
            self.pending -= count
            self.last_seq += 1

    def resume(self, last_seq: int) -> None:
        """Continues after the last batch that the server has. That can be an earlier one after a restore."""
        self.acknowledge(last_seq)
        self.last_seq = last_seq

    def reject(self, seq: int, invalid: Collection[int]) -> int:
        """Removes the invalid samples of a batch, or halves it if they are unknown. Returns the number removed."""
        index = seq - self.last_seq - 1
        batch = self.batches[index]
        valid = [sample for position, sample in enumerate(batch) if position not in invalid]
        if len(batch) == 1:
            parts = []
        elif len(valid) < len(batch):
            parts = [valid] if valid else []
        else:
            parts = [batch[: len(batch) // 2], batch[len(batch) // 2 :]]
        del self.batches[index]
        for part in reversed(parts):
            self.batches.insert(index, part)
        removed = len(batch) - sum(map(len, parts))
        self.rejected += removed
        self.pending -= removed
        return removed
