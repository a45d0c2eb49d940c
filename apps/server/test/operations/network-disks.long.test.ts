import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Check } from "@sensocto/protocol/schemas";
import { hangDisk, waitUntil } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { register } from "../harness/browser-session.ts";
import { localhostCertificate } from "../harness/launch-proxy.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const WAIT = { timeoutMs: 120_000, intervalMs: 500 };

it("keeps serving, reports the failures and stops while the disk of all optional paths hangs", async ({
	skip,
}) => {
	const disk = temporaryDirectory();
	onTestFinished(() => rmSync(disk, { recursive: true }));
	const { cert, key } = localhostCertificate();
	writeFileSync(path.join(disk, "tls.pem"), cert + key);
	mkdirSync(path.join(disk, "files"));
	const server = await TestServer.launch({
		BACKUP_DIR: path.join(disk, "backups"),
		FILE_STORAGE_URL: path.join(disk, "files"),
		FILE_STORAGE_TIMEOUT_S: "3",
		TRACE_FILE: path.join(disk, "trace"),
		MQTT_TLS_PORT: "0",
		MQTT_TLS_CERTIFICATE: path.join(disk, "tls.pem"),
		// A single blocked call then stops sign-up, which hashes the password on this thread.
		UV_THREADPOOL_SIZE: "1",
	});
	onTestFinished(async () => void (await server.stop()));
	const json = { "content-type": "application/json" };
	const { body } = await server.request("/api/rooms", {
		method: "POST",
		headers: json,
		body: '{"name": "Ward"}',
	});
	const { id } = (body as { room: { id: string } }).room;
	const uncover = hangDisk(disk) ?? skip("mounting needs root and FUSE");
	onTestFinished(uncover);

	expect((await server.request("/api/admin/backups")).status).toBe(200);
	expect((await server.request("/api/admin/backups", { method: "POST" })).status).toBe(202);
	const upload = { method: "POST", headers: { "content-type": "audio/wav" }, body: "RIFF" };
	expect((await server.request(`/api/rooms/${id}/files?name=a.wav`, upload)).status).toBe(503);
	const messages = async () => {
		const { checks } = (await server.request("/api/admin/checks")).body as { checks: Check[] };
		return Object.fromEntries(checks.map((check) => [check.id, check.message]));
	};
	const found = await waitUntil(async () => {
		const current = await messages();
		return current.backup!.includes("did not respond") && current;
	}, WAIT);
	expect(found).toMatchObject({ certificate: expect.stringContaining("did not respond") });
	await register(server, "ann@example.org");
	expect((await server.stop()).code).toBe(0);
}, 300_000);
