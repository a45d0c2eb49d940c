"""Stored samples as a DataFrame or a Series."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import pandas


def data_frame(records: Iterator[dict[str, Any]]) -> pandas.DataFrame:
    """Converts an NDJSON export of one sensor, whose samples are ordered by time."""
    try:
        import pandas
    except ImportError as error:
        raise ImportError("reading the history needs pandas: pip install pandas") from error

    header = next(records)
    times_us: list[int] = []
    columns: defaultdict[str, dict[int, Any]] = defaultdict(dict)
    for record in records:
        time_us = round(record["timestamp"] * 1000)
        if not times_us or time_us != times_us[-1]:
            times_us.append(time_us)
        name, value = record["attribute_id"], record["payload"]
        for column, cell in _cells(name, value):
            columns[column][len(times_us) - 1] = cell

    series = {name: pandas.Series(cells) for name, cells in columns.items()}
    frame = pandas.DataFrame(series, index=pandas.RangeIndex(len(times_us)))
    frame.index = pandas.to_datetime(times_us, unit="us", utc=True).rename("time")
    frame.attrs["signals"] = {signal["attribute_id"]: signal for signal in header["signals"]}
    return frame


def series(records: Iterator[dict[str, Any]], attribute: str, field: str | None) -> pandas.Series:
    """Converts an NDJSON export of one signal. An unknown value is NaN, so that the rate still applies."""
    frame = data_frame(records)
    name = attribute if field is None else f"{attribute}.{field}"
    if name not in frame and len(frame.columns) > 0:
        fields = [column.removeprefix(f"{attribute}.") for column in frame.columns if column != attribute]
        if not fields:
            raise ValueError(f"{attribute} has no fields, but the field {field!r} was requested")
        raise ValueError(f"{attribute} needs one of the fields {', '.join(fields)}, got {field!r}")
    signal = frame.attrs["signals"][attribute]
    result = frame.reindex(columns=[name])[name]
    result.attrs = signal
    return result


def _cells(name: str, value: Any) -> Iterator[tuple[str, Any]]:
    """Yields a cell for each known field of a value. Pandas fills the others with NaN."""
    if isinstance(value, dict):
        for field, part in value.items():
            yield from _cells(f"{name}.{field}", part)
    elif value is not None:
        yield name, value
