"""`sensocto-brainflow`: streams a board of BrainFlow."""

from __future__ import annotations

import argparse
import difflib
import itertools
import math
import re
import time
from pathlib import Path
from typing import Any, Literal

import numpy
from brainflow.board_shim import (
    BoardIds,
    BoardShim,
    BrainFlowInputParams,
    BrainFlowPresets,
)
from brainflow.exit_codes import BrainFlowError, BrainFlowExitCodes

from ._cli import CommandError, Destination, finish, new_parser, stopping
from ._common import log
from ._sensor import Attribute, Sensor
from ._timing import PacketClock

BOARDS = {board.name.lower().replace("_board", ""): board for board in BoardIds if board != BoardIds.NO_BOARD}
EXG_TYPES = ("eeg", "emg", "ecg", "eog")
KNOWN_TYPES = ("eda", "ppg", "temperature")
AXES = ("accel", "gyro", "magnetometer")
PLAIN_KINDS = ("optical", "rotation", "analog", "resistance")
PREFIXES = {
    BrainFlowPresets.DEFAULT_PRESET: "",
    BrainFlowPresets.AUXILIARY_PRESET: "aux_",
    BrainFlowPresets.ANCILLARY_PRESET: "anc_",
}
PROVENANCES: dict[str, Literal["simulated", "replayed"]] = {"synthetic": "simulated", "playback_file": "replayed"}
POLL_S = 0.01
SILENCE_S = 5
WARNING_INTERVAL_S = 10

ADVICE = {
    BrainFlowExitCodes.INVALID_ARGUMENTS_ERROR: "an option is missing or wrong, such as --serial-port or --ip-address",
    BrainFlowExitCodes.UNABLE_TO_OPEN_PORT_ERROR: "check that the port exists, that you may open it, and that it is free",
    BrainFlowExitCodes.BOARD_NOT_READY_ERROR: "check that it is switched on and in range",
}


def main() -> None:
    options = _parse_arguments()
    destination = Destination(options)
    parameters = BrainFlowInputParams()
    for name in vars(parameters):
        if (value := getattr(options, name)) is not None:
            setattr(parameters, name, BOARDS[value].value if name == "master_board" else value)
    # A playback or a relayed stream has the layout of the board that it came from.
    model = options.master_board or options.board
    BoardShim.set_log_level(4)  # Errors, which name the cause better than BrainFlow's exit codes.
    try:
        presets = sorted(BoardShim.get_board_presets(BOARDS[model]))
        descriptions = {preset: BoardShim.get_board_descr(BOARDS[model], preset) for preset in presets}
        if options.type and not any(f"{options.type}_channels" in each for each in descriptions.values()):
            raise CommandError(f"{model} has no {options.type.upper()} channels")
        board = BoardShim(BOARDS[options.board].value, parameters)
        board.prepare_session()
        try:
            for command in options.config:
                board.config_board(command)
            sources = [_Preset(board, model, *each, options.type) for each in descriptions.items()]
            board.start_stream()
            _stream(board, sources, options, destination)
        finally:
            if board.is_prepared():
                board.release_session()
    except BrainFlowError as error:
        advice = ADVICE.get(error.exit_code)
        raise CommandError(f"cannot use {options.board}: {f'{advice} ({error})' if advice else error}") from None


def _parse_arguments() -> argparse.Namespace:
    parser = new_parser(
        "Streams a board of BrainFlow to a Sensocto server.",
        "the sensor (default: brainflow-BOARD, followed by its serial number, address or port)",
    )
    parser.epilog = f"boards: {', '.join(sorted(BOARDS))}"
    parser.add_argument("board", metavar="BOARD", type=_board_name, help="such as cyton or synthetic")
    parser.add_argument("--type", choices=EXG_TYPES, help="what the electrodes measure, if the board has several uses")
    config_help = "a command for the board before it starts; may be repeated"
    parser.add_argument("--config", metavar="TEXT", action="append", default=[], help=config_help)
    group = parser.add_argument_group("connection", "BrainFlow's documentation lists the ones that each board needs.")
    for name, default in vars(BrainFlowInputParams()).items():
        group.add_argument(f"--{name.replace('_', '-')}", type=_board_name if name == "master_board" else type(default))
    options = parser.parse_args()
    if (options.board in ("playback_file", "streaming")) != (options.master_board is not None):
        parser.error("playback_file and streaming need --master-board, and no other board takes it")
    if options.board == "playback_file" and not (options.file or options.file_aux or options.file_anc):
        parser.error("playback_file needs --file")
    return options


def _board_name(text: str) -> str:
    name = text.lower().replace("-", "_").replace("_board", "")
    if name not in BOARDS:
        similar = " or ".join(difflib.get_close_matches(name, BOARDS))
        hint = f"did you mean {similar}? " if similar else ""
        raise argparse.ArgumentTypeError(f"unknown board {text!r}; {hint}--help lists all boards")
    return name


