import type { ServerResponse } from "node:http";
import { Writable } from "node:stream";
import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import type { Connection } from "../connection.ts";
import { EventStreamConn } from "./event-stream-conn.ts";
import { EventStreamSession } from "./event-stream-session.ts";

/** Opens a session whose client reads only on demand. */
function open() {
	const clock = new FakeClock();
	const sent: string[] = [];
	let take: (() => void) | undefined;
	const response = new Writable({
		highWaterMark: 1,
		write: (chunk, _encoding, done) => {
			sent.push(String(chunk));
			take = done;
		},
	});
	const received: string[] = [];
	const codes: number[] = [];
	const ended: string[] = [];
	const conn = new EventStreamConn(response as ServerResponse, clock, () => ended.push("closed"));
	const connection = {
		activity: () => {},
		text: (bytes: Buffer) => void received.push(String(bytes)),
		close: (code: number, reason: string) => {
			codes.push(code);
			conn.close(code, reason);
		},
	};
	const session = new EventStreamSession(conn, connection as unknown as Connection);
	const post = (number: number, ...frames: string[]) => session.take(number, Buffer.from(frames.join("\n")));
	/** Lets the client read all buffered data. */
	const read = async () => {
		while (take !== undefined) {
			const taken = take;
			take = undefined;
			taken();
			await new Promise(setImmediate);
		}
	};
	return { clock, codes, conn, ended, received, post, read, response, sent };
}

it("processes frames in order and once, even if a request is repeated", async () => {
	const { codes, received, post } = open();
	expect(await post(1, "a", "b")).toBe(true);
	expect(await post(1, "a", "b")).toBe(true);
	expect(await post(2, "c")).toBe(true);
	expect(received).toEqual(["a", "b", "c"]);
	expect(await post(4, "e")).toBe(false);
	expect(codes).toEqual([1002]);
});

it("delays the frames of a client that does not read its replies, and rejects a second concurrent request", async () => {
	const { codes, conn, received, post, read } = open();
	conn.sendText("a long answer");
	conn.pauseUntilDrained();
	const [waiting, repeated] = [post(1, "a"), post(1, "a")];
	await new Promise(setImmediate);
	expect(received).toEqual([]);
	await read();
	expect(await Promise.all([waiting, repeated])).toEqual([true, true]);
	expect(received).toEqual(["a"]);

	conn.sendText("another");
	conn.pauseUntilDrained();
	const last = post(2, "b");
	expect(await post(3, "c")).toBe(false);
	expect(codes).toEqual([1002]);
	await read();
	expect(await last).toBe(false);
	expect(received).toEqual(["a"]);
});

it("measures the round-trip time from the pong in the client's next request", async () => {
	const { clock, conn, received, post, sent } = open();
	const times: number[] = [];
	conn.ping((rttMs) => times.push(rttMs));
	await clock.advance(30);
	await post(1, "a", "pong");
	expect(sent).toEqual(["event: ping\ndata: 1\n\n"]);
	expect([times, received]).toEqual([[30], ["a"]]);
});

it("sends the close reason, and drops a client that does not read it", async () => {
	const { clock, conn, ended, read, response, sent } = open();
	conn.close(1012, "server restarts");
	conn.close(1000, "again");
	conn.sendText("too late");
	expect(sent).toEqual(['event: end\ndata: {"code":1012,"reason":"server restarts"}\n\n']);
	await clock.advance(1_999);
	expect(response.destroyed).toBe(false);
	await clock.advance(1);
	expect(response.destroyed).toBe(true);
	await read();
	expect(ended).toEqual(["closed"]);
});
