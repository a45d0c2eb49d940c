"""Checks the Python client's sample times and blocks with random inputs. Arguments: a property's name, and a seed."""

import itertools
import json
import random
import sys

import numpy
from sensocto_client._block import measurements
from sensocto_client._outbox import Outbox
from sensocto_client._timing import Dejitter, PacketClock

START = 1_800_000_000
BOARDS = [
    # The rate, the samples per packet, the number of the nth packet, and the modulus that the clock is given.
    (250, 1, lambda n: n % 256, None),  # Cyton
    (125, 1, lambda n: 2 * n % 256, None),  # Cyton with Daisy
    (256, 12, lambda n: (n + 65_000) % 65_536, None),  # Muse
    (200, 2, lambda n: 100 + n % 100, 100),  # Ganglion
    (500, 1, lambda n: n, None),  # A counter that does not wrap
]


class Board:
    """A minute of a board's samples, with a drifting clock and delays. Each is (index, true time, number, arrival)."""

    def __init__(self, rng, board=None):
        self.rng = rng
        self.rate, self.size, number, self.modulus = board or rng.choice(BOARDS)
        self.period = 1 / (self.rate * (1 + rng.uniform(-0.01, 0.01)))
        jitter, burst = rng.choice([0.001, 0.01, 0.03]), rng.choice([0.001, 0.016, 0.1, 0.49])
        first = rng.randrange(256) * self.size
        self.samples, arrival = [], 0
        for packet in range(60 * self.rate // self.size):
            indexes = range(first + packet * self.size, first + (packet + 1) * self.size)
            sent = (indexes[-1] - first) * self.period + rng.uniform(0, jitter)
            arrival = max(arrival, START + (sent // burst + 1) * burst)
            self.samples += [(i, START + (i - first) * self.period, number(i // self.size), arrival) for i in indexes]
        # Nothing shows the delay that all samples of a few seconds have in common.
        self.tolerance = 0.02 + jitter + 2 * self.size * self.period

    def lose(self, at_s, packets):
        first = int(at_s * self.rate) // self.size * self.size
        del self.samples[first : first + packets * self.size]

    def stall(self, at_s, duration_s):
        begin, end = START + at_s, START + at_s + duration_s
        self.samples = [(*rest, end if begin < arrival < end else arrival) for *rest, arrival in self.samples]

    def times(self):
        """Feeds a clock in random portions."""
        self.clock, times, rest = PacketClock(self.rate, self.modulus), [], iter(self.samples)
        while portion := list(itertools.islice(rest, self.rng.randint(1, 200))):
            times += self.clock.add([each[2] for each in portion], [each[3] for each in portion])
        times += self.clock.finish()
        assert len(times) == len(self.samples)
        return numpy.array(times)

    def assert_accurate(self, times, after_s):
        truth = numpy.array([each[1] for each in self.samples])
        error = abs(times - truth)[truth > START + after_s].max()
        assert error < self.tolerance, f"a time is wrong by {error} s, more than {self.tolerance} s"


def losses(rng):
    """Each interval has the length of its packets, through jitter, stalls, drift and wraps of the counter."""
    board = Board(rng)
    for _ in range(rng.randint(0, 30)):
        board.lose(rng.uniform(2, 50), rng.choice([1, 1, 2, 5]))
    for at_s in rng.sample(range(15, 55, 8), rng.randint(0, 2)):
        board.stall(at_s, rng.uniform(0.1, 4))
    times = board.times()
    steps = numpy.diff([each[0] for each in board.samples])
    assert abs(numpy.diff(times) / board.period / steps - 1).max() < 0.1
    assert board.clock.lost == (steps - 1).sum()
    board.assert_accurate(times, 15)


def outages(rng):
    """An outage of any length is one gap, also if the counter does not show it."""
    board = Board(rng, rng.choice([*BOARDS, (250, 1, lambda n: 0, None)]))
    board.lose(20, rng.choice([256, 512, rng.randint(250, 2_000)]) // board.size)
    times = board.times()
    steps = numpy.diff([each[0] for each in board.samples])
    assert numpy.diff(times).min() > 0.9 * board.period
    assert list(numpy.flatnonzero(numpy.diff(times) > 1.1 * board.period)) == list(numpy.flatnonzero(steps > 1))
    board.assert_accurate(times, 15)


def useless_counters(rng):
    """A counter that is constant, has no pattern or restarts causes no gap."""
    restart = rng.randrange(2_000, 10_000)
    noise = list(itertools.accumulate(rng.randint(0, 5) for _ in range(16_000)))
    number = rng.choice([lambda n: 0, lambda n: noise[n] % 256, lambda n: n if n < restart else n - restart])
    board = Board(rng, (250, 1, number, 65_536))
    times = board.times()
    assert abs(numpy.diff(times) / board.period - 1).max() < 0.1
    board.assert_accurate(times, 15)


def clock_steps(rng):
    """The times follow a step of the computer's clock."""
    board, step_s = Board(rng), rng.choice([-1, 1]) * rng.uniform(2, 4_000)
    cut = 20 * board.rate // board.size * board.size
    board.samples[cut:] = [(i, true + step_s, n, arrival + step_s) for i, true, n, arrival in board.samples[cut:]]
    times = board.times()
    board.samples, times = board.samples[cut + 15 * board.rate :], times[cut + 15 * board.rate :]
    board.assert_accurate(times, -4_000)


def wrong_rates(rng):
    """The times become even for a board that is much faster than it states."""
    rate = 250 * rng.uniform(1, 2.5)
    truth = START + numpy.arange(int(60 * rate)) / rate
    arrivals = numpy.maximum.accumulate([time + rng.uniform(0, 0.02) for time in truth])
    clock = PacketClock(250)
    times = numpy.array(clock.add([n % 256 for n in range(len(truth))], arrivals.tolist()) + clock.finish())
    assert abs(times - truth)[len(truth) // 2 :].max() < 0.02
    assert abs(numpy.diff(times) * rate - 1)[len(truth) // 2 :].max() < 0.1


def lsl_jitter(rng):
    """LSL's timestamps become even, follow the drift, and keep a gap."""
    rate, chunk = rng.choice([100, 250, 500]), rng.randint(1, 10)
    truth = START + numpy.arange(60 * rate) / (rate * (1 + rng.uniform(-0.001, 0.001)))
    truth[30 * rate :] += rng.uniform(1.1, 100)
    jitter = numpy.repeat([rng.uniform(-0.005, 0.005) for _ in truth[::chunk]], chunk)[: len(truth)]
    times = numpy.array(list(map(Dejitter(rate), (truth + jitter).tolist())))
    assert list(numpy.flatnonzero(abs(numpy.diff(times) * rate - 1) > 0.25)) == [30 * rate - 1]
    assert abs(times - truth)[numpy.arange(len(truth)) % (30 * rate) > 10 * rate].max() < 0.003


def blocks(rng):
    """A block gives the measurements of its values in order, and overflows a buffer as they do."""
    names = rng.sample(["C3", 'a "b", c', "%s {0}", "Größe", "\\"], rng.randint(1, 5))
    values = numpy.random.default_rng(rng.getrandbits(32)).uniform(0, 100, (rng.randint(0, 40), len(names)))
    values = values.astype(rng.choice(["f8", "f4", "f2", "i8", "u1", "?", ">f8"]), order=rng.choice("CF"))
    if values.dtype.kind == "f":
        values[values < 10] = rng.choice([numpy.nan, numpy.inf, -0.0])
    times = [START * 1000 + 2.5 * n for n in range(len(values))]
    block = measurements(names, values, *rng.choice([(times, None, None), (None, START * 1000, 400)]))
    assert block == [
        json.dumps({"attribute_id": name, "payload": value, "timestamp": time}, separators=(",", ":"))
        for time, row in zip(times, values.tolist())
        for name, value in zip(names, row)
    ]
    capacity, events = rng.randint(1, 100), rng.randint(0, 5)
    whole, single = Outbox(capacity), Outbox(capacity)
    for outbox in [whole, single] * events:
        outbox.add("event", True)
    whole.extend(block)
    for measurement in block:
        single.add(measurement, False)
    assert vars(whole) == vars(single)


name, seed = sys.argv[1:3]
for run in range(int(sys.argv[3]) if sys.argv[3:] else 40):
    try:
        globals()[name](random.Random(f"{seed} {run}"))
    except AssertionError as error:
        error.add_note(f"seed {seed}, run {run}")
        raise
print("passed")
