import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { loadAutomerge } from "@sensocto/room-doc";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { BrowserSession, register } from "../harness/browser-session.ts";
import { columnsWith } from "../harness/find-marker.ts";
import { openDocument } from "../harness/open-document.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { enableTotp } from "../harness/totp-code.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const WITHIN = { timeout: 90_000, interval: 250 };
const TIMEOUT_MS = 400_000;

const folder = temporaryDirectory();
const callers: Caller[] = [];
let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
});
afterAll(async () => {
	await server?.stop();
	rmSync(folder, { recursive: true });
});

/** Makes a caller follow the restarts of the server. */
function tracked(caller: Caller): Caller {
	callers.push(caller);
	return caller;
}
const user = async (name: string) => tracked(await Caller.user(server, name));
const guest = async (name: string) => tracked(await Caller.guest(server, name));

async function backUp(name: string): Promise<void> {
	expect(await server.cli("backup", path.join(folder, name))).toContain("Backed up");
}

async function restore(name: string, ...options: string[]): Promise<string> {
	await server.process.stop(60_000);
	const output = await server.cli("restore", path.join(folder, name), "--replace", ...options);
	expect(output).toContain("Restored");
	server = await TestServer.launch({ ...AUTH_REQUIRED, DATA_DIR: server.dataDir });
	for (const caller of callers) caller.server = server;
	return output;
}

const historyOf = (id: string, attribute = "heartrate") =>
	`/api/sensors/${id}/attributes/${attribute}/history`;

