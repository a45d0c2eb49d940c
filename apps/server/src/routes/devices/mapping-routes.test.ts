import type { MessageMapping, UnrecognisedMessage } from "@sensocto/protocol/schemas";
import { FakeClock } from "@sensocto/testkit";
import Fastify, { type InjectOptions } from "fastify";
import { serializerCompiler, validatorCompiler } from "fastify-type-provider-zod";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";
import type { Identity } from "../../policy/identity.ts";
import { GUEST, user } from "../../policy/testing/fixtures.ts";
import { Mappings } from "../../web/payloads/mappings.ts";
import { UnrecognisedMessages } from "../../web/payloads/unrecognised.ts";
import { mappingRoutes } from "./mapping-routes.ts";

const [ANN, BOB, ADMIN] = [user("ann"), user("bob"), user("root", "admin")];
const FIELDS = { topic: "garden", path: "$.soil", sensor_id: "bed", attribute_id: "soil" };

const database = await startTemporaryDatabase();
const { pool } = database.get();
const clock = new FakeClock();
const mappings = new Mappings(database, clock);
const unrecognised = new UnrecognisedMessages();
const app = Fastify().setValidatorCompiler(validatorCompiler).setSerializerCompiler(serializerCompiler);
let caller: Identity;

beforeAll(async () => {
	// The callers of these tests have names as ids, and no accounts.
	await pool.query(
		"alter table message_mappings drop constraint message_mappings_owner_id_fkey, alter owner_id type text",
	);
	app.addHook("onRequest", async (request) => {
		request.identity = caller;
	});
	// No sensor exists here, so no signal changes its scale.
	const scales = {
		addMapping: async (fields) => ({ mapping: await mappings.add(fields), conversions: [] }),
		removeMapping: ({ id }) => mappings.remove(id).then(() => []),
	};
	await mappingRoutes(app, { clock, mappings, scales, unrecognised });
	await app.ready();
});
beforeEach(async () => {
	for (const { id } of mappings.all()) await mappings.remove(id);
});
afterAll(async () => {
	await app.close();
	await database.stop();
});

async function send(who: Identity, request: InjectOptions) {
	caller = who;
	clock.stepWall(1);
	return (await app.inject(request)).json();
}
const create = (who: Identity, more: object = {}) =>
	send(who, { method: "POST", url: "/api/message-mappings", body: { ...FIELDS, ...more } });
const remove = (who: Identity, id: string) =>
	send(who, { method: "DELETE", url: `/api/message-mappings/${id}` });
const list = async (who: Identity): Promise<MessageMapping[]> =>
	(await send(who, { url: "/api/message-mappings" })).mappings;

describe("message mappings", () => {
	it("apply to one owner's topic, and are listed for that owner, oldest first", async () => {
		await create(ANN, { path: "$['soil'][0]", unit: "%" });
		await create(ANN, { topic: "shed", attribute_id: "Soil moisture", unit: "" });
		await create(ADMIN, { scope: "server" });
		expect(await list(ANN)).toMatchObject([
			{ ...FIELDS, path: "$.soil[0]", unit: "%", scope: "own" },
			{ attribute_id: "Soil moisture", unit: null },
		]);
		expect(await list(ADMIN)).toMatchObject([{ scope: "server" }]);
		expect(await list(BOB)).toEqual([]);
		expect(["ann", null, "bob"].map((owner) => mappings.of(owner, "garden").length)).toEqual([1, 1, 0]);
	});

	it("apply to every topic that their wildcards match, also after a reload", async () => {
		await create(ANN, { topic: "beds/+/raw", sensor_id: "{2}", scale: 0.5, offset: -1 });
		await create(ANN, { topic: "beds/a/raw" });
		await mappings.load();
		expect(
			["beds/a/raw", "beds/b/raw", "beds/b", ""].map((topic) => mappings.of("ann", topic).length),
		).toEqual([2, 1, 0, 0]);
		expect(mappings.of("ann", "beds/b/raw")).toMatchObject([{ scale: 0.5, offset: -1 }]);
		expect(mappings.of("bob", "beds/b/raw")).toEqual([]);
	});

	it.each([
		["forbidden", GUEST, {}],
		["forbidden", ANN, { scope: "server" }],
		["bad_request", ANN, { path: "$..soil" }],
		["bad_request", ANN, { sensor_id: "a\u0007" }],
		["bad_request", ANN, { sensor_id: "{$..node}" }],
		["invalid_attribute_id", ANN, { attribute_id: " " }],
	])("are rejected with %s (case %#)", async (code, who, more) => {
		expect(await create(who, more)).toMatchObject({ code });
		expect(mappings.all()).toEqual([]);
	});

	it("feed each signal of an owner from one field only", async () => {
		await create(ANN);
		expect(await create(ANN, { topic: "shed" })).toMatchObject({ code: "signal_already_mapped" });
		expect(await create(ANN, { sensor_id: "other" })).toHaveProperty("mapping");
		expect(await create(BOB)).toHaveProperty("mapping");
	});

	it("can be deleted by their owner, and do not exist for other users", async () => {
		const { id } = (await create(ANN)).mapping;
		expect(await remove(BOB, id)).toMatchObject({ code: "mapping_not_found" });
		expect(mappings.of("ann", "garden")).toHaveLength(1);
		expect(await remove(ANN, id)).toEqual({ ok: true, conversions: [] });
		expect(mappings.of("ann", "garden")).toEqual([]);
		expect(await remove(ANN, id)).toMatchObject({ code: "mapping_not_found" });
	});

	it("are dropped with their owner's account, and when a reload finds no row", async () => {
		await create(ANN);
		const { id } = (await create(BOB)).mapping;
		mappings.release("ann");
		expect(mappings.all()).toMatchObject([{ id }]);
		await pool.query("delete from message_mappings");
		await mappings.load([id]);
		expect(mappings.all()).toEqual([]);
	});
});

it("unrecognised messages are listed newest first, without the fields that are mapped", async () => {
	const received = [
		["root", "garden", { soil: 1, air: 2 }],
		[null, "binary", undefined],
		["root", "shed", { soil: 1 }],
		["ann", "private", 1],
	] as const;
	for (const [index, [owner, topic, value]] of received.entries())
		unrecognised.add({ owner, topic, at: clock.now() + index, problem: null }, [{ path: undefined, value }]);
	await create(ADMIN);
	await create(ADMIN, { topic: "shed", sensor_id: "shed" });
	const messages: UnrecognisedMessage[] = (await send(ADMIN, { url: "/api/unrecognised-messages" })).messages;
	expect(messages).toMatchObject([
		{ topic: "binary", scope: "server", fields: [] },
		{ topic: "garden", scope: "own", fields: [{ path: "$.air", sample: "2" }] },
	]);
});
