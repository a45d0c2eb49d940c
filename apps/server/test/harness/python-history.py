"""Stores random signals, and compares `history()` with the NDJSON export. Usage: python-history.py URL SEED"""

import json
import random
import re
import sys
import time
import urllib.parse
import urllib.request

import pandas
from sensocto_client import Client
from sensocto_client._http import Server

url, seed = sys.argv[1:]
rng = random.Random(seed)
SENSOR = f"history-{seed}"
START_MS = int(time.time() - 600) * 1000

TEXT_PARTS = [*"=+-@'\";,#\t\r\n []{}\\é😀a1", "NaN", "NA", "null", "true", "Infinity"]


def text():
    return "".join(rng.choices(TEXT_PARTS, k=rng.randrange(4)))


def some(**fields):
    """Returns the first field, and each other one by chance."""
    return {name: value for at, (name, value) in enumerate(fields.items()) if at == 0 or rng.random() < 0.7}


SIGNALS = {
    "count": lambda: rng.randrange(-9, 10**9),
    "strain": lambda: rng.choice([None, rng.random(), rng.uniform(-9, 9) * 10.0 ** rng.choice([-300, -9, 9, 40])]),
    "ecg": lambda: rng.gauss(0, 1),
    "accelerometer": lambda: some(x=rng.gauss(0, 9), y=rng.randrange(2), z=None),
    "battery": lambda: some(level=rng.randrange(100), charging=rng.random() < 0.5),
    "button": lambda: {"value": rng.randrange(3), "event": rng.choice(["press", "release"])},
    "note": text,
    "config": lambda: some(mode=text(), limits={"low": rng.random(), "on": True}, tags=[text(), 1]),
    "mixed": lambda: rng.choice([text(), rng.random(), 3, False, None, {"a": text()}]),
}


class WithoutStates(Server):
    """A server whose CSV export does not list the states of fields."""

    def chunks(self, path, query):
        yield re.sub(rb',"states":(null|\[.*?\])', b"", b"".join(super().chunks(path, query)))


def cells(name, value):
    if isinstance(value, dict):
        return [cell for field, part in value.items() for cell in cells(f"{name}.{field}", part)]
    return [] if value is None else [(name, value)]


def expected(attributes=None, start=None, **options):
    query = {"sensors": SENSOR, "attributes": attributes, "from": start, "format": "ndjson", **options}
    given = urllib.parse.urlencode({name: value for name, value in query.items() if value}, doseq=True)
    with urllib.request.urlopen(f"{url}/api/export?{given}") as response:
        header, *records = map(json.loads, response)
    rows, columns = {}, {}
    for record in records:
        row = rows.setdefault(round(record["timestamp"] * 1000), len(rows))
        for name, value in cells(record["attribute_id"], record["payload"]):
            columns.setdefault(name, {})[row] = value
    frame = pandas.DataFrame({name: pandas.Series(each) for name, each in columns.items()}, index=range(len(rows)))
    frame.index = pandas.to_datetime(pandas.Index(rows, dtype="int64"), unit="us", utc=True).rename("time")
    return frame, {signal["attribute_id"]: signal for signal in header["signals"]}


client = Client(url)
with client.sensor(SENSOR) as sensor:
    sensor.record("note", "first", START_MS)
    sensor.record("mixed", "first", START_MS)
    for step in range(1, 400):
        for attribute, value in SIGNALS.items():
            if attribute in ("count", "button") or rng.random() < 0.6:
                sensor.record(attribute, value(), START_MS + 100 * step + rng.choice([0, 0, 0.0003, 0.25, 7]))

other = Client(url)
other._server = WithoutStates(url, "")
CASES = [
    {},
    {"attributes": ["count"]},
    {"attributes": ["button"]},
    {"attributes": ["note", "battery"]},
    {"attributes": ["ecg", "strain"], "filter": "x / 3"},
    {"start": START_MS + 20_000},
    {"start": START_MS + 90_000},
    {"every_ms": 1000},
    {"every_ms": 62.5},
]
compared = 0
for case in CASES:
    frame, signals = expected(**case)
    for each in (client, other):
        actual = each.history(SENSOR, **case)
        pandas.testing.assert_frame_equal(actual, frame, check_exact=True, obj=f"the frame for {case}")
        assert actual.attrs["signals"] == signals, (case, actual.attrs, signals)
        compared += 1
print(compared, "equal frames")
