"""Converts a NumPy block to measurements."""

from __future__ import annotations

import functools
import itertools
import json
import math
from collections.abc import Sequence

import numpy
from numpy.typing import ArrayLike

from ._common import Time, unix_ms

_encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode


def measurements(
    attributes: str | Sequence[str],
    values: ArrayLike,
    timestamps: ArrayLike | None,
    start: Time | None,
    rate_hz: float | None,
) -> list[str]:
    """Returns each value as a measurement in JSON, row by row. The arguments are those of `Sensor.record_block`."""
    heads = _heads((attributes,) if isinstance(attributes, str) else tuple(attributes))
    block = numpy.asanyarray(values)
    if block.dtype.kind not in "biuf":
        raise TypeError(f"a block must contain numbers, but has the type {block.dtype}; use `record` for other values")
    if block.shape[1:] != (len(heads),) and not (block.ndim == 1 and (len(heads) == 1 or not block.size)):
        raise ValueError(
            f"a block must have one row per time and one column for each of the {len(heads)} attributes, "
            f"but has the shape {block.shape}"
        )
    tails = [f',"timestamp":{time}}}' for time in _times(len(block), timestamps, start, rate_hz)]
    # One call of the encoder for all values is several times as fast as one for each.
    numbers = _encode(numpy.ravel(block).tolist())[1:-1].split(",")
    cells = zip(itertools.product(tails, heads), numbers)
    return [f"{head}{number}{tail}" for (tail, head), number in cells]


@functools.lru_cache
def _heads(attributes: tuple[str, ...]) -> list[str]:
    if (
        not attributes
        or not all(isinstance(each, str) for each in attributes)
        or len(set(attributes)) < len(attributes)
    ):
        raise ValueError(f"the attributes of a block must be one or more different strings, but are {attributes}")
    return [f'{{"attribute_id":{_encode(attribute)},"payload":' for attribute in attributes]


def _times(rows: int, timestamps: ArrayLike | None, start: Time | None, rate_hz: float | None) -> list[float]:
    times: list[float]
    if timestamps is not None and start is None and rate_hz is None:
        given = numpy.asarray(timestamps)
        if given.shape != (rows,):
            raise ValueError(f"a block of {rows} rows needs {rows} timestamps, but they have the shape {given.shape}")
        if given.dtype.kind in "mM":
            raise ValueError("the timestamps have no time zone; pass ms since 1970, or times with a time zone")
        times = given.round(3).tolist() if given.dtype.kind in "iuf" else list(map(unix_ms, given.tolist()))
    elif timestamps is None and start is not None and rate_hz is not None:
        if not 0 < rate_hz < math.inf:
            raise ValueError(f"rate_hz must be a positive number, but is {rate_hz}")
        times = (unix_ms(start) + numpy.arange(rows) * (1000 / rate_hz)).round(3).tolist()
    else:
        raise TypeError("a block needs either `timestamps`, or `start` and `rate_hz`")
    if not all(map(math.isfinite, times)):
        raise ValueError("the timestamps of a block must be finite")
    return times
