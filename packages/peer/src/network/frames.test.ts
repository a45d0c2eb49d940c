import * as fc from "fast-check";
import { expect, it } from "vitest";
import { FrameReader, frame } from "./frames.ts";

it("parses the same frames however a stream is split", async () => {
	const bodies = fc.array(fc.tuple(fc.nat(255), fc.uint8Array({ maxLength: 40 })), { maxLength: 12 });
	await fc.assert(
		fc.property(
			bodies,
			fc.iterator(fc.integer({ min: 1, max: 30 }), { minLength: Number.POSITIVE_INFINITY }),
			(sent, sizes) => {
				const stream = Buffer.concat(sent.map(([type, body]) => frame(type, body)));
				const found: [number, Uint8Array][] = [];
				const reader = new FrameReader(40, (type, body) => found.push([type, Uint8Array.from(body)]));
				for (let at = 0; at < stream.length;) {
					const size = sizes.next().value as number;
					reader.push(stream.subarray(at, at + size));
					at += size;
				}
				expect(found).toEqual(sent);
			},
		),
	);
});

it("rejects an empty frame, and an oversized frame before its body arrives", () => {
	const read = (bytes: Buffer) => () => new FrameReader(10, () => {}).push(bytes);
	expect(read(Buffer.from([0, 0, 0, 0, 0]))).toThrow(/got one of 0/);
	expect(read(frame(1, new Uint8Array(11)).subarray(0, 5))).toThrow(/1 to 11 bytes, got one of 12/);
	expect(read(frame(1, new Uint8Array(10)))).not.toThrow();
});
