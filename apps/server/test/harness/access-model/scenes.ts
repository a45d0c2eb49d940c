/** Checks of rules that leave no marker in a response. */

import { admin as adminPlugin } from "better-auth/plugins";
import { expect } from "vitest";
import { Caller, push } from "../access-fixture.ts";
import { BrowserSession } from "../browser-session.ts";
import { documentOver } from "./listener.ts";
import { type Probe, probeRoutes, probesFor, sendProbe } from "./route-probes.ts";
import { GUEST, NAMES, WITHIN, type World } from "./world.ts";

/** Routes that return values computed from past samples, which are no markers. */
const COMPUTES_FROM_PAST = /\/(analysis|reports)\//;

/** A route that rejects every probe as malformed has not been tested. */
export async function checkProbesAreValid(world: World): Promise<void> {
	const probes = probesFor(world, "host").filter(({ isSecondary }) => !isSecondary);
	const results = await Promise.all(probes.map((probe) => sendProbe(world.as("host"), probe)));
	const accepted = new Set(
		results.filter(({ text }) => !text.includes('"error":"validation_failed"')).map(({ route }) => route),
	);
	const rejected = results
		.filter(({ route }) => !accepted.has(route))
		.map(({ path, text }) => `${path}: ${text}`);
	expect(rejected, "add valid values to `candidates` in route-probes.ts").toEqual([]);
}

/**
 * Every way of reading another person's past samples must appear in that person's My data. The log has one entry per
 * reader and hour, so each way is tried by a new host of the first room. Bob, another
 * host, finds the ways.
 */
export async function checkReadsAreLogged(world: World): Promise<void> {
	const [{ markers }, host, room] = [world, world.as("host"), world.rooms[0]!];
	const [sensor, id] = ["ann", world.idOf("ann")];
	const hasPast = (text: string) =>
		markers.find(text).some(([, each]) => each.kind === "sample" && each.sensor === sensor && !each.isLatest);
	const expectLogged = async (way: string, read: (reader: Caller) => Promise<unknown>) => {
		const reader = await Caller.user(world.rig.server, way.slice(0, 80));
		await reader.ok("POST", "/api/rooms/join", { code: room.code });
		await host.ok("PUT", `${room.path}/members/${reader.id}`, { role: "admin" });
		await read(reader);
		const reads = async () => (await world.ownerOf(sensor).ok("GET", "/api/me/data")).reads;
		await expect
			.poll(reads, { ...WITHIN, message: `My data after ${way}` })
			.toContainEqual(expect.objectContaining({ reader: way.slice(0, 80), sensor_id: id }));
		await reader.ok("POST", `${room.path}/leave`);
	};

	const ways = new Map<string, Probe>();
	for (const probe of probesFor(world, "bob").filter(({ isSecondary }) => !isSecondary)) {
		const way = `${probe.route.method} ${probe.route.url}`;
		if (ways.has(way)) continue;
		const { status, text } = await sendProbe(world.as("bob"), probe);
		const isAboutSensor = [id, world.ownerOf(sensor).id].some((each) => text.includes(each));
		const isComputed = COMPUTES_FROM_PAST.test(way) || way === "POST /api/replays";
		if (hasPast(text) || (isComputed && status === 200 && isAboutSensor)) ways.set(way, probe);
	}
	expect([...ways.keys()]).toEqual(expect.arrayContaining(["GET /api/export", "GET /api/reports/:id"]));
	for (const [way, probe] of ways) await expectLogged(way, (reader) => sendProbe(reader, probe));
	await expectLogged("seed_ms", async (reader) => {
		const socket = await reader.socket();
		await push(socket, "viewer:seed", "phx_join", { encoding: "columns" });
		await push(socket, "viewer:seed", "subscribe", {
			subscriptions: [{ sensor_id: id }],
			seed_ms: 3_600_000,
		});
		await socket.received.find(({ payload }) => hasPast(JSON.stringify(payload)), "past samples");
		await socket.close();
	});
}

/** The authentication library's admin routes would bypass the policy and the audit log, so even an admin has none. */
export async function checkLibraryRoutes({ admin }: World): Promise<void> {
	const browser = new BrowserSession(admin.server);
	browser.cookies.set("sensocto.session_token", encodeURIComponent(admin.token));
	expect((await browser.get("/api/auth/get-session")).body.user.id).toBe(admin.id);
	for (const { options, path } of Object.values(adminPlugin().endpoints)) {
		const { status } = await browser.send(
			options.method,
			`/api/auth${path}`,
			options.method === "GET" ? undefined : {},
		);
		expect(status, path).toBe(404);
	}
}

/** While the host has control, a member can remove a playlist item neither on the channel nor in the document. */
export async function checkPlaylistControl(world: World): Promise<void> {
	const { id } = world.rooms[0]!;
	const [host, member] = await Promise.all([world.as("host").socket(), world.as("ann").socket()]);
	const openDocument = async (socket: typeof host) => {
		const { doc, start } = documentOver(socket, `doc:${id}`);
		await push(socket, `doc:${id}`, "phx_join");
		start();
		await expect.poll(() => doc.isCurrent, WITHIN).toBe(true);
		return doc;
	};
	const copy = await openDocument(member);
	for (const socket of [host, member]) await push(socket, `room:${id}`, "phx_join", { live: true });
	const song = { do: "add", url: "https://example.org/song.mp3", title: "Song" };
	const { item } = (await push(host, `room:${id}`, "media", song)).ok;
	await push(host, `room:${id}`, "media", { do: "take control" });
	await expect.poll(() => copy.items("media"), WITHIN).toHaveLength(1);

	expect(await push(member, `room:${id}`, "media", { do: "remove", item_id: item.id })).toHaveProperty(
		"error",
	);
	copy.removeItem("media", item.id);
	await expect.poll(() => copy.unsaved, WITHIN).toBe(0);
	expect((await openDocument(host)).items("media"), "playlist after a change without control").toHaveLength(
		1,
	);
	await Promise.all([host.close(), member.close()]);
}

