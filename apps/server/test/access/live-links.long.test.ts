import { LIVE_LINK_TOPIC } from "@sensocto/protocol";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { Caller, DEFAULT_MODE, push } from "../harness/access-fixture.ts";
import { WITHIN } from "../harness/access-model/world.ts";
import { ClusterRig, LACKS_NATS } from "../harness/cluster-rig.ts";
import { Remote } from "../harness/control-clients.ts";
import { columnsWith } from "../harness/find-marker.ts";
import { createLink, LinkHolder } from "../harness/link-holder.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let ann: Caller;

beforeAll(async () => {
	server = await TestServer.launch(DEFAULT_MODE);
	ann = await Caller.user(server);
});
afterAll(() => server?.stop());

const lane = (sensor_id: string, more = {}) => ({ sensor_id, attribute_id: "level", ...more });
const put = (id: string, level: unknown, agoMs = 0, by = ann) =>
	by.feed(id, { time: Date.now() - agoMs, level });
const poll = <Value>(read: () => Value) => expect.poll(read, WITHIN);

async function visit(key: string, at = server): Promise<LinkHolder> {
	const holder = await LinkHolder.open(at, key);
	onTestFinished(() => void holder.close());
	return holder;
}

it("streams the window of the lanes, and nothing else of their sensor", async () => {
	await put("soil", 918_273, 601_000);
	await put("soil", 402, 60_000);
	await ann.feed("soil", { time: Date.now(), level: 417, nightwatch: 564_738 });
	const { key, link, viewPath } = await createLink(ann, {
		lanes: [lane("soil", { title: "Bed", show: "value" })],
	});
	expect(Date.parse(link.expires_at) - Date.parse(link.created_at)).toBe(7 * 86_400_000);
	const holder = await visit(key);
	await poll(() => holder.values()).toEqual([402, 417]);
	await put("soil", 736_451, -3_600_000);
	await ann.feed("soil", { nightwatch: 564_739 });
	await poll(async () => (await ann.ok("GET", `${viewPath}/links`)).links[0].last_opened_at).not.toBeNull();
	expect(holder.text).not.toMatch(new RegExp(`918273|736451|56473|nightwatch|soil|${ann.id}`));
	expect(await push(holder.socket, LIVE_LINK_TOPIC, "subscribe", {})).toHaveProperty("error");
	expect(await columnsWith((text) => queryDatabase(server.dataDir, text), new RegExp(key))).toEqual([]);
});

it("gives only the newest value of an empty rolling window, and none of an empty fixed range", async () => {
	await put("shed", 11, 7_200_000);
	await put("shed", 12, 3_600_000);
	const rolling = await visit((await createLink(ann, { lanes: [lane("shed")] })).key);
	const empty = await visit((await createLink(ann, { at: Date.now() - 60_000, lanes: [lane("shed")] })).key);
	const past = await visit(
		(await createLink(ann, { at: Date.now() - 7_000_000, lanes: [lane("shed")] })).key,
	);
	await poll(() => [rolling, empty, past].map((each) => each.values())).toEqual([[12], [], [11]]);
	await put("shed", 13);
	await poll(() => rolling.values()).toEqual([12, 13]);
	expect([empty.values(), past.values()]).toEqual([[], [11]]);
});

it("keeps an extreme just before the window out of its decimated points", async () => {
	const at = Date.now() - 10_000;
	const rows = Array.from(
		{ length: 4_000 },
		(_, k) => `${at - 100 * (3_999 - k)},${k === 998 ? 987_654 : k % 7}`,
	);
	await ann.feed("dense", `time,level\n${rows.join("\n")}`);
	const holder = await visit((await createLink(ann, { at, window_ms: 300_000, lanes: [lane("dense")] })).key);
	await poll(() => holder.values()?.at(-1)).toBe(3_999 % 7);
	expect(holder.events("track")[0].summary.decimated).toBe(true);
	expect(holder.text).not.toContain("987654");
});

