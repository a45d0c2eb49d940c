"""Requests for JSON, newline-delimited JSON and files."""

from __future__ import annotations

import http.client
import json
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Generator, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ._common import SensoctoError, server_error

TIMEOUT_S = 60
"""A live stream sends at least an empty line every 15 s."""


@dataclass(frozen=True)
class Server:
    url: str
    token: str = field(repr=False)

    def send(self, method: str, path: str, body: object = None) -> Any:
        """Returns the JSON of a response. `path` is percent-encoded."""
        request = urllib.request.Request(self.url + path, method=method)
        if body is not None:
            request.data = json.dumps(body).encode()
            request.add_header("Content-Type", "application/json")
        with self._open(request) as response:
            return json.load(response)

    def chunks(self, path: str, query: Mapping[str, object]) -> Generator[bytes]:
        """Yields the body of a response as it arrives. Omits the parameters that are None."""
        given = {name: value for name, value in query.items() if value is not None}
        request = urllib.request.Request(f"{self.url}{path}?{urllib.parse.urlencode(given, doseq=True)}")
        with self._open(request) as response:
            # Unlike readline, read1 raises an exception if the connection ends before the response does.
            while chunk := response.read1(262_144):
                yield chunk

    def records(self, path: str, query: Mapping[str, object]) -> Generator[dict[str, Any]]:
        """Yields the lines of a response."""
        rest = b""
        for chunk in self.chunks(path, query):
            *lines, rest = (rest + chunk).split(b"\n")
            yield from (json.loads(line) for line in lines if line)

    def _open(self, request: urllib.request.Request) -> http.client.HTTPResponse:
        if self.token:
            request.add_unredirected_header("Authorization", f"Bearer {self.token}")
        try:
            response: http.client.HTTPResponse = urllib.request.urlopen(request, timeout=TIMEOUT_S)
        except urllib.error.HTTPError as error:
            raise _error_of(error) from None
        return response


def id_list(ids: str | Iterable[str] | None) -> list[str] | None:
    """Returns the values of a repeated parameter. The empty one keeps the server from splitting an ID at commas."""
    if ids is None:
        return None
    return [ids, ""] if isinstance(ids, str) else [*ids, ""]


def _error_of(error: urllib.error.HTTPError) -> SensoctoError:
    try:
        with error:
            body = json.load(error)
        return server_error(body["error"], body["message"], error.code)
    except (ValueError, KeyError, TypeError):  # A proxy has responded instead of the server.
        return SensoctoError("http_error", f"The server responded with {error.code} {error.reason}.", error.code)
