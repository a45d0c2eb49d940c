"""The entry points of `sensocto-lsl` and `sensocto-brainflow`, and what the two commands share."""

from __future__ import annotations

import argparse
import importlib
import logging
import os
import signal
import sys
import threading
from collections.abc import Mapping
from typing import Literal

from ._client import Client
from ._common import SensoctoError, log
from ._sensor import Attribute, Sensor

stopping = threading.Event()
"""Set by Ctrl+C or SIGTERM."""


class CommandError(Exception):
    """A problem that ends the command. Its message is for the user."""


def lsl() -> None:
    _run("lsl", "pylsl")


def brainflow() -> None:
    _run("brainflow", "brainflow")


def new_parser(description: str, sensor_help: str) -> argparse.ArgumentParser:
    """Returns a parser with the options of both commands."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--url", default="http://127.0.0.1:4000", help="the server (default: %(default)s)")
    parser.add_argument("--sensor", metavar="ID", help=sensor_help)
    parser.add_argument("--token", help="an access token, if the server requires one (default: $SENSOCTO_TOKEN)")
    buffer_help = "values to buffer per sensor while the server is unavailable (default: %(default)s)"
    parser.add_argument("--buffer", metavar="N", type=positive_integer, default=1_000_000, help=buffer_help)
    return parser


def positive_integer(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"expected a positive integer, got {text!r}")
    return int(text)


class Destination:
    """The server that the options name."""

    def __init__(self, options: argparse.Namespace) -> None:
        try:
            self._client = Client(options.url, options.token)
        except ValueError as error:
            raise CommandError(error) from None
        self._buffer: int = options.buffer

    def open(
        self,
        sensor_id: str,
        name: str,
        attributes: Mapping[str, Attribute],
        provenance: Literal["real", "simulated", "replayed"] = "real",
    ) -> Sensor:
        log.info("%s: forwarding %s", sensor_id, ", ".join(attributes))
        # Waiting for room would only move the loss to the source's own buffer, where nothing counts it.
        return self._client.sensor(
            sensor_id,
            name=name,
            attributes=attributes,
            provenance=provenance,
            buffer_samples=self._buffer,
            when_full="drop",
        )


def finish(sensor_id: str, sensor: Sensor) -> None:
    """Waits until the server has stored the buffered values, closes the sensor and logs its counts."""
    try:
        sensor.close(None)
    except SensoctoError as error:
        if error.code not in ("buffer_full", "invalid_batch"):
            raise
    finally:
        counts = sensor.counts
        skipped = counts.dropped + counts.rejected + counts.pending
        log.info("%s: %d values stored, %d skipped", sensor_id, counts.stored, skipped)


def explain(error: Exception) -> str:
    if isinstance(error, SensoctoError) and error.code == "unauthorized":
        return "the server requires a valid access token; pass one with --token, or set SENSOCTO_TOKEN"
    return str(error)


def _run(extra: str, package: str) -> None:
    program = f"sensocto-{extra}"
    try:
        importlib.import_module(package)
    except ModuleNotFoundError as error:
        sys.exit(
            f"{program}: the package {error.name} is missing; install the extra '{extra}', or run: pip install {package}"
        )
    except RuntimeError as error:  # pylsl has not found liblsl.
        sys.exit(f"{program}: {error}")
    logging.basicConfig(format="%(message)s")
    log.setLevel(logging.INFO)
    for number in signal.SIGINT, signal.SIGTERM:
        signal.signal(number, _interrupt)
    try:
        importlib.import_module(f"._{extra}", __package__).main()
    except (CommandError, SensoctoError) as error:
        sys.exit(f"{program}: {explain(error)}")


def _interrupt(number: int, _frame: object) -> None:
    # The default action skips the exit handlers, which would wait for the server again.
    signal.signal(number, signal.SIG_DFL)
    os.write(2, b"Sending the buffered values. Press Ctrl+C again to discard them.\n")
    stopping.set()
