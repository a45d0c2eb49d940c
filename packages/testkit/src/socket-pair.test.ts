import { once } from "node:events";
import { describe, expect, it } from "vitest";
import { socketPair } from "./socket-pair.ts";

describe("socketPair", () => {
	it("applies backpressure to the writer when the reader is slow", async () => {
		const [a, b] = socketPair({ bufferBytes: 10 });
		let done = 0;
		for (let k = 0; k < 4; k++) a.write(Buffer.alloc(8), () => done++);
		await new Promise((resolve) => setImmediate(resolve));
		expect([done, a.writableNeedDrain]).toEqual([1, true]);
		b.resume();
		await once(a, "drain");
		expect(done).toBe(4);
	});

	it("supports half-close", async () => {
		const [a, b] = socketPair();
		a.end("question");
		const received: string[] = [];
		// Async iteration would destroy the stream at its end.
		b.on("data", (chunk) => received.push(String(chunk)));
		await once(b, "end");
		b.end("answer");
		for await (const chunk of a) received.push(String(chunk));
		expect(received).toEqual(["question", "answer"]);
	});

	it("fails with ECONNRESET after a reset, and with EPIPE on a write to a destroyed peer", async () => {
		const [a, b] = socketPair();
		const failed = once(b, "error");
		a.reset();
		expect(await failed).toEqual([expect.objectContaining({ code: "ECONNRESET" })]);
		const [c, d] = socketPair();
		d.destroy();
		const refused = once(c, "error");
		c.write("late");
		expect(await refused).toEqual([expect.objectContaining({ code: "EPIPE" })]);
	});
});
