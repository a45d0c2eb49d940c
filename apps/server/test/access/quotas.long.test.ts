import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, statfsSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import path from "node:path";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { BrowserSession } from "../harness/browser-session.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const dataDir = temporaryDirectory();
const LEFTOVERS = ["imports/killed/0", "blobs/unfinished/killed"].map((name) => path.join(dataDir, name));
const LOBBY = `/api/rooms/${LOBBY_ROOM_ID}`;

let server: TestServer;
let operator: Caller;
beforeAll(async () => {
	for (const file of LEFTOVERS) {
		mkdirSync(path.dirname(file), { recursive: true });
		writeFileSync(file, "cut off");
	}
	server = await TestServer.launch({
		...AUTH_REQUIRED,
		DATA_DIR: dataDir,
		NODE_OPTIONS: "--max-old-space-size=256",
		QUOTA_SENSORS: "3",
		QUOTA_SIGNALS: "10",
		QUOTA_STORAGE_MB: "20",
		QUOTA_UPLOADS: "6",
		QUOTA_IMPORTS: "2",
		GUEST_QUOTA_SENSORS: "2",
		GUEST_QUOTA_SIGNALS: "5",
		GUEST_QUOTA_STORAGE_MB: "1",
		GUEST_QUOTA_UPLOADS: "1",
		GUEST_LIMIT_PER_ADDRESS: "3",
		ROOM_FILES_MB: "10",
		UPLOAD_TIMEOUT_S: "3",
	});
	operator = await Caller.operator(server);
});
afterAll(() => server?.stop());

const signals = (count: number, prefix = "v") =>
	Object.fromEntries(Array.from({ length: count }, (_, n) => [`${prefix}${n}`, n]));
const feed = async (caller: Caller, id: string, values: object) =>
	(await caller.send("POST", `/api/sensors/${id}/data`, values)).body.error;
const bytes = (count: number) => randomBytes(count / 2).toString("hex");

/** Starts an upload and leaves it open. Without a length it is sent in chunks. */
function upload(caller: Caller, route: string, first: string, length?: number) {
	const headers = {
		authorization: `Bearer ${caller.token}`,
		"content-type": "text/csv",
		...(length !== undefined && { "content-length": length }),
	};
	const sending = request(caller.server.url + route, { method: "POST", headers, agent: false });
	const result = new Promise<string>((resolve, reject) => {
		sending
			.on("error", reject)
			.on("response", async (response) =>
				resolve(JSON.parse(Buffer.concat(await response.toArray()).toString()).error ?? "ok"),
			);
	}).finally(() => sending.destroy());
	sending.write(first);
	return { result, end: (rest = "") => sending.end(rest) };
}

it("removes the temporary files of a killed server", () => {
	expect(LEFTOVERS.filter(existsSync)).toEqual([]);
});

it.each([
	["user", 3, 10],
	["guest", 2, 5],
] as const)("allows a %s exactly %i sensors and %i signals", async (kind, sensors, limit) => {
	const caller = await Caller[kind](server);
	for (let n = 0; n < sensors; n++) expect(await feed(caller, `${kind}-${n}`, signals(1))).toBeUndefined();
	expect(await feed(caller, `${kind}-extra`, signals(1))).toBe("quota_exceeded");
	expect(await feed(caller, `${kind}-0`, signals(limit - sensors, "w"))).toBeUndefined();
	expect(await feed(caller, `${kind}-0`, { v0: 42, extra: 1 })).toBe("quota_exceeded");
	const { attributes } = (await caller.ok("GET", `/api/sensors/${kind}-0`)).sensor;
	expect(attributes[0].last_value.payload, "known signals are still accepted").toBe(42);

	const socket = await caller.socket();
	expect(
		await push(socket, `sensor:${kind}-1`, "phx_join", {
			attributes: { declared: { attribute_type: "numeric" } },
		}),
	).toMatchObject({ error: { reason: "quota_exceeded" } });
	await push(socket, `sensor:${kind}-1`, "phx_join");
	expect(
		await push(socket, `sensor:${kind}-1`, "update_attributes", {
			action: "register",
			attribute_id: "late",
			metadata: {},
		}),
	).toMatchObject({ error: { reason: "quota_exceeded" } });
	await socket.close();
	if (kind === "user")
		expect(
			(await caller.send("POST", "/api/imports?name=a.csv", "time,hr\n2026-01-01T00:00:00Z,60\n")).body.error,
		).toBe("quota_exceeded");
});

