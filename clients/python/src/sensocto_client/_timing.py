"""Even sample times for amplifiers whose samples are stamped on arrival. All times are in seconds."""

from __future__ import annotations

import itertools
import math
import statistics
from collections import deque
from collections.abc import Iterable

FIT_S = 30
"""A fit follows the samples of about this many seconds."""
JUMP_S = 1
"""A timestamp of LSL that deviates by more than this is not jitter."""
LATE_S = 0.25
"""A board's sample that arrives later than this may follow an outage."""
HOLD_S = 1
"""The time for which a board's first samples and late samples wait for the evidence of further ones."""
WINDOW_S = 1
"""The least delayed sample of each such window is a point of the fit."""
MAX_SLEW = 0.05
"""The largest share by which an interval differs from the fitted one, while the times approach the fit."""


class Dejitter:
    """Fits a line to the timestamps of a stream that has no counter.

    liblsl's own filter would spread a gap over the following minutes. This one starts a new fit.
    """

    def __init__(self, rate_hz: float) -> None:
        self._rate_hz = rate_hz
        self._time = -math.inf
        self._period = self._count = 0.0

    def __call__(self, stamp: float) -> float:
        error = stamp - (self._time + self._period)
        if abs(error) > JUMP_S:
            # The nominal rate counts as one second of samples, so that the first intervals are even too.
            self._time, self._period, self._count = stamp, 1 / self._rate_hz, max(2, self._rate_hz)
        else:
            n = self._count = min(self._count + 1, max(2, FIT_S * self._rate_hz))
            self._time += self._period + error * (4 * n - 2) / (n * (n + 1))
            self._period += error * 6 / (n * (n + 1))
        return self._time


class PacketCounter:
    """Converts a board's packet numbers to the number of sample intervals since the previous sample.

    BrainFlow does not describe its counters, so their pattern is taken from the first samples. A Cyton counts samples,
    one with a Daisy counts in twos, and a Muse counts packets of 12. A counter without a pattern is ignored.
    """

    def __init__(self, first: list[int], modulus: int | None) -> None:
        runs = [(number, len(list(run))) for number, run in itertools.groupby(first)]
        patterns = [(after - number, size) for (number, size), (after, _) in itertools.pairwise(runs[1:])]
        self._step, self._packet_samples = statistics.mode(patterns or [(0, 0)])
        matches = patterns.count((self._step, self._packet_samples))
        self._is_regular = self._step > 0 and matches >= max(3, 0.7 * len(patterns))
        self._modulus = modulus
        self._last = first[0]
        # The stream may start in the middle of a packet.
        self._position = self._packet_samples - runs[0][1] - 1

    def advance(self, number: int) -> int:
        modulus = self._modulus or max(256, 1 << self._last.bit_length())
        difference = number - self._last if number >= self._last else (number - self._last) % modulus
        self._last = number
        if not self._is_regular or not difference:
            self._position += 1
            return 1
        intervals = difference // self._step * self._packet_samples - self._position
        self._position = 0
        return max(1, intervals)