it("gives the results of a filter and a formula live, without a name or value of an input", async () => {
	await ann.feed("vault", { secretlevel: 700_001 });
	const input = { sensor_id: "vault", attribute_id: "secretlevel" };
	const body = { name: "Rest", expression: "x - 700000", inputs: { x: input } };
	const { formula } = await ann.ok("POST", "/api/formulas", body);
	const lanes = [
		{ sensor_id: formula.sensor_id, attribute_id: "value" },
		{ ...input, filter: "highest(x, 2s) - 699990", title: "Peak" },
	];
	const { key, link, path } = await createLink(ann, { lanes });
	expect(link.lanes[1]).toMatchObject({
		computed: true,
		look_back_ms: expect.toSatisfy((ms) => ms >= 2_000),
	});
	const holder = await visit(key);
	await poll(() => [0, 1].map((track) => holder.values(track)?.at(-1))).toEqual([1, 11]);
	await ann.feed("vault", { secretlevel: 700_005 });
	await poll(() => [0, 1].map((track) => holder.values(track)?.at(-1))).toEqual([5, 15]);
	expect(holder.events("samples")).not.toEqual([]);

	await ann.ok("PATCH", `/api/formulas/${formula.id}`, { expression: "x" });
	await poll(() => holder.view.suspended).toBe(1);
	expect(holder.text).not.toMatch(/vault|secretlevel|[^\d.]70000\d\b|699990/);
	await ann.ok("POST", `${path}/resume`);
	await poll(() => holder.values(0)?.at(-1)).toBe(700_005);
});

it("omits the hidden components of a vector", async () => {
	await ann.feed("wrist", { accelerometer: { x: 1, y: 765_432, z: 3 } });
	const lanes = [{ sensor_id: "wrist", attribute_id: "accelerometer", hidden: [1] }];
	const holder = await visit((await createLink(ann, { lanes })).key);
	await poll(() => holder.values()).toEqual([1, null, 3]);
	await ann.feed("wrist", { accelerometer: { x: 4, y: 765_433, z: 6 } });
	await poll(() => holder.values()).toEqual([1, null, 3, 4, null, 6]);
});

it("describes each lane so that the page can draw what its owner sees", async () => {
	const rows = Array.from({ length: 3_000 }, (_, k) => `${Date.now() - 100 * (3_000 - k)},${k % 7},${k % 5}`);
	await ann.feed("plant", `time,a,b\n${rows.join("\n")}`);
	const heat = { value: 20, unit: "°C" };
	await ann.feed("plant", { heat, fan: true, bell: true, accelerometer: { x: 1, y: 2, z: 3 } });
	const of = (attribute_id: string, more = {}) => lane("plant", { attribute_id, ...more });
	await new Remote(ann, "plant", "fan").set({ kind: "switch" });
	await new Remote(ann, "plant", "bell").set({ kind: "button" });
	const lanes = [
		of("a", { show: "xy", overlays: [of("b")] }),
		...["fan", "bell"].map((id) => of(id)),
		...["mean(x, 1s)", "x - 5"].map((filter) => of("heat", { filter })),
		of("accelerometer", { filter: "abs(x)" }),
	];
	const holder = await visit((await createLink(ann, { lanes })).key);
	await poll(() => holder.values(1)?.length).toBe(3_000);
	expect(holder.view.lanes.slice(1, 3).map(({ show }) => show)).toEqual(["value", "events"]);
	const described = holder.view.sensors[0].attributes.slice(2);
	expect(described.map(({ control, fixed_unit }) => control?.kind ?? fixed_unit)).toEqual([
		...[undefined, "button"],
		...[undefined, true, undefined],
	]);
});

it.each([
	["pause", "POST", "/pause", undefined],
	["private", "PATCH", "", { visibility: "private" }],
])(
	"never shows the time of a later stop (%s), also not through a window",
	async (id, method, suffix, body) => {
		await put(id, 1);
		const lanes = [lane(id), lane(id, { filter: "highest(x, 4s)" })];
		const { key, path } = await createLink(ann, { lanes });
		const holder = await visit(key);
		await poll(() => holder.values()).toEqual([1]);
		await ann.ok(method, `/api/sensors/${id}${suffix}`, body);
		await put(id, 864_213);
		await poll(() => holder.view).toMatchObject({ lanes: [], sensors: [], suspended: 2 });

		// A link that is created during the stop needs no other sharing.
		const later = await visit((await createLink(ann, { lanes })).key);
		await poll(() => later.values()).toEqual([1, 864_213]);
		expect(holder.view.suspended).toBe(2);

		if (id === "pause") await ann.ok("POST", `${path}/resume`);
		else await ann.ok("PATCH", `/api/sensors/${id}`, { visibility: "room" });
		await poll(() => holder.values(1)).toBeDefined();
		await put(id, 2);
		await poll(() => [holder.values(0), holder.values(1)?.at(-1)]).toEqual([[1, 2], 2]);
		expect(holder.text).not.toContain("864213");
	},
);

