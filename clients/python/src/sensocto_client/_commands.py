"""The commands of a sensor's controls; see docs/controls.md."""

from __future__ import annotations

import re
import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal, NotRequired, TypedDict

from ._common import log

REPORT_S = 60
"""The time after a command for which its signal's samples bypass the batch window, unless one confirms it sooner."""
HANDLER_WAIT_S = 5
"""The time for which a command waits for a handler. A sensor connects before the program can set one."""
REASON_LENGTH = 200
ATTRIBUTE_ID = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]{0,63}")

type Handler = Callable[[Any], object]


class Control(TypedDict):
    """The commands that a signal accepts. A number needs `min` and `max`, and a choice needs `choices`."""

    kind: Literal["switch", "number", "choice", "button"]
    min: NotRequired[float]
    max: NotRequired[float]
    step: NotRequired[float]
    choices: NotRequired[list[str]]


@dataclass
class _Command:
    id: str
    value: Any
    received_at: float = field(default_factory=time.monotonic)
    is_reported: bool = False
    refusal: str | None = None


class Commands:
    """Runs the handlers on threads, so that they may block. All methods are thread-safe.

    An attribute's commands run one at a time. Of those that arrive meanwhile, only the newest runs. A command that the
    server repeats runs again only if it is known to set a state, so a button never acts twice.
    """

    def __init__(self, attributes: Mapping[str, Any], refuse: Callable[[str, str], None]) -> None:
        self._attributes = attributes
        self._refuse = refuse
        self._lock = threading.Lock()
        self._handlers: dict[str, Handler] = {}
        self._latest: dict[str, _Command] = {}
        self._busy: set[str] = set()

    def handle(self, attribute: str, handler: Handler) -> None:
        if not ATTRIBUTE_ID.fullmatch(attribute):
            raise ValueError(f"the ID of a control must be 1 to 64 letters, digits, _ or -, but is {attribute!r}")
        with self._lock:
            is_first = attribute not in self._handlers
            self._handlers[attribute] = handler
            early = self._latest.get(attribute) if is_first else None
            if early is not None and time.monotonic() - early.received_at < HANDLER_WAIT_S:
                self._start(attribute)

    def receive(self, payload: Mapping[str, Any]) -> None:
        attribute = payload["attribute_id"]
        with self._lock:
            latest = self._latest.get(attribute)
            refusal = None
            if latest is None or latest.id != payload["id"] or self._may_repeat(attribute, latest):
                self._latest[attribute] = _Command(payload["id"], payload.get("value"))
                self._start(attribute)
            else:
                refusal = latest.refusal
        if refusal is not None:
            self._refuse(payload["id"], refusal)

    def recorded(self, attribute: str, value: object) -> bool:
        """Takes note of a recorded sample. Returns whether the server may be waiting for it."""
        command = self._latest.get(attribute)
        if command is None or command.is_reported or command.refusal is not None:
            return False
        command.is_reported = isinstance(value, int | float | str) and value == command.value
        return time.monotonic() - command.received_at < REPORT_S

    def _may_repeat(self, attribute: str, command: _Command) -> bool:
        kind = self._attributes.get(attribute, {}).get("control", {}).get("kind", "button")
        return kind != "button" and attribute not in self._busy and command.refusal is None

    def _start(self, attribute: str) -> None:
        if attribute in self._handlers and attribute not in self._busy:
            self._busy.add(attribute)
            arguments = (attribute, self._latest[attribute])
            threading.Thread(target=self._run, args=arguments, name=f"command:{attribute}", daemon=True).start()

    def _run(self, attribute: str, command: _Command) -> None:
        while True:
            try:
                self._handlers[attribute](command.value)
            except Exception as error:  # noqa: BLE001 - any failure of the handler refuses the command
                log.warning("refused a command for %s", attribute, exc_info=True)
                command.refusal = str(error)[:REASON_LENGTH]
                self._refuse(command.id, command.refusal)
            with self._lock:
                if self._latest[attribute] is command:
                    self._busy.remove(attribute)
                    return
                command = self._latest[attribute]
