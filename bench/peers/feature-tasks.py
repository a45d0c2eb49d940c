"""The Python side of features.bench.ts. Usage: feature-tasks.py FOLDER

Each task loads its input and its libraries, and returns the function that is measured. The input line
{"task": NAME, "args": [...]} prepares a task, and the reply {"id": N} is also the line that runs it.
"""

import functools
import importlib
import io
import json
import os
import sys
import time
import urllib.parse
import urllib.request
import uuid

import numpy as np
import pandas as pd
from scipy import signal

PLOT_COLUMNS = 2000


class Recording:
    """An EDF file of bench/edf-file.ts, mapped into memory."""

    def __init__(self, path):
        with open(path, "rb") as file:
            count = int(file.read(256)[252:])
            signals = file.read(256 * count)
        self.rate = int(signals[216 * count :][:8])
        self.maximum = int(signals[112 * count :][:8])
        self.records = np.memmap(path, "<i2", "r", 256 * (count + 1)).reshape(-1, count, self.rate)

    def channels(self, share=1):
        """Yields the first part of each channel in µV."""
        records = self.records[: max(1, round(share * len(self.records)))]
        for index in range(records.shape[1]):
            yield records[:, index].ravel() * (self.maximum / 32768)


def parse_csv(file, time_column="time", **options):
    return pd.read_csv(file, index_col=time_column, parse_dates=True, date_format="ISO8601", **options)


def frame_of(path):
    if path.endswith(".csv"):
        return parse_csv(path)
    recording = Recording(path)
    frame = pd.DataFrame({f"L{index}": values for index, values in enumerate(recording.channels())})
    step = pd.Timedelta(seconds=1) / recording.rate
    return frame.set_axis(pd.date_range("2020-01-15", periods=len(frame), freq=step, tz="UTC", name="time"))


@functools.cache
def parquet_reader(path):
    """Converts a file to Parquet, and returns a function that loads it."""
    importlib.import_module("pyarrow")
    frame_of(path).to_parquet(f"{path}.parquet")
    return lambda: pd.read_parquet(f"{path}.parquet")


def extremes(values):
    """Returns the minimum and the maximum for each column of a plot."""
    starts = np.linspace(0, len(values), min(PLOT_COLUMNS, len(values)), endpoint=False, dtype=int)
    return np.minimum.reduceat(values, starts), np.maximum.reduceat(values, starts)


# Imports and exports


def read_csv(path):
    return lambda: parse_csv(path)


def read_edf(path):
    from pyedflib import highlevel

    return lambda: highlevel.read_edf(path)


def read_xdf(path):
    import pyxdf

    return lambda: pyxdf.load_xdf(path)


def read_fit(path):
    import fitdecode

    return lambda: list(fitdecode.FitReader(path, check_crc=fitdecode.CrcCheck.DISABLED))


def write_edf(path):
    from pyedflib import highlevel

    night = Recording(path)
    labels = [f"L{index}" for index in range(night.records.shape[1])]
    headers = highlevel.make_signal_headers(
        labels, sample_frequency=night.rate, physical_min=-night.maximum, physical_max=night.maximum
    )
    return lambda: highlevel.write_edf("export.edf", list(night.channels()), headers)


def write_csv(path):
    # The server stores the samples of an EDF file with 32 bits, which need fewer digits.
    frame = frame_of(path).astype("float32" if path.endswith(".edf") else "float64")
    return lambda: frame.to_csv("export.csv")


def write_parquet(path):
    frame = parquet_reader(path)()
    return lambda: frame.to_parquet("export.parquet")


def write_aligned_parquet(path):
    frame = parquet_reader(path)()
    return lambda: frame.resample("10ms").mean().to_parquet("export.parquet")


def write_hourly_csv(path):
    load = parquet_reader(path)
    return lambda: load().resample("1h").mean().to_csv("export.csv")


# Plots and analyses


def lanes(path):
    night = Recording(path)
    return lambda: [extremes(values) for values in night.channels()]


