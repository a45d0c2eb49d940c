import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { RoomRole } from "@sensocto/protocol";
import Fastify, { type FastifyInstance } from "fastify";
import { serializerCompiler, validatorCompiler } from "fastify-type-provider-zod";
import { afterEach, beforeEach, expect, it } from "vitest";
import { type Identity, OPEN } from "../../policy/identity.ts";
import { type Blob, BlobFiles } from "../../storage/blobs/blob-files.ts";
import { blobRoutes } from "./blob-routes.ts";

const ANN: Identity = { kind: "user", id: "ann", name: "Ann", role: "user", sessionId: "" };
const EVE: Identity = { ...ANN, id: "eve", name: "Eve" };

let folder: string;
let app: FastifyInstance;
let blob: Blob;
let identity: Identity;
let isReachable: boolean;
beforeEach(async () => {
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-blob-routes-"));
	const files = new BlobFiles(folder);
	await files.open(0);
	blob = await files.write(
		(async function* () {
			yield Buffer.from("<script>0123456789</script>");
		})(),
	);
	identity = ANN;
	isReachable = true;
	app = Fastify();
	app.setValidatorCompiler(validatorCompiler);
	app.setSerializerCompiler(serializerCompiler);
	app.addHook("onRequest", async (request) => {
		request.identity = identity;
	});
	const isIt = (hash: string) => hash === blob.hash;
	await app.register((own) =>
		blobRoutes(own, {
			files,
			store: {
				find: async (hash) => (isIt(hash) ? blob : undefined),
				referencesTo: async (hash) => (isIt(hash) ? [{ roomId: "studio", name: "a.mp3" }] : []),
			},
			worker: { obtain: async () => isReachable },
			room: (id) => ({
				kind: "room",
				id,
				isPublic: false,
				members: new Map<string, RoomRole>([["ann", "viewer"]]),
			}),
		}),
	);
});
afterEach(async () => {
	await app.close();
	rmSync(folder, { recursive: true });
});

const get = (rest = "", headers = {}) => app.inject({ url: `/api/blobs/${blob.hash}${rest}`, headers });

it("serves a full file or a range, and never as a web page", async () => {
	const whole = await get();
	expect([whole.statusCode, whole.body]).toEqual([200, "<script>0123456789</script>"]);
	expect(whole.headers["content-type"]).toBe("application/octet-stream");
	expect(whole.headers["cache-control"]).toMatch(/immutable/);
	const part = await get("", { range: "bytes=8-11" });
	expect([part.statusCode, part.body, part.headers["content-range"]]).toEqual([206, "0123", "bytes 8-11/27"]);
});

it("responds with not found if the caller cannot see a room that references the file", async () => {
	const unknown = "0".repeat(64);
	const responseFor = async (hash: string) => {
		const { body, statusCode } = await app.inject(`/api/blobs/${hash}`);
		return `${statusCode} ${body.replaceAll(hash, "HASH")}`;
	};
	identity = EVE;
	expect(await responseFor(blob.hash)).toBe(await responseFor(unknown));
	identity = OPEN;
	expect((await get()).statusCode).toBe(200);
	isReachable = false;
	expect((await get()).statusCode).not.toBe(200);
	expect((await app.inject("/api/blobs/..%2f..%2fetc")).statusCode).toBe(400);
});
