import { randomBytes } from "node:crypto";
import dns from "node:dns";
import { rmSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { BlobFiles, relativePath } from "../../src/storage/blobs/blob-files.ts";
import { S3Storage } from "../../src/storage/blobs/shared/s3-storage.ts";
import { parseStorageUrl, type S3Location } from "../../src/storage/blobs/shared/storage-url.ts";
import { launchSeaweedFs, SEAWEEDFS, type SeaweedFs } from "../harness/launch-seaweedfs.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

describe.skipIf(SEAWEEDFS === undefined)("files in S3 (requires SeaweedFS)", () => {
	let s3: SeaweedFs;
	const files = new BlobFiles(temporaryDirectory());
	beforeAll(async () => {
		await files.open(0);
		s3 = await launchSeaweedFs();
	});
	afterAll(async () => {
		await s3?.stop();
		rmSync(files.folder, { recursive: true });
	});

	const storageAt = (url: string) =>
		new S3Storage(parseStorageUrl(url) as S3Location, {
			clock: systemClock,
			timeoutMs: 60_000,
			partBytes: 5 * 2 ** 20,
		});
	const statusOf = async (key: string) => (await s3.fetch(key, { method: "HEAD" })).status;

	it.each([
		["an empty file", 0],
		["a file in one request", 100_000],
		["a file in three parts", 11_000_000],
	])("stores, reads and deletes %s", async (_name, size) => {
		const storage = storageAt(`${s3.url("a/b")}?region=eu-central-1`);
		const content = randomBytes(size);
		const blob = await files.write(Readable.from([content]));
		await storage.put(blob, files.pathOf(blob.hash));
		expect([await storage.sizeOf(blob.hash), await statusOf(`a/b/${relativePath(blob.hash)}`)]).toEqual([
			size,
			200,
		]);
		expect(content.equals(await buffer((await storage.get(blob.hash))!))).toBe(true);
		await storage.remove(blob.hash);
		await storage.remove(blob.hash);
		expect([await storage.sizeOf(blob.hash), await storage.get(blob.hash)]).toEqual([undefined, undefined]);
	});

	it("stores a marker, and lists only the files directly under its prefix", async () => {
		const [outer, inner] = [storageAt(s3.url("list")), storageAt(s3.url("list/ab"))];
		expect([await inner.marker(), await inner.list()]).toEqual([undefined, []]);
		const blob = await files.write(Readable.from([randomBytes(10)]));
		await inner.put(blob, files.pathOf(blob.hash));
		await inner.marker("id 1");
		expect([await inner.marker(), await inner.list()]).toEqual(["id 1", [blob.hash]]);
		expect([await outer.marker(), await outer.list()]).toEqual([undefined, []]);
	});

	it("addresses a bucket by host name", async () => {
		// Not every resolver maps subdomains of localhost to the loopback interface.
		const { lookup } = dns;
		const resolver = vi
			.spyOn(dns, "lookup")
			.mockImplementation((_host, ...rest) => lookup("127.0.0.1", ...rest));
		onTestFinished(() => resolver.mockRestore());
		const storage = storageAt(
			s3.url("hosted").replace("127.0.0.1", "files.localhost").replace("/files/", "/"),
		);
		await storage.check();
		const blob = await files.write(Readable.from([randomBytes(10)]));
		await storage.put(blob, files.pathOf(blob.hash));
		expect(await storage.list()).toEqual([blob.hash]);
		expect(await statusOf("hosted/.write-test")).toBe(200);
	});

	it("names wrong credentials and a missing bucket", async () => {
		const wrong = storageAt(s3.url("a").replace("tests:", "tests:wrong"));
		await expect(wrong.check()).rejects.toThrow(/^HTTP 403 SignatureDoesNotMatch$/);
		const missing = storageAt(s3.url("a").replace("/files/", "/missing/"));
		await expect(missing.get("0".repeat(64))).rejects.toThrow("NoSuchBucket");
	});

	it("moves a server's files to S3, survives an outage and erases them", { timeout: 300_000 }, async () => {
		let server = await TestServer.launch();
		onTestFinished(async () => void (await server.stop()));
		const post = (body: string) =>
			server.request(`/api/rooms/${LOBBY_ROOM_ID}/files?name=a.mp3`, { method: "POST", body });
		const upload = async (body: string) => (await post(body)).body as { url: string; hash: string };
		const download = async (url: string) => (await fetch(server.url + url)).text();
		const uncache = (hash: string) => rmSync(path.join(server.dataDir, "blobs", relativePath(hash)));
		const dashboard = async () => JSON.stringify((await server.request("/api/admin/overview")).body);

		const earlier = await upload("earlier");
		await server.process.stop();
		const settings = { FILE_STORAGE_URL: s3.url("server"), FILE_STORAGE_TIMEOUT_S: "3", LOG_LEVEL: "debug" };
		server = await TestServer.launch({ ...settings, DATA_DIR: server.dataDir });
		await expect.poll(() => statusOf(`server/${relativePath(earlier.hash)}`)).toBe(200);
		const later = await upload("later");
		expect(await statusOf(`server/${relativePath(later.hash)}`)).toBe(200);
		uncache(earlier.hash);
		expect(await download(earlier.url)).toBe("earlier");

		uncache(earlier.hash);
		s3.process.kill("SIGSTOP");
		const failures = await Promise.all([
			post("rejected"),
			server.request(earlier.url),
			server.request(`/api/blobs/${earlier.hash}`),
		]);
		expect(failures).toMatchObject(
			Array(3).fill({ status: 503, body: { error: "file_storage_unavailable" } }),
		);
		expect(await download(later.url)).toBe("later");
		const duringOutage = await dashboard();
		for (const report of [duringOutage, server.process.output])
			expect(report).toContain("no response for 3000 ms");

		s3.process.kill("SIGCONT");
		expect(await download(earlier.url)).toBe("earlier");
		expect((await post("accepted")).status).toBe(201);
		await fetch(`${server.url}/api/admin/resources/blobs/${later.hash}`, { method: "DELETE" });
		expect(await statusOf(`server/${relativePath(later.hash)}`)).toBe(404);
		expect((await server.request(later.url)).status).toBe(404);
		expect(duringOutage + server.process.output).not.toContain(s3.secret.slice(0, 32));
	});
});