def filtered_lanes(path, share):
    night = Recording(path)
    stages = [(2, 0.5, "highpass"), (2, [48, 52], "bandstop"), (2, [58, 62], "bandstop"), (4, 40, "lowpass")]
    sections = np.vstack([signal.butter(*stage, fs=night.rate, output="sos") for stage in stages])
    return lambda: [extremes(signal.sosfilt(sections, values)) for values in night.channels(share)]


def of_first_channel(analyse):
    """Creates a task from a function of samples and their rate."""

    def task(path, share):
        night = Recording(path)
        return lambda: analyse(next(night.channels(share)), night.rate)

    return task


spectrum = of_first_channel(lambda values, rate: signal.welch(values, rate, nperseg=4 * rate))
spectrogram = of_first_channel(lambda values, rate: signal.spectrogram(values, rate, "hann", 2 * rate, rate))
summary = of_first_channel(lambda values, _: (values.min(), values.max(), values.mean()))
detailed_summary = of_first_channel(lambda values, _: (values.min(), values.max(), values.mean(), values.std()))


def table_lanes(path):
    load = parquet_reader(path)
    return lambda: [extremes(values) for values in load().to_numpy().T]


def daily_statistics(path):
    load = parquet_reader(path)
    return lambda: load().tz_convert("Europe/Berlin").resample("1D").agg(["min", "mean", "max", "count"])


def dew_point(frame):
    magnus = 17.62 * frame["temperature"] / (243.12 + frame["temperature"]) + np.log(frame["humidity"] / 100)
    return 243.12 * magnus / (17.62 - magnus)


def formula(path, name):
    load = parquet_reader(path)
    compute = {"dew point": dew_point, "hourly median": lambda frame: frame["temperature"].rolling("1h").median()}[name]
    return lambda: extremes(compute(load()).to_numpy())


def encode_json(path):
    with open(path, "rb") as file:
        value = json.load(file)
    return lambda: json.dumps(value)


# Clients of the server


def checked(frame, attributes, rows):
    if len(frame) != rows or len(frame.columns) < len(attributes):
        raise ValueError(f"expected {rows} rows of {len(attributes)} signals, got {frame.shape}")


def client_history(url, sensor, attributes, rows):
    from sensocto_client import Client

    return lambda: checked(Client(url).history(sensor, attributes), attributes, rows)


def download_csv(url, sensor, attributes, rows):
    query = urllib.parse.urlencode({"sensors": sensor, "attributes": attributes}, doseq=True)

    def run():
        with urllib.request.urlopen(f"{url}/api/export?{query}") as response:
            checked(parse_csv(io.BytesIO(response.read()), "time_utc", comment="#"), attributes, rows)

    return run


def recent_samples(count, seed):
    """Returns pairs of a time in ms and a value, at about 125 Hz until now."""
    rng = np.random.default_rng(seed)
    times = int(time.time() * 1000) - 8 * np.arange(count, 0, -1) + rng.integers(0, 3, count)
    return list(zip(times.tolist(), rng.standard_normal(count).cumsum().tolist()))


def client_record(url, count, seed):
    from sensocto_client import Client

    samples = recent_samples(count, seed)

    def run():
        with Client(url).sensor(f"script-{uuid.uuid4()}", when_full="wait") as sensor:
            for time_ms, value in samples:
                sensor.record("tension", value, time_ms)

    return run


def post_lines(url, count, seed):
    samples = recent_samples(count, seed)

    def run():
        name = f"lines-{uuid.uuid4()}"
        for start in range(0, count, 5000):
            body = "\n".join(f"{name} tension={value} {time_ms}" for time_ms, value in samples[start : start + 5000])
            urllib.request.urlopen(f"{url}/write?precision=ms", body.encode()).close()

    return run


def serve():
    prepared = []
    for line in sys.stdin:
        request = json.loads(line)
        try:
            if "task" in request:
                prepared.append(globals()[request["task"]](*request["args"]))
            else:
                prepared[request["id"]]()
            reply = {"id": len(prepared) - 1}
        except ModuleNotFoundError as error:
            reply = {"missing": error.name}
        except Exception as error:  # noqa: BLE001 (The benchmark reports it, and continues with the next job.)
            reply = {"error": repr(error)}
        print(json.dumps(reply), flush=True)


os.chdir(sys.argv[1])
serve()
