import { SensoctoSocket } from "@sensocto/client";
import type { SensorSummary } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type BrowserSession, deviceToken, mailedLink, register } from "../harness/browser-session.ts";
import { Observer } from "../harness/observer.ts";
import { TestServer } from "../launch-server.ts";

const SETTINGS = { AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" };

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch(SETTINGS);
});
afterAll(() => server?.stop());

const send = (sensor: string, token: string, value: number) =>
	server.request(`/api/sensors/${sensor}/data`, {
		method: "POST",
		headers: { authorization: `Bearer ${token}` },
		body: JSON.stringify({ heartrate: value }),
	});

const listed = async (browser: BrowserSession): Promise<string[]> =>
	(await browser.get("/api/sensors")).body.sensors.map(({ sensor_id }: { sensor_id: string }) => sensor_id);

const history = (browser: BrowserSession, sensor: string) =>
	browser.get(`/api/sensors/${sensor}/attributes/heartrate/history`);

describe("a user's sensor", () => {
	it("belongs to the user from its first sample, and is hidden from others on every interface, also after a restart", async () => {
		const [ann, bob] = [await register(server, "ann@example.org"), await register(server, "bob@example.org")];
		const [annsToken, bobsToken] = [await deviceToken(ann), await deviceToken(bob)];
		expect((await send("belt", annsToken, 61)).status).toBe(200);
		expect([await listed(ann), await listed(bob)]).toEqual([["belt"], []]);
		const unknown = await bob.get("/api/sensors/nowhere");
		for (const path of ["", "/attributes/heartrate/history"]) {
			const hidden = await bob.get(`/api/sensors/belt${path}`);
			expect([hidden.status, JSON.stringify(hidden.body).replaceAll("belt", "nowhere")]).toEqual([
				unknown.status,
				JSON.stringify(unknown.body),
			]);
		}

		const watch = (token: string) => Observer.open(server.url, `view-${token}`, ["belt"], 60_000, { token });
		const [anns, bobs] = [await watch(annsToken), await watch(bobsToken)];
		await send("belt", annsToken, 62);
		await anns.until("belt", "heartrate", 2);
		expect(bobs.attributes("belt")).toEqual([]);
		await Promise.all([anns.close(), bobs.close()]);

		await server.process.stop(60_000);
		server = await TestServer.launch({ ...SETTINGS, DATA_DIR: server.dataDir, PORT: String(server.port) });
		expect([await listed(ann), await listed(bob)]).toEqual([["belt"], []]);
		expect((await history(ann, "belt")).body.samples).toBe(2);
		expect((await history(bob, "belt")).status).toBe(404);
	});

	it("can have the same id as another user's sensor without either user noticing", async () => {
		const [fay, gus] = [await register(server, "fay@example.org"), await register(server, "gus@example.org")];
		const [faysToken, gussToken] = [await deviceToken(fay), await deviceToken(gus)];
		const answers = [await send("phone", faysToken, 61), await send("phone", gussToken, 81)];
		expect(answers.map(({ status }) => status)).toEqual([200, 200]);
		const shout = async (token: string) => {
			const socket = new SensoctoSocket(server.url, { params: { token } });
			socket.connect();
			const shouts: unknown[] = [];
			const channel = socket.channel("sensor:phone", { sensor_id: "phone", bearer_token: token });
			channel.on("shout", (payload) => shouts.push(payload));
			await channel.join();
			return { channel, shouts, socket };
		};
		const [fays, guss] = [await shout(faysToken), await shout(gussToken)];
		fays.channel.push("shout", { from: "fay" }).catch(() => {}); // It has no reply.
		await waitUntil(() => fays.shouts.length > 0, { what: "her own call" });
		await guss.channel.push("ping", {});
		expect([fays.shouts, guss.shouts]).toEqual([[{ from: "fay" }], []]);
		await Promise.all([fays.socket.close(), guss.socket.close()]);

		for (const [browser, value] of [
			[fay, 61],
			[gus, 81],
		] as const) {
			const { sensors } = (await browser.get("/api/sensors")).body;
			expect(sensors.map(({ sensor_name }: { sensor_name: string }) => sensor_name)).toEqual(["phone"]);
			expect((await history(browser, "phone")).body.v).toEqual([value]);
			const { id } = (await browser.post("/api/rooms", { name: "Evening" })).body.room;
			const inRoom = async () =>
				(await browser.get(`/api/rooms/${id}`)).body.room.sensors.map(
					(sensor: SensorSummary) => sensor.sensor_id,
				);
			expect((await browser.post(`/api/rooms/${id}/sensors/phone`)).status).toBe(200);
			expect(await inRoom()).toEqual([sensors[0].sensor_id]);
			expect((await browser.send("DELETE", `/api/rooms/${id}/sensors/phone`)).status).toBe(200);
			expect(await inRoom()).toEqual([]);
		}
	});

	it("is replayed live only for users who can see it, until it is removed", async () => {
		const person = (name: string) => register(server, `${name}@example.org`, undefined, name);
		const [ida, jan] = [await person("ida"), await person("jan")];
		const file = "timestamp,heartrate [bpm]\n1714557600000,61\n1714557601000,62\n";
		const imported = await fetch(`${server.url}/api/imports?wait=60&name=Night.csv&sensor=night`, {
			method: "POST",
			headers: { authorization: `Bearer ${await deviceToken(ida)}` },
			body: file,
		});
		expect(await imported.json()).toMatchObject({ import: { state: "done" } });
		expect((await jan.post("/api/replays", { sensors: ["night"] })).status).toBe(404);
		const { replay } = (await ida.post("/api/replays", { sensors: ["night"], loop: true })).body;
		const [{ sensor_id: live }] = replay.sensors;
		await waitUntil(async () => (await history(ida, live)).body.samples > 0, { what: "live samples" });
		expect((await ida.get(`/api/sensors/${live}`)).body.sensor).toMatchObject({
			sensor_name: "night (replay)",
			provenance: "replayed",
			status: "online",
		});
		expect([await listed(jan), (await jan.get("/api/replays")).body.replays]).toEqual([[], []]);
		await ida.send("PATCH", "/api/sensors/night", { visibility: "public" });
		expect((await listed(jan)).sort()).toEqual(["night", live]);
		expect((await jan.get("/api/replays")).body.replays).toMatchObject([
			{ id: replay.id, may_change: false },
		]);
		expect((await jan.send("DELETE", `/api/replays/${replay.id}`)).status).toBe(403);
		await ida.send("PATCH", "/api/sensors/night", { visibility: "private" });
		expect(await listed(jan)).toEqual([]);

		expect((await ida.send("DELETE", "/api/sensors/night")).status).toBe(200);
		await waitUntil(async () => (await listed(ida)).length === 0, { what: "the end of the replay" });
	});

	it("is transferred when the recipient accepts, and is deleted with that account", async () => {
		const person = (name: string) => register(server, `${name}@example.org`, undefined, name);
		const [cleo, dan, eve] = [await person("cleo"), await person("dan"), await person("eve")];
		const cleosToken = await deviceToken(cleo);
		await send("ring", cleosToken, 61);
		expect((await dan.send("PUT", "/api/sensors/ring/offer", { email: "dan@example.org" })).status).toBe(404);
		const offer = await cleo.send("PUT", "/api/sensors/ring/offer", { email: "Dan@Example.org" });
		expect(offer.status).toBe(200);
		expect(await mailedLink(server, "Dan@Example.org")).toBe("/settings");
		expect(await listed(dan)).toEqual([]);
		expect((await dan.get("/api/me/offers")).body.offers).toEqual([
			{ sensor_id: "ring", sensor_name: "ring", from: "cleo", expires_at: offer.body.offer.expires_at },
		]);
		expect((await eve.get("/api/me/offers")).body.offers).toEqual([]);
		expect((await eve.post("/api/me/offers/ring", { take: true })).status).toBe(404);
		const socket = new SensoctoSocket(server.url, { params: { token: cleosToken } });
		socket.connect();
		const channel = socket.channel("sensor:ring", { sensor_id: "ring" });
		await channel.join();
		expect((await dan.post("/api/me/offers/ring", { take: true })).status).toBe(200);
		await waitUntil(() => channel.state !== "joined", { what: "the end of the former owner's channel" });
		await socket.close();
		expect([await listed(cleo), await listed(dan)]).toEqual([[], ["ring"]]);
		expect((await dan.post("/api/me/offers/ring", { take: true })).status).toBe(404);

		expect((await dan.send("PUT", "/api/me/favorites/ring")).status).toBe(200);
		expect((await eve.send("PUT", "/api/me/favorites/ring")).status).toBe(404);
		expect((await dan.get("/api/me/favorites")).body.favorites).toEqual(["ring"]);
		await dan.send("PATCH", "/api/sensors/ring", { visibility: "public" });
		expect((await eve.get("/api/sensors/ring/access")).body.owner).toBe("somebody");
		const dansToken = await deviceToken(dan);
		expect((await send("ring", dansToken, 62)).status).toBe(200);
		expect((await dan.send("DELETE", "/api/me")).status).toBe(200);
		expect((await send("ring", dansToken, 63)).status).toBe(401);
		expect((await eve.get("/api/sensors/ring/access")).status).toBe(404);
	});

	it("does not reveal which ids are in use if ids are secret", async () => {
		const [hal, ivy] = [await register(server, "hal@example.org"), await register(server, "ivy@example.org")];
		const [halsToken, ivysToken] = [await deviceToken(hal), await deviceToken(ivy)];
		await send("patient-7", halsToken, 61);
		await server.process.stop(60_000);
		server = await TestServer.launch({
			...SETTINGS,
			SENSOR_IDS_SECRET: "true",
			DATA_DIR: server.dataDir,
			PORT: String(server.port),
		});
		await send("patient-8", halsToken, 62);

		/** Returns what a user learns about a sensor that they feed, without ids and timestamps. */
		const seenOf = async (id: string) => {
			const before = await ivy.get(`/api/sensors/${id}`);
			const sent = await send(id, ivysToken, 81);
			const { body } = await ivy.get(`/api/sensors/${id}`);
			const { last_seen_at, started_at, ...sensor } = body.sensor;
			const isMine = ({ name }: { name: string }) => name === id;
			const devices = async () => (await ivy.get("/api/connectors")).body.connectors.filter(isMine);
			await waitUntil(async () => (await devices()).length > 0, { what: "the device" });
			return JSON.stringify([before, sent.status, sensor, (await devices()).length])
				.replaceAll(id, "ID")
				.replaceAll(/~\w{10}/g, "~MARK")
				.replaceAll(/\b1\d{12}\b|\d{4}-\d\d-\d\dT[\d:.]+Z/g, "TIME");
		};
		const unused = await seenOf("patient-9");
		expect(unused).toContain("ID~MARK");
		expect([await seenOf("patient-7"), await seenOf("patient-8")]).toEqual([unused, unused]);

		for (const [id, value] of [
			["patient-7", 61],
			["patient-8", 62],
		] as const)
			expect((await history(hal, id)).body.v).toEqual([value]);
		expect(await listed(hal)).toContainEqual(expect.stringMatching(/^patient-8~\w{10}$/));

		await hal.send("PUT", "/api/sensors/patient-8/offer", { email: "kim@example.org" });
		const kim = await register(server, "kim@example.org");
		const [{ sensor_id: given }] = (await kim.get("/api/me/offers")).body.offers;
		expect((await kim.post(`/api/me/offers/${given}`, { take: true })).status).toBe(200);
		await send("patient-8", await deviceToken(kim), 63);
		await waitUntil(async () => (await history(kim, given)).body.samples === 2, { what: "both samples" });
		expect((await history(kim, given)).body.v).toEqual([62, 63]);
	});
});
