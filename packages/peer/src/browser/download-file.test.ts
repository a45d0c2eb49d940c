import { blake3 } from "@noble/hashes/blake3.js";
import { FakeClock } from "@sensocto/testkit";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { listenOnce } from "../network/one-request.ts";
import { PROTOCOLS } from "../network/protocols.ts";
import { MemoryNetwork } from "../testing/memory-network.ts";
import { downloadFile } from "./download-file.ts";

const clock = new FakeClock();

function download(content: Uint8Array, { hash = blake3(content), size = content.length, step = 100 } = {}) {
	const network = new MemoryNetwork();
	const response = Buffer.concat([hash, Buffer.alloc(8), content]);
	response.writeUInt32BE(size, 36);
	network.node("home").accept(PROTOCOLS.roomFile, (link) =>
		listenOnce(link, async () => {
			for (let at = 0; at < response.length; at += step) link.write(response.subarray(at, at + step));
		}),
	);
	return downloadFile(network.node("browser"), clock, {
		peer: { id: "home" },
		question: { address: "/api/media/room/page.html", ticket: "" },
	});
}

it("returns the content however it is split, and never as a page", () =>
	fc.assert(
		fc.property(fc.uint8Array(), fc.integer({ min: 1, max: 60 }), async (content, step) => {
			const file = await download(content, { step });
			expect(await file.bytes()).toEqual(content);
			expect(file.type).toBe("application/octet-stream");
		}),
	));

it("rejects a damaged, an oversized and a stalled file", async () => {
	const content = Uint8Array.of(1);
	await expect(download(content, { hash: new Uint8Array(32) })).rejects.toThrow("does not match its hash");
	await expect(download(content, { size: 1e9 })).rejects.toThrow("larger than 256 MB");
	await Promise.all([
		expect(download(content, { size: 2 })).rejects.toThrow("timed out"),
		clock.advance(60_000),
	]);
});