it(
	"applies later withdrawals, erasures and revocations again, unless the restore is exact",
	async () => {
		const [host, ann, removed, erased] = [
			await user("Hal"),
			await user("Ann"),
			await user("Rex"),
			await user("Zqzq"),
		];
		const [forgotten, removedGuest] = [await guest("Zqzq guest"), await guest("Gil")];
		const [banned, signedOut] = [await user("Bad"), await user("Sol")];
		const operator = tracked(await Caller.operator(server));
		const room = await host.room(ann, removed, erased, forgotten, removedGuest);
		const [closed, inherited] = [await host.room(ann), await erased.room(ann)];
		await erased.ok("PUT", `${inherited.path}/members/${ann.id}`, { role: "admin" });
		const share = async (owner: Caller, id: string): Promise<void> => {
			await owner.feed(id, { heartrate: 70, temp: 36 });
			await owner.ok("POST", `${room.path}/sensors/${id}`, { history: "all" });
			expect((await host.ok("GET", historyOf(id))).samples).toBe(1);
		};
		for (const id of ["kept", "withdrawn", "paused", "private", "deleted", "cut", "undeleted"])
			await share(ann, id);
		await share(erased, "zqzq-belt");
		await share(forgotten, "zqzq-ring");
		await erased.feed("gift");
		const note = async (author: Caller, text: string, audience = "room"): Promise<string> =>
			(await author.ok("POST", `${room.path}/annotations`, { at: 1, audience, data: { text } })).annotation
				.id;
		const notes = [await note(ann, "regretted"), await note(ann, "regretted", "hosts")];
		await note(ann, "lasting");
		await note(erased, "zqzq");
		const token = await ann.ok("POST", "/api/me/tokens", { name: "Lab" });
		const device = tracked(new Caller(server, token.token));
		await backUp("first");

		await ann.ok("DELETE", `/api/sensors/withdrawn/rooms/${room.id}`);
		await ann.ok("POST", "/api/sensors/paused/pause");
		await ann.ok("PATCH", "/api/sensors/private", { visibility: "private" });
		for (const id of ["deleted", "undeleted"]) await ann.ok("DELETE", `/api/sensors/${id}`);
		await ann.ok("POST", "/api/sensors/undeleted/restore");
		await ann.ok("DELETE", "/api/sensors/cut/samples?attribute=heartrate");
		for (const id of notes) await ann.ok("DELETE", `${room.path}/annotations/${id}`);
		await ann.ok("DELETE", `/api/me/tokens/${token.id}`);
		await erased.ok("PUT", "/api/sensors/gift/offer", { email: ann.email });
		await ann.ok("POST", "/api/me/offers/gift", { take: true });
		await erased.ok("DELETE", "/api/me");
		await forgotten.ok("POST", "/api/me/forget");
		await signedOut.ok("POST", "/api/auth/leave");
		await operator.ok("PATCH", `/api/admin/resources/users/${banned.id}`, { banned: true });
		for (const { id } of [removed, removedGuest]) await host.ok("DELETE", `${room.path}/members/${id}`);
		await host.ok("DELETE", closed.path);

		async function expectRepeated(): Promise<void> {
			for (const each of [erased, forgotten, signedOut, banned, device])
				expect(await each.status("/api/me")).toBe(401);
			for (const each of [removed, removedGuest]) {
				expect(await each.status(room.path)).toBe(404);
				expect((await each.send("POST", "/api/rooms/join", { code: room.code })).status).toBeGreaterThan(400);
			}
			expect(await ann.status(closed.path)).toBe(404);
			expect((await ann.ok("GET", inherited.path)).room.my_role).toBe("owner");
			for (const id of ["kept", "paused", "undeleted"])
				expect((await host.ok("GET", historyOf(id))).samples, id).toBe(1);
			for (const id of ["withdrawn", "private", "zqzq-belt", "zqzq-ring"])
				expect(await host.status(historyOf(id)), id).toBe(404);
			await ann.feed("paused", { heartrate: 80 });
			expect((await host.ok("GET", historyOf("paused"))).v).toEqual([70]);
			for (const id of ["withdrawn", "private", "gift"])
				expect((await ann.ok("GET", historyOf(id))).samples, id).toBe(1);
			for (const id of ["deleted", "cut"])
				expect((await ann.send("GET", historyOf(id))).body.v ?? [], id).toEqual([]);
			await expect.poll(() => ann.status("/api/sensors/deleted"), WITHIN).toBe(404);
			expect((await ann.ok("GET", historyOf("cut", "temp"))).v).toEqual([36]);
			// A change opens the room's document, which still has the deleted annotation.
			await note(ann, "new");
			const texts = async () =>
				(await host.ok("GET", `${room.path}/annotations`)).annotations
					.map(({ data }: { data: { text: string } }) => data.text)
					.sort();
			await expect.poll(texts, WITHIN).toEqual(["lasting", "new"]);
			const query = (text: string) => queryDatabase(server.dataDir, text);
			await expect.poll(() => columnsWith(query, /Zqzq/), WITHIN).toEqual([]);
		}
		const output = await restore("first");
		expect([output.includes("were applied again"), output.includes("are undone")]).toEqual([true, false]);
		await expectRepeated();
		await restore("first");
		await expectRepeated();

		expect(await restore("first", "--exact")).toContain("are undone");
		expect(await erased.status("/api/me")).toBe(200);
		expect((await host.ok("GET", historyOf("deleted"))).samples).toBe(1);
	},
	TIMEOUT_MS,
);

it(
	"deletes nothing from a backup that is newer than the database",
	async () => {
		await backUp("older");
		const newcomer = await user("New");
		const room = await newcomer.room();
		await newcomer.feed("new");
		await newcomer.ok("POST", `${room.path}/sensors/new`);
		expect((await newcomer.ok("GET", historyOf("new"))).samples).toBe(1);
		await backUp("newer");
		await newcomer.ok("PATCH", room.path, { waiting_room: true });
		await newcomer.ok("PATCH", "/api/sensors/new", { visibility: "private" });

		await restore("older");
		await restore("newer");
		expect(await newcomer.status(room.path)).toBe(200);
		expect((await newcomer.ok("GET", historyOf("new"))).samples).toBe(1);
	},
	TIMEOUT_MS,
);