class PacketClock:
    """Derives sample times from a board's packet counter, and follows the drift of its clock.

    A sample can arrive late but never early, so the times approach the line through the least delayed arrivals.
    A counter cannot show an outage that is longer than its cycle. Late samples are therefore held until the following
    ones either catch up, which means a delay, or stay late, which means an outage.
    """

    def __init__(self, rate_hz: float, modulus: int | None = None) -> None:
        """`modulus` is the length of the counter's cycle, if that is not a power of two."""
        self.lost = 0
        """The number of samples that are missing between the returned times."""
        self._modulus = modulus
        self._first: list[tuple[int, float]] = []
        self._counter: PacketCounter | None = None
        self._held: list[tuple[float, float]] = []
        """The provisional time and the arrival of each sample that has not been returned."""
        self._ready: list[float] = []
        self._period = self._interval = 1 / rate_hz
        """The fitted time between samples, and the one in use."""
        self._index = 0
        self._time = self._window_end = 0.0
        self._best = (math.inf, 0, 0.0)
        """The delay, index and arrival of the window's least delayed sample."""
        self._stepped_back = (0, -math.inf)
        """The index and arrival of the last sample whose time was far in the future."""
        self._points: deque[tuple[int, float]] = deque(maxlen=FIT_S // WINDOW_S)

    def add(self, numbers: Iterable[int], arrivals: Iterable[float]) -> list[float]:
        """Takes samples' packet numbers and arrival times. Returns the times of the oldest samples that had none yet."""
        for number, arrival in zip(numbers, arrivals, strict=True):
            if self._counter is not None:
                self._place(self._counter.advance(number), arrival)
                continue
            self._first.append((number, arrival))
            if self._has_evidence(len(self._first), abs(arrival - self._first[0][1])):
                self._start()
        ready, self._ready = self._ready, []
        return ready

    def finish(self) -> list[float]:
        """Returns the times of the samples that are still held."""
        if self._counter is None and self._first:
            self._start()
        self._release(0)
        return self.add((), ())

    def _has_evidence(self, samples: int, span: float) -> bool:
        return span >= HOLD_S and samples * self._period >= HOLD_S / 2

    def _start(self) -> None:
        numbers, arrivals = [number for number, _ in self._first], [arrival for _, arrival in self._first]
        counter = self._counter = PacketCounter(numbers, self._modulus)
        # Stale packets may precede the stream, so no loss may be longer than all of these samples took.
        limit = (arrivals[-1] - arrivals[0] + LATE_S) / self._period - len(numbers)
        steps = [step if step <= limit else 1 for step in map(counter.advance, numbers)]
        indexes = itertools.accumulate(steps)
        self._time = min(arrival - index * self._period for index, arrival in zip(indexes, arrivals))
        self._window_end = self._time + WINDOW_S
        for step, arrival in zip(steps, arrivals):
            self._place(step, arrival)

    def _place(self, intervals: int, arrival: float) -> None:
        if self._time + intervals * self._interval > arrival + LATE_S:
            intervals = 1  # The sample cannot be from the future, so the counter has restarted.
        self.lost += intervals - 1
        self._index += intervals
        self._time += intervals * self._interval
        delay = arrival - self._time
        if self._held and self._held[-1][1] - self._held[-1][0] < min(2 * LATE_S, delay - 2 * LATE_S):
            self._release(0)  # These samples were only part of a burst, which an outage has cut short.
        self._held.append((self._time, arrival))
        if delay < -2 * LATE_S:
            # Once, this means that the computer's clock was set back. Twice, that the board is faster than it states.
            index, earlier = self._stepped_back
            if 0 < arrival - earlier < 5 * WINDOW_S:
                self._period = (arrival - earlier) / (self._index - index)
            self._stepped_back = (self._index, arrival)
            self._release(delay)
        elif delay <= LATE_S:
            self._release(0)
            self._best = min(self._best, (delay, self._index, arrival))
            if self._time >= self._window_end:
                self._fit()
        elif self._has_evidence(len(self._held), arrival - self._held[0][1]):
            outage = min(arrived - time for time, arrived in self._held)
            self.lost += round(outage / self._period)
            self._release(outage)

    def _release(self, shift: float) -> None:
        self._ready += [time + shift for time, _ in self._held]
        self._held.clear()
        if shift:
            self._time += shift
            self._interval = self._period
            self._points.clear()
            self._open_window()

    def _fit(self) -> None:
        points = self._points
        points.append(self._best[1:])
        self._open_window()
        # The median ignores the windows in which every sample was delayed.
        pairs = itertools.combinations(points, 2)
        slopes = [(late - early) / (j - i) for (i, early), (j, late) in pairs if (j - i) * self._period >= WINDOW_S]
        if len(slopes) >= 3 and (slope := statistics.median(slopes)) > 0:
            self._period = slope
        recent = list(points)[-5:]
        error = min(arrival + (self._index - index) * self._period for index, arrival in recent) - self._time
        self._interval = self._period * (1 + max(-MAX_SLEW, min(MAX_SLEW, error / (2 * WINDOW_S))))

    def _open_window(self) -> None:
        self._window_end = self._time + WINDOW_S
        self._best = (math.inf, 0, 0.0)