it("limits guests per address without affecting other addresses", async () => {
	const browser = new BrowserSession(server);
	const statuses = [];
	for (let n = 0; n < 4; n++) statuses.push((await browser.post("/api/auth/guest")).status);
	expect([...statuses, (await new BrowserSession(server).post("/api/auth/guest")).status]).toEqual([
		200, 200, 200, 429, 200,
	]);
});

it("counts a guest's files up to the last byte, and deletes those in the lobby when the guest leaves", async () => {
	const guest = await Caller.guest(server);
	const { url } = await guest.ok("POST", `${LOBBY}/files?name=a.mp3`, bytes(1_000_000));
	expect((await guest.send("POST", `${LOBBY}/files?name=b.mp3`, "x")).body.error).toBe("quota_exceeded");
	await guest.ok("POST", "/api/auth/leave");
	await expect.poll(() => operator.status(url), { timeout: 20_000 }).toBe(404);
});

it("rejects samples once a guest's storage is full", async () => {
	const guest = await Caller.guest(server);
	for (let n = 0; n < 40; n++) await feed(guest, "hoarder", { text: `x${bytes(30_000)}` });
	await expect
		.poll(() => feed(guest, "hoarder", { text: "more" }), { timeout: 30_000, interval: 500 })
		.toBe("quota_exceeded");
});

it.each([4_000_000, undefined])(
	"lets parallel uploads fill a room but not exceed it (declared length: %s)",
	async (length) => {
		const user = await Caller.user(server);
		const { path: room } = await user.room();
		const uploads = Array.from({ length: 5 }, (_, n) =>
			upload(user, `${room}/files?name=${n}.mp3`, bytes(2_000), length),
		);
		// A client may miss the response if it keeps writing after a rejection.
		for (const each of uploads) each.end(bytes(3_998_000));
		const results = await Promise.all(uploads.map(({ result }) => result.catch(() => "files_full")));
		const accepted = results.filter((result) => result === "ok").length;
		expect(results.filter((result) => result !== "ok")).toEqual(Array(5 - accepted).fill("files_full"));
		expect(accepted).toBeLessThanOrEqual(2);
		const { hash } = await user.ok(
			"POST",
			`${room}/files?name=rest.mp3`,
			bytes(10_000_000 - accepted * 4_000_000),
		);
		expect((await user.send("POST", `${room}/files?name=over.mp3`, "x")).body.error).toBe("files_full");
		await operator.ok("DELETE", `/api/admin/resources/blobs/${hash}`);
		expect(existsSync(path.join(dataDir, "blobs", hash.slice(0, 2), hash))).toBe(false);
		await user.ok("POST", `${room}/files?name=again.mp3`, "x");
	},
);

it("cancels stalled uploads, which count only against their sender", async () => {
	const [slow, other, guest] = [
		await Caller.user(server),
		await Caller.user(server),
		await Caller.guest(server),
	];
	const imports = Array.from(
		{ length: 3 },
		() => upload(slow, "/api/imports?name=a.csv", "time,hr\n", 1_000).result,
	);
	const files = Array.from(
		{ length: 2 },
		() => upload(guest, `${LOBBY}/files?name=a.mp3`, "x", 1_000).result,
	);
	await other.ok("POST", "/api/imports?name=a.csv", "time,hr\n2026-01-01T00:00:00Z,60\n");
	expect((await Promise.all(imports)).sort()).toEqual([
		"too_many_imports",
		"upload_stalled",
		"upload_stalled",
	]);
	expect((await Promise.all(files)).sort()).toEqual(["too_many_uploads", "upload_stalled"]);
	await expect
		.poll(() => ["imports", "blobs/unfinished"].flatMap((name) => readdirSync(path.join(dataDir, name))))
		.toEqual([]);
});

it("rejects an upload that the disk cannot hold before it is sent", async () => {
	const { bavail, bsize } = statfsSync(dataDir);
	const small = await TestServer.launch({ IMPORT_LIMIT_MB: "1048576" });
	try {
		expect(
			await upload(new Caller(small, ""), "/api/imports?name=a.csv", "x", Math.min(bavail * bsize, 1e12))
				.result,
		).toBe("server_full");
	} finally {
		await small.stop();
	}
});

it("exempts an operator from quotas, but rejects new sensors before the heap runs out", async () => {
	let [count, error] = [0, undefined];
	while (error === undefined && count < 3_000) error = await feed(operator, `wide-${count++}`, signals(200));
	expect([error, count > 3]).toEqual(["server_full", true]);
	await operator.feed("wide-0", signals(200));
	await operator.ok("GET", "/api/export?sensors=wide-0");
}, 180_000);