def _stream(board: Any, sources: list[_Preset], options: argparse.Namespace, destination: Destination) -> None:
    place = options.serial_number or options.mac_address or options.ip_address
    place = place or Path(options.serial_port or options.file or "").name
    sensor_id = options.sensor or re.sub(r"[^\w.-]+", "_", f"brainflow-{options.board}-{place}").rstrip("-")
    attributes = {key: attribute for source in sources for key, attribute in source.attributes.items()}
    provenance = PROVENANCES.get(options.board) or PROVENANCES.get(options.master_board)
    sensor = destination.open(sensor_id, options.sensor or sources[0].name, attributes, provenance or "real")
    received_at, warned_at, reported = time.monotonic(), -math.inf, 0
    try:
        while not stopping.is_set():
            time.sleep(POLL_S)
            now = time.monotonic()
            if sum(source.forward(sensor) for source in sources):
                received_at = now
            elif now - received_at > SILENCE_S:
                received_at = math.inf
                log.warning("%s: the board has sent nothing for %d s", sensor_id, SILENCE_S)
            lost = sum(source.clock.lost for source in sources)
            if lost > reported and now - warned_at > WARNING_INTERVAL_S:
                warned_at, reported = now, lost
                log.warning("%s: %d samples have not arrived from the board so far", sensor_id, lost)
        board.stop_stream()
        for source in sources:
            source.forward(sensor, is_last=True)
        board.release_session()
        if lost := sum(source.clock.lost for source in sources):
            log.warning("%s: %d samples did not arrive from the board", sensor_id, lost)
    finally:
        finish(sensor_id, sensor)


class _Preset:
    """The channels of a board that share a rate and a packet counter."""

    def __init__(self, board: Any, model: str, preset: int, description: dict[str, Any], exg_type: str | None) -> None:
        rate_hz = int(board.get_board_sampling_rate(preset))
        channels = _channels(description, model, exg_type)
        self.name: str = description["name"]
        self.attributes: dict[str, Attribute] = {
            PREFIXES[preset] + key: {**attribute, "sampling_rate": rate_hz} for key, attribute in channels.values()
        }
        # A Ganglion's Bluetooth packets are numbered in cycles of 100.
        self.clock = PacketClock(rate_hz, 100 if model in ("ganglion", "ganglion_native") else None)
        self._board, self._preset, self._description, self._rows = board, preset, description, list(channels)
        self._held = numpy.empty((0, description["num_rows"]))

    def forward(self, sensor: Sensor, is_last: bool = False) -> int:
        """Records the samples whose times are known. Returns the number of new samples."""
        new = self._board.get_board_data(preset=self._preset).T
        numbers = numpy.nan_to_num(new[:, self._description["package_num_channel"]]).astype(int).tolist()
        seconds = self.clock.add(numbers, new[:, self._description["timestamp_channel"]].tolist())
        times = numpy.array(seconds + self.clock.finish() if is_last else seconds) * 1000
        block, self._held = numpy.split(numpy.concatenate((self._held, new)), [len(times)])
        sensor.record_block(list(self.attributes), block[:, self._rows], times)
        return len(new)


def _channels(description: dict[str, Any], model: str, exg_type: str | None) -> dict[int, tuple[str, Attribute]]:
    """Returns the attribute ID and what BrainFlow states about a channel, by its row."""
    channels: dict[int, tuple[str, Attribute]] = {}
    rows_of = {
        kind: description.get(f"{kind}_channels", []) for kind in (*EXG_TYPES, *KNOWN_TYPES, *AXES, *PLAIN_KINDS)
    }
    eeg_names = dict(zip(rows_of["eeg"], description.get("eeg_names", "").split(",")))
    for number, row in enumerate(sorted({row for kind in EXG_TYPES for row in rows_of[kind]}), 1):
        # BrainFlow lists a general-purpose input under every type.
        kinds = [kind for kind in EXG_TYPES if row in rows_of[kind]]
        kind = exg_type if exg_type in kinds else kinds[0] if len(kinds) == 1 else None
        attribute: Attribute = {"suggested_type": kind or "other_number"}
        if not model.startswith("gforce"):  # BrainFlow documents that these send the converter's raw values.
            attribute["unit"] = "µV"
        channels[row] = ((kind == "eeg" and eeg_names.get(row)) or f"{kind or 'exg'}_{number}", attribute)
    if any(key.startswith("exg_") for key, _ in channels.values()):
        log.warning("%s does not state what its electrodes measure; name it with --type, such as --type eeg", model)
    for kind in (*KNOWN_TYPES, *AXES, *PLAIN_KINDS):
        rows = rows_of[kind]
        suffixes = "xyz" if kind in AXES and len(rows) == 3 else map(str, itertools.count(1))
        for row, suffix in zip(rows, suffixes):
            key = kind if len(rows) == 1 else f"{kind}_{suffix}"
            channels.setdefault(row, (key, {"suggested_type": kind if kind in KNOWN_TYPES else "other_number"}))
    if "battery_channel" in description:
        channels.setdefault(description["battery_channel"], ("battery", {"suggested_type": "other_number"}))
    return channels
