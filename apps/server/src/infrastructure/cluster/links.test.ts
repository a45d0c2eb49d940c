import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Links, MISSED_HEARTBEATS } from "./links.ts";
import type { Transport } from "./transport.ts";

/** Two nodes on a network that the test delivers by hand. */
function pair() {
	const queue: { from: string; subject: string; data: Uint8Array }[] = [];
	const subscribers: {
		node: string;
		start: string;
		listener: (subject: string, data: Uint8Array) => void;
	}[] = [];
	const make = (node: string) => {
		const transport: Transport = {
			problem: undefined,
			publish: (subject, data) => void queue.push({ from: node, subject, data }),
			subscribe: (subject, listener) => {
				const entry = { node, start: subject.slice(0, -1), listener };
				subscribers.push(entry);
				return () => subscribers.splice(subscribers.indexOf(entry), 1);
			},
			close: async () => {},
		};
		/** Each link numbers its messages from 0, so a receiver can tell a hole or a duplicate. */
		const state = {
			isOpen: false,
			sent: 0,
			received: [] as string[],
			binary: [] as Buffer[],
			faults: [] as string[],
		};
		const links: Links = new Links(transport, "test", node, {
			opened: () => Object.assign(state, { isOpen: true, sent: 0, received: [] }),
			closed: () => Object.assign(state, { isOpen: false }),
			text: (_, text) => {
				if (text !== String(state.received.length)) state.faults.push(`${text} after ${state.received}`);
				state.received.push(text);
			},
			binary: (_, bytes) => state.binary.push(bytes),
		});
		return {
			links,
			state,
			send: () => state.isOpen && links.text(node === "a" ? "b" : "a", String(state.sent++)),
		};
	};
	const [a, b] = [make("a"), make("b")];
	const deliver = (): void => {
		const message = queue.shift();
		for (const { listener, node, start } of [...subscribers])
			if (message !== undefined && node !== message.from && message.subject.startsWith(start))
				listener(message.subject, message.data);
	};
	const settle = (rounds = 1): void => {
		for (let round = 0; round < rounds; round++) {
			for (const { links } of [a, b]) links.heartbeat();
			while (queue.length > 0) deliver();
		}
	};
	return { a, b, queue, deliver, settle };
}

describe("Links", () => {
	it("deliver each link's messages once and in order, and recover from any loss", async () => {
		const step = fc.constantFrom(
			"a sends",
			"b sends",
			"a beats",
			"b beats",
			"deliver",
			"deliver",
			"deliver",
			"drop",
			"reopen",
		);
		await fc.assert(
			fc.property(fc.array(step, { maxLength: 200, size: "max" }), (steps) => {
				const { a, b, deliver, queue, settle } = pair();
				const actions = {
					"a sends": a.send,
					"b sends": b.send,
					"a beats": () => a.links.heartbeat(),
					"b beats": () => b.links.heartbeat(),
					deliver,
					drop: () => queue.shift(),
					reopen: () => a.links.reopen(),
				};
				for (const name of steps) actions[name]();
				settle(3);
				a.send();
				b.send();
				settle();
				expect([...a.state.faults, ...b.state.faults]).toEqual([]);
				expect([a.state.received.length, b.state.received.length]).toEqual([b.state.sent, a.state.sent]);
				expect(Math.min(a.state.sent, b.state.sent)).toBeGreaterThan(0);
			}),
			{ numRuns: 300 },
		);
	});

	it("split a large message for NATS and join it again", () => {
		const { a, b, queue, settle } = pair();
		settle();
		const bytes = Buffer.from(Uint8Array.from({ length: 3_000_000 }, (_, i) => i % 251));
		a.links.binary("b", bytes);
		expect(Math.max(...queue.map(({ data }) => data.length))).toBeLessThan(1_000_000);
		expect(a.links.unacknowledgedBytes("b")).toBeGreaterThan(bytes.length);
		settle(2);
		expect(b.state.binary.map((each) => each.equals(bytes))).toEqual([true]);
		expect(a.links.unacknowledgedBytes("b")).toBeLessThan(100);
	});

	it("close after twelve missed heartbeats, and at once when the other node leaves", () => {
		const { a, b, deliver, queue, settle } = pair();
		settle();
		for (let beat = 0; beat < MISSED_HEARTBEATS; beat++) a.links.heartbeat();
		expect(a.state.isOpen).toBe(true);
		a.links.heartbeat();
		expect(a.state.isOpen).toBe(false);
		queue.length = 0;
		settle(3);
		expect([a.state.isOpen, b.state.isOpen]).toEqual([true, true]);
		b.links.close();
		deliver();
		expect(a.state.isOpen).toBe(false);
	});
});
