"""Times SciPy and pandas on a file of doubles, and prints the results as JSON. Usage: scipy-formulas.py FILE RATE

Each case has the name and the meaning of an expression in formulas.bench.ts.
"""

import json
import sys
import time

import numpy as np
import pandas as pd
from scipy import signal

samples = np.fromfile(sys.argv[1])
rate = int(sys.argv[2])


def butter(order, edges, kind):
    return signal.butter(order, edges, kind, fs=rate, output="sos")


def filtered(sections):
    return signal.sosfilt(sections, samples, zi=signal.sosfilt_zi(sections) * samples[0])[0]


CASES = {
    "filters": lambda: filtered(np.vstack([butter(2, 0.5, "highpass"), butter(2, [48, 52], "bandstop")])),
    "band power": lambda: pd.Series(filtered(butter(4, [8, 12], "bandpass")) ** 2).rolling(2 * rate).mean().to_numpy(),
}


def measure(compute):
    compute()
    started = time.process_time()
    last = compute()[-1]
    return {"cpuSeconds": time.process_time() - started, "last": last}


print(json.dumps({name: measure(compute) for name, compute in CASES.items()}))
