import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { FakeClock } from "@sensocto/testkit";
import Fastify, { type FastifyInstance } from "fastify";
import { serializerCompiler, validatorCompiler } from "fastify-type-provider-zod";
import { afterAll, beforeAll, expect, it } from "vitest";
import { downloadRoutes } from "../../routes/blobs/download-routes.ts";
import { BlobFiles } from "./blob-files.ts";
import {
	DOWNLOAD_PATH,
	encodeDownload,
	fetchDownload,
	type OneTimeDownload,
	OneTimeDownloads,
	readDownload,
} from "./one-time-downloads.ts";

const folder = mkdtempSync(path.join(tmpdir(), "sensocto-lent-"));
const clock = new FakeClock();
const files = new BlobFiles(folder);
const downloads = new OneTimeDownloads(clock, files);
const content = randomBytes(300_000);
let app: FastifyInstance;
let offer: () => OneTimeDownload;

beforeAll(async () => {
	await files.open(0);
	const file = await files.write(
		(async function* () {
			yield content;
		})(),
	);
	expect(downloads.offer(file)).toBeUndefined();
	app = Fastify();
	app.setValidatorCompiler(validatorCompiler);
	app.setSerializerCompiler(serializerCompiler);
	downloadRoutes(app, downloads);
	await app.listen({ host: "127.0.0.1", port: 0 });
	offer = () => downloads.offer(file)!;
});
afterAll(async () => {
	await app.close();
	rmSync(folder, { recursive: true });
});

const fetched = (download: OneTimeDownload) => buffer(fetchDownload("127.0.0.1", download, clock));

it("serves a download once, for a limited time, and only readable with the key", async () => {
	const download = offer();
	expect(readDownload(encodeDownload(download))).toEqual(download);
	expect(await fetched(download)).toEqual(content);
	await expect(fetched(download)).rejects.toThrow("404");

	const answer = await fetch(`http://127.0.0.1:${download.port}${DOWNLOAD_PATH}${offer().name}`);
	const sent = Buffer.from(await answer.arrayBuffer());
	expect([sent.length, sent.equals(content)]).toEqual([content.length, false]);

	const late = offer();
	await clock.advance(30_000);
	await expect(fetched(late)).rejects.toThrow("404");
	await expect(fetched({ ...offer(), size: 1_000 })).rejects.toThrow("more bytes than it announced");
});

it("limits pending downloads, and accepts new ones after they expire", async () => {
	await clock.advance(30_000);
	const offers = Array.from({ length: 40 }, offer);
	expect(offers.filter((download) => download !== undefined)).toHaveLength(32);
	await clock.advance(30_000);
	expect(offer()).toBeDefined();
});