it("shows only the creator's own sensors, for as long as they own them", async () => {
	const ben = await Caller.user(server, "Ben");
	await put("lent", 555_111, 0, ben);
	await ben.ok("PATCH", "/api/sensors/lent", { visibility: "public" });
	const lent = (await ben.ok("GET", "/api/sensors/lent")).sensor.sensor_id;
	await put("given", 1);
	const { key, link, path, viewPath } = await createLink(ann, { lanes: [lane(lent), lane("given")] });
	expect(link.lanes.map(({ state }) => state)).toEqual(["left_out", "shown"]);
	const { view } = await ann.ok("POST", "/api/views", {
		name: "Lent",
		window_ms: 60_000,
		lanes: [lane(lent)],
	});
	expect((await ann.send("POST", `/api/views/${view.id}/links`, {})).status).toBe(422);
	for (const [method, url] of [
		["GET", `${viewPath}/links`],
		["POST", `${viewPath}/links`],
		["DELETE", path],
	])
		expect((await ben.send(method, url)).status).toBe(404);
	const holder = await visit(key);
	await poll(() => holder.values()).toEqual([1]);

	const given = link.lanes[1].signals[0].sensor_id;
	await ann.ok("PUT", `/api/sensors/${given}/offer`, { email: ben.email });
	await ben.ok("POST", `/api/me/offers/${given}`, { take: true });
	await put(given, 555_222, 0, ben);
	await poll(() => holder.view).toMatchObject({ lanes: [], suspended: 0 });
	expect(holder.text).not.toMatch(/555111|555222/);
});

it("asks before an edit shows more, and follows one that shows less", async () => {
	await ann.feed("pond", { level: 1, depth: 2 });
	const { key, view, viewPath } = await createLink(ann, { lanes: [lane("pond")] });
	const holder = await visit(key);
	const depth = { sensor_id: "pond", attribute_id: "depth" };
	for (const change of [{ lanes: [depth] }, { window_ms: 600_001 }, { at: Date.now() }])
		expect((await ann.send("PUT", viewPath, { ...view, ...change })).body.error).toBe("link_shows_more");
	await ann.ok("PUT", viewPath, { ...view, window_ms: 60_000 });
	await poll(() => holder.view.window_ms).toBe(60_000);
	await put("well", 3);
	await ann.ok("PUT", `${viewPath}?show_more=true`, { ...view, lanes: [depth, lane("well")] });
	await poll(() => [holder.values(0), holder.values(1)]).toEqual([[2], [3]]);
});

it("lets the local user link a sensor without an owner, and lets other sites frame only the link's page", async () => {
	const local = await Caller.local(server);
	await put("bench", 7, 0, local);
	const { key } = await createLink(local, { lanes: [lane("bench")] }, { expires_in_s: null });
	const holder = await visit(key);
	await poll(() => holder.values()).toEqual([7]);
	expect((await local.ok("GET", "/api/live-links")).links).toMatchObject([{ expires_at: null }]);
	const framing = async (path: string) => {
		const { headers } = await fetch(server.url + path);
		return [headers.get("x-frame-options"), /frame-ancestors/.test(headers.get("content-security-policy")!)];
	};
	for (const path of ["/", "/live/", "/live/x", "/views"])
		expect(await framing(path)).toEqual(["SAMEORIGIN", true]);
	expect(await framing("/live")).toEqual([null, false]);
});

describe.skipIf(LACKS_NATS)("on another node", () => {
	it("streams, and closes after each way in which a link ends", async () => {
		const rig = await ClusterRig.create(2, DEFAULT_MODE);
		onTestFinished(() => rig.dispose());
		const [here, there] = rig.servers as [TestServer, TestServer];
		const [owner, operator] = [await Caller.user(here), await Caller.operator(here)];
		await put("tank", 0, 0, owner);
		type Link = Awaited<ReturnType<typeof createLink>>;
		const endings: ((link: Link) => Promise<unknown>)[] = [
			({ path }) => owner.ok("DELETE", path),
			({ viewPath }) => owner.ok("DELETE", viewPath),
			({ link }) => rig.query("update view_links set expires_at = now() where id = $1", [link.id]),
			() => operator.ok("PATCH", `/api/admin/resources/users/${owner.id}`, { banned: true }),
		];
		for (const [index, end] of endings.entries()) {
			const link = await createLink(owner, { lanes: [lane("tank")] });
			const holder = await visit(link.key, there);
			await poll(() => holder.values()?.at(-1)).toBe(index);
			await put("tank", index + 1, 0, owner);
			await poll(() => holder.values()?.at(-1)).toBe(index + 1);
			await end(link);
			await poll(() => holder.isExpelled).toBe(true);
			expect((await visit(link.key, there)).reply.error).toMatchObject({ reason: "invalid_live_link" });
		}
	});
});
