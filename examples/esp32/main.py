"""Streams a board's readings to a Sensocto server, and switches its LED. Requires MicroPython 1.21 or newer, and no libraries.

Fill in the five settings below and save this file on the board as main.py. It also runs on a computer with Python 3.
"""

import asyncio
import binascii
import json
import os
import random
import struct

WIFI_NAME = "your network"
WIFI_PASSWORD = "its password"
HOST = "192.168.1.20"  # The IP address that the server prints when started with HOST=0.0.0.0
PORT = 4000
TOKEN = ""  # If the server requires a token: npx sensocto token create my-board

TOPIC = "sensor:my-board"
HEARTBEAT_S = 30  # The server closes a connection after 60 s without messages.
SILENCE_S = 70  # The server replies to every heartbeat, so this much silence means the connection is lost.

try:
    from machine import Pin
    set_led = Pin(2, Pin.OUT, value=0).value  # The LED of most ESP32 boards
except ImportError:
    set_led = print  # A computer has no LED.
state = {"lamp": False}


def reading():
    """Returns the current readings. Read your own sensor here; each key becomes a signal."""
    return {"temperature": {"value": 20 + random.getrandbits(8) / 100, "unit": "degC"}, "lamp": state["lamp"]}


class Board:
    """A WebSocket connection on which each message is one JSON object."""

    def __init__(self, reader, writer):
        self.reader = reader
        self.writer = writer
        self.turn = asyncio.Lock()
        # Send interval. The server adjusts it, and makes it longer while the sensor has no viewers.
        self.window_s = 5
        self.paused = False

    async def send(self, topic, event, payload):
        message = {"topic": topic, "event": event, "payload": payload, "ref": event}
        await self.send_frame(1, json.dumps(message).encode())

    async def send_frame(self, kind, data):
        mask = os.urandom(4)
        if len(data) < 126:
            head = struct.pack(">BB", 128 | kind, 128 | len(data))
        else:
            head = struct.pack(">BBH", 128 | kind, 254, len(data))
        async with self.turn:
            self.writer.write(head + mask + bytes(byte ^ mask[i & 3] for i, byte in enumerate(data)))
            await self.writer.drain()

    async def receive_frame(self):
        kind, length = await self.reader.readexactly(2)
        if length == 126:
            length = struct.unpack(">H", await self.reader.readexactly(2))[0]
        elif length == 127:
            length = struct.unpack(">Q", await self.reader.readexactly(8))[0]
        return kind & 15, await self.reader.readexactly(length)

    async def listen(self):
        """Handles messages from the server until the connection closes."""
        while True:
            kind, data = await asyncio.wait_for(self.receive_frame(), SILENCE_S)
            if kind == 8:
                raise OSError("the server closed the connection")
            if kind == 9:
                await self.send_frame(10, data)
            if kind != 1:
                continue
            message = json.loads(data)
            payload = message["payload"]
            if message["event"] == "backpressure_config":
                self.window_s = payload["recommended_batch_window"] / 1000
                self.paused = payload.get("paused", False)
            elif message["event"] == "command" and payload["attribute_id"] == "lamp":
                set_led(payload["value"])
                state["lamp"] = payload["value"]
                await self.send(TOPIC, "data", {"data": state})  # This confirms the command.
            elif message["event"] == "phx_reply" and payload["status"] == "error":
                print("refused:", payload["response"])

    async def send_readings(self):
        while True:
            if not self.paused:
                await self.send(TOPIC, "data", {"data": reading()})
            waited = 0
            while waited < self.window_s:
                await asyncio.sleep(0.05)
                waited += 0.05

    async def send_heartbeats(self):
        while True:
            await asyncio.sleep(HEARTBEAT_S)
            await self.send("phoenix", "heartbeat", {})


async def connect():
    reader, writer = await asyncio.open_connection(HOST, PORT)
    key = binascii.b2a_base64(os.urandom(16)).decode().strip()
    writer.write(
        (
            "GET /socket/websocket HTTP/1.1\r\nHost: {}:{}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
            "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {}\r\n\r\n"
        ).format(HOST, PORT, key).encode()
    )
    await writer.drain()
    status = await reader.readline()
    if b" 101 " not in status:
        writer.close()
        raise OSError("unexpected server response: {}".format(status))
    while (await reader.readline()).strip():
        pass
    return Board(reader, writer)


async def stream():
    board = await connect()
    controls = {"lamp": {"control": {"kind": "switch"}}}
    await board.send(TOPIC, "phx_join", {"sensor_name": "My board", "bearer_token": TOKEN, "attributes": controls})
    print("connected")
    tasks = [asyncio.create_task(work()) for work in (board.send_readings, board.send_heartbeats)]
    try:
        await board.listen()
    finally:
        for task in tasks:
            task.cancel()
        board.writer.close()


def join_wifi():
    try:
        import network
    except ImportError:
        return  # Not a board: a computer is already connected to its network.
    import time

    station = network.WLAN(network.STA_IF)
    station.active(True)
    station.connect(WIFI_NAME, WIFI_PASSWORD)
    while not station.isconnected():
        time.sleep(0.2)


async def main():
    join_wifi()
    while True:
        try:
            await stream()
        except (OSError, EOFError, asyncio.TimeoutError) as error:
            print("connection lost:", error)
        await asyncio.sleep(2)


asyncio.run(main())