it(
	"keeps the later state of second factors and their recovery codes",
	async () => {
		const password = "correct horse";
		const emailOf = (name: string): string => `${name}@example.org`;
		const account = (name: string) => register(server, emailOf(name), password);
		const codesOf = async (browser: BrowserSession) => (await enableTotp(browser, password)).backupCodes;
		async function signIn(name: string, code?: string): Promise<number> {
			const browser = new BrowserSession(server);
			await browser.post("/api/auth/sign-in/email", { email: emailOf(name), password });
			if (code !== undefined) await browser.post("/api/auth/two-factor/verify-backup-code", { code });
			return (await browser.get("/api/me")).status;
		}
		const [added, removed, replaced] = [
			await account("added"),
			await account("removed"),
			await account("replaced"),
		];
		await codesOf(removed);
		const [stolen] = await codesOf(replaced);
		const [spent, unspent] = await codesOf(await account("spent"));
		await backUp("factors");

		const [first] = await codesOf(added);
		for (const browser of [removed, replaced])
			await browser.post("/api/auth/two-factor/disable", { password });
		const [renewed] = await codesOf(replaced);
		expect(await signIn("spent", spent)).toBe(200);
		await codesOf(await account("newer"));
		await restore("factors");

		expect([await signIn("added"), await signIn("added", first)]).toEqual([401, 200]);
		expect(await signIn("removed")).toBe(200);
		expect([await signIn("replaced", stolen), await signIn("replaced", renewed)]).toEqual([401, 200]);
		expect([await signIn("spent", spent), await signIn("spent", unspent)]).toEqual([401, 200]);
	},
	TIMEOUT_MS,
);

it(
	"deletes the room files that were deleted later, with their playlist items",
	async () => {
		await loadAutomerge();
		const host = await user("Fay");
		const room = await host.room();
		const { doc } = await openDocument(host, room.id);
		const upload = async (id: string): Promise<{ hash: string; url: string }> => {
			const file = await host.ok("POST", `${room.path}/files?name=${id}.mp3`, `the sound of ${id}`);
			doc.putItem("media", {
				id,
				kind: "audio",
				source: file.url,
				title: id,
				duration_ms: null,
				start_ms: 0,
			});
			return file;
		};
		const [kept, deleted] = [await upload("kept"), await upload("deleted")];
		const listed = () =>
			queryDatabase(server.dataDir, `select id from playlist_items where room_id = '${room.id}'`);
		await expect.poll(listed, WITHIN).toHaveLength(2);
		await backUp("files");
		doc.removeItem("media", "deleted");
		await expect.poll(() => host.status(deleted.url), WITHIN).toBe(404);

		// The second restore replaces a database that knows the deletion only from the first.
		for (let round = 0; round < 2; round++) {
			await restore("files");
			const isOnDisk = ({ hash }: { hash: string }): boolean =>
				existsSync(path.join(server.dataDir, "blobs", hash.slice(0, 2), hash));
			await expect.poll(() => [kept, deleted].map(isOnDisk), WITHIN).toEqual([true, false]);
			expect([await host.status(kept.url), await host.status(deleted.url)]).toEqual([200, 404]);
			await expect.poll(listed, WITHIN).toEqual([{ id: "kept" }]);
		}
	},
	TIMEOUT_MS,
);