/** Uses a host's link, whose sign-in is restricted to the room. An admin's link then restores the guest's access. */
export async function checkDeviceLink(
	world: World,
	path: string,
	index: number,
	host: string,
): Promise<void> {
	const use = async (link: string): Promise<Caller> => {
		const [browser, old] = [new BrowserSession(world.rig.server), world.as(GUEST)];
		expect((await browser.post("/api/auth/device-link", { token: link.split("/").at(-1) })).status).toBe(200);
		expect(await old.status("/api/sensors"), "the guest's earlier device").toBe(401);
		const token = `guest:${browser.cookies.get("sensocto_guest")!.replace(".", ":")}`;
		world.signIn(GUEST, Object.assign(new Caller(old.server, token), { id: old.id }));
		return world.as(GUEST);
	};
	const [device, room, sensor] = [await use(path), world.rooms[index]!, `/api/sensors/${world.idOf(GUEST)}`];
	expect(await device.status(room.path), "the link's room").toBe(200);
	expect(await probeRoutes(world, GUEST), "restricted sign-in").toEqual([]);
	for (const { id, is_practice } of (await device.ok("GET", "/api/sessions")).sessions)
		if (is_practice)
			expect(await world.as(host).status(`/api/sessions/${id}`), "practice after a host's link").toBe(200);
	for (const [method, url, body] of [
		["PATCH", sensor, { visibility: "public" }],
		["PATCH", `${sensor}/rooms/${room.id}`, { history: "all" }],
		["DELETE", sensor],
		["POST", "/api/me/forget"],
	] as const)
		expect((await device.send(method, url, body)).status, `restricted ${method} ${url}`).toBe(403);
	await use(
		(await world.admin.ok("POST", `${room.path}/members/${device.id}/device-link`, { full_access: true }))
			.path,
	);
}

/** A paired phone can read nothing, not even what its person may, and cannot send data for the person's other sensors. */
export async function checkPairedPhone(
	world: World,
	name: string,
	index: number,
	path: string,
): Promise<void> {
	const { server } = world.as(name);
	const { body } = await new BrowserSession(server).post("/api/auth/phone", { code: path.split("/").at(-1) });
	const phone = new Caller(server, body.key);
	// A new phone replaces the person's earlier one in that room.
	world.phones = world.phones.filter((each) => each.person !== name || each.index !== index);
	world.phones.push({ key: body.key, person: name, index, caller: world.as(name), isValid: true });
	const probes = probesFor(world, name).filter(({ isSecondary }) => !isSecondary);
	for (const { path, route, status, text } of await Promise.all(
		probes.map((probe) => sendProbe(phone, probe)),
	)) {
		const source = `paired phone: ${route.method} ${path}`;
		if (!/^(public|in handler)/.test(route.permission)) expect(status, source).toBe(401);
		if (status < 400) expect(world.markers.find(text), source).toEqual([]);
	}
	const socket = await phone.socket();
	const topics = [
		...["viewer:phone", `lobby:${world.as(name).id}`, "connector:phone"],
		...world.rooms.flatMap(({ id }) => [`room:${id}`, `call:${id}`, `doc:${id}`]),
		...NAMES.map((sensor) => `sensor:${world.idOf(sensor)}`),
	];
	for (const topic of topics)
		for (const sensor_type of ["phone", "receiver"])
			expect(
				await push(socket, topic, "phx_join", { bearer_token: phone.token, sensor_type }),
				`paired phone: ${topic}`,
			).toHaveProperty("error");
	await socket.close();
}

/**
 * A paired phone gets its state while its person may share in the room, and never again afterwards. The state has the
 * room's settings, and nothing about other people or sensors.
 */
export async function checkPhoneStates(world: World): Promise<void> {
	const { model } = world;
	for (const phone of world.phones) {
		const { caller, index, key, person } = phone;
		const room = model.rooms[index]!;
		const mayShare = !room.isDeleted && (room.roles.get(person) ?? "viewer") !== "viewer";
		phone.isValid &&= mayShare && model.isActive(person) && world.as(person) === caller;
		const { body, status } = await new Caller(world.rig.server, key).send("POST", "/api/auth/phone/state", {
			key,
		});
		expect(status === 200, `state of the phone of ${person}: ${JSON.stringify(body)}`).toBe(phone.isValid);
		if (!phone.isValid) continue;
		expect(body).toEqual({
			has_session: false,
			session_end_ms: null,
			is_paused: false,
			needs_consent: false,
			server_time_ms: expect.any(Number),
			audience: {
				is_public: room.isPublic,
				live_audience: room.live,
				history_audience: room.history,
				guest_retention: "always",
			},
		});
	}
}
