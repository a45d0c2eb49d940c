"""Stored samples as a DataFrame or a Series."""

from __future__ import annotations

import io
import json
import math
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING, Any

from ._http import Server

if TYPE_CHECKING:
    import pandas

EXPORT = "/api/export"

COLUMN_COMMENT = b"# column: "

JSON_CELL = re.compile(r'[\[{"]|-?[0-9]|(?:true|false|null)\Z')
"""The start of a CSV cell that contains JSON. Any other cell is plain text."""

SPREADSHEET_ESCAPE = re.compile(r"""^'(?=[=+\-@\t\r'])|(?<=[;\t\r\n])'(?=[ "]*[=+\-@'])""")
"""An apostrophe that the CSV export inserts before a possible formula."""


def data_frame(server: Server, query: Mapping[str, object]) -> pandas.DataFrame:
    """Reads the export of one sensor. It uses CSV, which pandas parses without a Python object per number."""
    try:
        import pandas
    except ImportError as error:
        raise ImportError("reading the history needs pandas: pip install pandas") from error

    file = io.BytesIO()
    file.writelines(server.chunks(EXPORT, {**query, "format": "csv"}))
    descriptions = _read_descriptions(file)
    if all("states" in each for each in descriptions if "field" in each):
        times_ms, columns = _from_table(file, descriptions)
    else:  # This server does not list the states of fields, so only NDJSON has their names.
        times_ms, columns = _from_records(server.records(EXPORT, {**query, "format": "ndjson"}))

    # Samples within one microsecond share a row, in which the last known value of each column wins.
    rows, times_us = pandas.factorize((pandas.Series(times_ms, dtype=float) * 1000).round().astype("int64"))
    merged: dict[str, pandas.Series] = {}
    for name, cells in sorted(columns, key=lambda column: column[1].index[0]):
        if len(times_us) < len(rows):
            cells = cells.set_axis(rows[cells.index])
            cells = cells[~cells.index.duplicated(keep="last")]
        # An attribute's ID can be the name of another attribute's field.
        merged[name] = cells.combine_first(merged[name]) if name in merged else cells

    frame = pandas.DataFrame(merged, index=pandas.RangeIndex(len(times_us)))
    frame.index = pandas.to_datetime(times_us, unit="us", utc=True).rename("time")
    frame.attrs["signals"] = {each["attribute_id"]: _signal_of(each) for each in descriptions}
    return frame


def series(frame: pandas.DataFrame, attribute: str, field: str | None) -> pandas.Series:
    """Selects from the frame of one signal. An unknown value is NaN, so that the rate still applies."""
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


def _read_descriptions(file: io.BytesIO) -> list[dict[str, Any]]:
    """Returns the description of each column of values, and leaves the file at the titles."""
    descriptions = []
    file.seek(0)
    while (line := file.readline()).startswith(b"#"):
        if line.startswith(COLUMN_COMMENT):
            descriptions.append(json.loads(line.removeprefix(COLUMN_COMMENT)))
    file.seek(-len(line), io.SEEK_CUR)
    return descriptions


def _signal_of(column: dict[str, Any]) -> dict[str, Any]:
    """Returns the description of the whole signal that a column belongs to."""
    signal = {key: value for key, value in column.items() if key not in ("field", "states")}
    return {**signal, "column": column["attribute_id"], "kind": "json" if "field" in column else column["kind"]}


def _from_table(file: io.BytesIO, descriptions: list[dict[str, Any]]) -> tuple[Any, list[tuple[str, pandas.Series]]]:
    """Returns the times in ms, and the known values of each column by the position of their time."""
    import pandas

    # The file's own titles need not be unique.
    types = {str(at): float if each["kind"] == "number" else object for at, each in enumerate(descriptions)}
    # Before 3.1, the default parser of pandas can change the last digit.
    is_exact = tuple(map(int, pandas.__version__.split(".")[:2])) >= (3, 1)
    table = pandas.read_csv(
        file,
        header=0,
        names=["time_utc", "time_ms", *types],
        usecols=["time_ms", *types],
        dtype={"time_ms": float, **types},
        keep_default_na=False,
        na_values=["", "NaN"],
        **({} if is_exact else {"float_precision": "round_trip"}),
    )
    columns = []
    for title, description in zip(types, descriptions):
        name, cells = description["attribute_id"], table.pop(title)
        if description["kind"] == "json":
            columns += _columns((row, name, _value_of(cell)) for row, cell in cells.dropna().items())
        elif not (numbers := cells[cells.abs() < math.inf]).empty:
            name += f".{description['field']}" if "field" in description else ""
            columns.append((name, _typed(numbers, description.get("states"))))
    return table["time_ms"], columns


def _from_records(records: Iterator[dict[str, Any]]) -> tuple[Any, list[tuple[str, pandas.Series]]]:
    """Returns the same as `_from_table`, for an NDJSON export."""
    next(records)
    times_ms: list[float] = []

    def samples() -> Iterator[tuple[int, str, Any]]:
        for row, record in enumerate(records):
            times_ms.append(record["timestamp"])
            yield row, record["attribute_id"], record["payload"]

    return times_ms, _columns(samples())


def _typed(numbers: pandas.Series, states: list[str | bool] | None) -> pandas.Series:
    """Converts the indexes of states to their names, and a column of whole numbers to integers."""
    if numbers.abs().max() < 2**63 and (integers := numbers.astype("int64")).eq(numbers).all():
        numbers = integers
    if states is None:
        return numbers
    return numbers.map({each: dict(enumerate(states)).get(each, each) for each in numbers.unique()})


def _value_of(cell: str) -> Any:
    text = SPREADSHEET_ESCAPE.sub("", cell)
    return json.loads(text) if JSON_CELL.match(text) else text


def _columns(samples: Iterable[tuple[int, str, Any]]) -> list[tuple[str, pandas.Series]]:
    """Converts JSON values, each with its row and attribute, to a column per field."""
    import pandas

    columns: defaultdict[str, dict[int, Any]] = defaultdict(dict)
    for row, name, value in samples:
        for column, cell in _cells(name, value):
            columns[column][row] = cell
    return [(name, pandas.Series(cells)) for name, cells in columns.items()]


def _cells(name: str, value: Any) -> Iterator[tuple[str, Any]]:
    """Yields a cell for each known field of a value. Pandas fills the others with NaN."""
    if isinstance(value, dict):
        for field, part in value.items():
            yield from _cells(f"{name}.{field}", part)
    elif value is not None:
        yield name, value