it(
	"deletes the same samples again, although their times were shifted before or after the deletion",
	async () => {
		const owner = await user("Sid");
		const start = Math.floor(Date.now() / HOUR_MS - 24) * HOUR_MS;
		const at = (minute: number): number => start + minute * MINUTE_MS;
		const samples = (id: string): string => `/api/sensors/${id}/samples`;
		const shift = async (id: string, from: number, to: number, by: number): Promise<object> =>
			(await owner.ok("POST", `${samples(id)}/shift`, { from: at(from), to: at(to), by_ms: by * MINUTE_MS }))
				.undo;
		const undo = (id: string, body: object) => owner.ok("POST", `${samples(id)}/shift`, body);
		const remove = (id: string, from: number, to: number) =>
			owner.ok("DELETE", `${samples(id)}?from=${at(from)}&to=${at(to)}`);
		// Each sample's value is its original minute.
		const expected = {
			twice: [0, 1, 4, 5],
			across: [0, 1, 4, 5],
			vacated: [0, 1, 2, 3, 4, 5],
			"undone-after": [1, 2, 3, 4, 5],
			"undone-before": [0, 1, 2, 3, 4],
			earlier: [0, 2, 3, 4, 5],
		};
		const ids = Object.keys(expected);
		for (const id of ids)
			await owner.feed(
				id,
				[0, 1, 2, 3, 4, 5].map((level) => ({ timestamp: at(level), level })),
			);
		const valuesOf = async (id: string): Promise<number[]> =>
			(await owner.ok("GET", `${historyOf(id, "level")}?from=${at(-200)}&to=${at(200)}`)).v.toSorted();
		const values = async () =>
			Object.fromEntries(await Promise.all(ids.map(async (id) => [id, await valuesOf(id)])));
		const backedUp = await shift("undone-before", 0, 5, 2);
		await shift("earlier", 0, 5, 2);
		await backUp("shifts");

		await shift("twice", 0, 5, 2);
		await shift("twice", 2, 7, 60);
		await remove("twice", 64, 65);
		await shift("across", 0, 2, 60);
		await shift("across", 4, 5, 120);
		await shift("across", 60, 61, -100);
		await remove("across", 3, 62);
		await shift("vacated", 0, 5, 60);
		await remove("vacated", 0, 5);
		const later = await shift("undone-after", 0, 5, 2);
		await remove("undone-after", 2, 2);
		await undo("undone-after", later);
		await undo("undone-before", backedUp);
		await remove("undone-before", 5, 5);
		await remove("earlier", 3, 3);
		expect(await values()).toEqual(expected);

		for (let round = 0; round < 2; round++) {
			await restore("shifts");
			expect(await values()).toEqual(expected);
		}
	},
	TIMEOUT_MS,
);

it(
	"shares the same samples as before, although their times were shifted after the backup",
	async () => {
		const [host, owner] = [await user("Hugo"), await user("Mo")];
		const room = await host.room(owner);
		await owner.feed("moved", { heartrate: 61 });
		await owner.ok("POST", `${room.path}/sensors/moved`);
		await owner.feed("moved", { heartrate: 62 });
		const shared = async () => (await host.ok("GET", historyOf("moved"))).v;
		const times = async (): Promise<number[]> => {
			const { dt, t0 } = await owner.ok("GET", historyOf("moved"));
			return dt.map((ms: number) => t0 + ms);
		};
		const [hidden, visible] = await times();
		await backUp("grants");
		const shift = { from: hidden, to: visible, by_ms: hidden - visible };
		await owner.ok("POST", "/api/sensors/moved/samples/shift", shift);
		expect(await shared()).toEqual([62]);

		for (let round = 0; round < 2; round++) {
			await restore("grants");
			expect(await times()).toEqual([hidden, visible]);
			expect(await shared()).toEqual([62]);
		}
	},
	TIMEOUT_MS,
);

it(
	"does not let a sign-in link a provider that was unlinked after the backup",
	async () => {
		const { id } = await user("Uli");
		const query = (text: string) => queryDatabase(server.dataDir, text);
		await query(
			`insert into accounts (id, user_id, provider_id, account_id) values (gen_random_uuid(), '${id}', 'google', 'uli')`,
		);
		await backUp("links");
		await query("delete from accounts where account_id = 'uli'");
		await restore("links");
		expect(await query("select id from users where has_unlinked_provider")).toEqual([{ id }]);
	},
	TIMEOUT_MS,
);
