import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type BrowserSession, deviceToken, register } from "../harness/browser-session.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let ann: BrowserSession;
let bob: BrowserSession;
beforeAll(async () => {
	server = await TestServer.launch({ AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" });
	ann = await register(server, "ann@example.org", undefined, "Ann Fisher");
	bob = await register(server, "bob@example.org", undefined, "Bob Baker");
});
afterAll(() => server?.stop());

const search = async (who: BrowserSession, text: string) =>
	(await who.get(`/api/search?q=${encodeURIComponent(text)}`)).body;
/** Waits until a search has the given number of results, and returns them. */
async function found(who: BrowserSession, text: string, count: number) {
	const isThere = async () => (await search(who, text)).results.length === count;
	await waitUntil(isThere, { what: `${count} results for "${text}"` });
	return (await search(who, text)).results;
}

describe("the search", () => {
	it("finds sensors with the URL of their page", async () => {
		await server.request("/api/sensors/barn:1/data?sensor_name=Barn", {
			method: "POST",
			headers: { authorization: `Bearer ${await deviceToken(ann)}` },
			body: JSON.stringify({ temperature: 4 }),
		});
		await ann.send("PATCH", "/api/sensors/barn%3A1", { sensor_name: "Barn" });
		expect(await found(ann, "barn", 1)).toMatchObject([
			{ kind: "sensor", id: "barn:1", title: "Barn", path: "/sensors/barn%3A1" },
		]);
		expect((await search(bob, "barn")).results).toEqual([]);
	});

	it("finds public rooms for everyone, and private rooms for their members", async () => {
		const make = async (name: string, is_public: boolean) =>
			(await ann.post("/api/rooms", { name, is_public })).body.room;
		const open = await make("Harbour choir", true);
		const closed = await make("Harbour council", false);
		expect(await found(ann, "harbour", 2)).toContainEqual(
			expect.objectContaining({ kind: "room", id: closed.id, path: `/rooms/${closed.id}` }),
		);
		expect(await found(bob, "harbour", 1)).toMatchObject([{ id: open.id }]);
		await bob.post("/api/rooms/join", { code: closed.join_code });
		await found(bob, "harbour", 2);
		await ann.send("DELETE", `/api/rooms/${closed.id}`);
		await found(bob, "harbour", 1);
	});

	it("finds users who allow it, with their visible details", async () => {
		expect((await search(bob, "fisher")).results).toEqual([]);
		await ann.send("PATCH", "/api/me", { is_public: true });
		const [person] = await found(bob, "fisher", 1);
		expect(person).toMatchObject({ kind: "person", title: "Ann Fisher", path: `/people/${person.id}` });
		const profile = async () => (await bob.get(`/api${person.path}`)).body.person;
		expect(await profile()).toMatchObject({ name: "Ann Fisher", sensors: [] });
		expect((await profile()).rooms).toMatchObject([{ name: "Harbour choir" }]);
		await ann.send("PATCH", "/api/sensors/barn%3A1", { visibility: "public" });
		expect((await profile()).sensors).toEqual([{ id: "barn:1", name: "Barn" }]);
		await ann.send("PATCH", "/api/me", { is_public: false });
		expect((await bob.get(`/api${person.path}`)).status).toBe(404);
		await found(bob, "fisher", 0);
	});

	it("returns the same results after a restart", async () => {
		await ann.send("PATCH", "/api/me", { is_public: true });
		// Otherwise the latest changes would be delivered again at startup.
		await queryDatabase(server.dataDir, "delete from outbox");
		await server.process.stop(60_000);
		server = await TestServer.launch({
			AUTH_MODE: "required",
			TRUSTED_PROXIES: "127.0.0.1",
			DATA_DIR: server.dataDir,
			PORT: String(server.port),
		});
		for (const [text, kind] of [
			["barn", "sensor"],
			["harbour", "room"],
			["fisher", "person"],
		] as const)
			expect(await found(bob, text, 1)).toMatchObject([{ kind }]);
	});
});
