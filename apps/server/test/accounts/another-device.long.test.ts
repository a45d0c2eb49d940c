import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { BrowserSession } from "../harness/browser-session.ts";
import { type Deployment, oneServer, twoNodes } from "../harness/deployments.ts";
import { finishedPractice, pacedBeats } from "../harness/finished-practice.ts";

let rig: Deployment;
let host: Caller;
beforeAll(async () => {
	rig = await (process.env.ACCESS_CLUSTER ? twoNodes : oneServer)(AUTH_REQUIRED);
	host = await Caller.user(rig.server, "Ida");
});
afterAll(() => rig?.dispose());

const codeOf = async (caller: Caller): Promise<string> =>
	(await caller.ok("POST", "/api/auth/code")).short_code;
const enter = (code: string, browser = new BrowserSession(rig.server)) =>
	browser.post("/api/auth/continue", { code });

async function guestAfter(path: string, body: object): Promise<Caller> {
	const browser = new BrowserSession(rig.server);
	expect((await browser.post(path, body)).status).toBe(200);
	const caller = new Caller(rig.server, `guest:${browser.cookies.get("sensocto_guest")!.replace(".", ":")}`);
	return Object.assign(caller, { id: (await caller.ok("GET", "/api/me")).user.id });
}

const anotherDevice = async (guest: Caller): Promise<Caller> =>
	guestAfter("/api/auth/continue", { code: await codeOf(guest) });

async function participant() {
	const guest = await Caller.guest(rig.server, "Bo");
	const room = await host.room(guest);
	await guest.ok("POST", "/api/me/remember");
	const useLink = async (): Promise<Caller> => {
		const { path } = await host.ok("POST", `${room.path}/members/${guest.id}/device-link`);
		return guestAfter("/api/auth/device-link", { token: path.split("/").at(-1) });
	};
	return { guest, room, useLink };
}

describe("a sign-in code", () => {
	it.for(["guest", "user"] as const)("signs a %s in once, in either form, and is audited", async (kind) => {
		const old = await Caller[kind](rig.server);
		const { code, short_code } = await old.ok("POST", "/api/auth/code");
		const browser = new BrowserSession(rig.server);
		expect((await browser.post("/api/auth/exchange", { token: short_code })).status).toBe(401);
		const typed = short_code.toLowerCase().replace(/..../g, "$& ");
		const attempts = await Promise.all([enter(typed, browser), enter(typed, browser)]);
		expect(attempts.map(({ status }) => status).sort()).toEqual([200, 410]);
		expect((await browser.get("/api/me")).body).toEqual(await old.ok("GET", "/api/me"));
		expect((await browser.post("/api/auth/exchange", { token: code })).status).toBe(401);
		const operator = await Caller.operator(rig.server);
		const actions = async (): Promise<string[]> => {
			const { rows } = await operator.ok("GET", "/api/admin/resources/audit_log?limit=200");
			return rows.flatMap(({ values }: { values: Record<string, string> }) =>
				values.entity_id === old.id ? values.action : [],
			);
		};
		await expect.poll(actions).toEqual(expect.arrayContaining(["create a sign-in code", "sign in"]));
	});

	it("neither replaces a remembered guest nor is used up by the attempt", async () => {
		const browser = new BrowserSession(rig.server);
		await enter(await codeOf((await participant()).guest), browser);
		const code = await codeOf(host);
		expect((await enter(code, browser)).body.error).toBe("already_signed_in");
		expect((await enter(code)).status).toBe(200);
	});

	it("is limited per person, and per address that guesses", async () => {
		const guest = await Caller.guest(rig.server);
		const codes = await Promise.all(Array.from({ length: 30 }, () => codeOf(guest)));
		await expect.poll(async () => (await guest.send("POST", "/api/auth/code")).status).toBe(429);
		const guesser = new BrowserSession(rig.server);
		for (let count = 0; count < 10; count++) expect((await enter("AAAABBBBCCCC", guesser)).status).toBe(410);
		expect((await enter(codes[0]!, guesser)).body.error).toBe("too_many_attempts");
	});
});

describe("a guest's device", () => {
	it("loses its sockets, codes and links for a phone when it is signed out, and the others stay", async () => {
		const { guest, room } = await participant();
		const phone = await anotherDevice(guest);
		const [oldSocket, newSocket, code] = [await guest.socket(), await phone.socket(), await codeOf(guest)];
		const pairing = { code: (await guest.ok("POST", `${room.path}/phone`)).path.split("/").at(-1) };
		const { devices } = await phone.ok("GET", "/api/me/devices");
		const details = { created_at: expect.any(String), user_agent: expect.any(String) };
		expect(devices).toMatchObject([
			{ current: true, ...details },
			{ current: false, ...details },
		]);
		const [own, old] = devices.map(({ id }: { id: string }) => `/api/me/devices/${id}`);
		expect((await (await Caller.guest(rig.server)).send("DELETE", old)).status).toBe(404);

		await phone.ok("DELETE", old);
		await oldSocket.closed;
		expect(await guest.status("/api/me")).toBe(401);
		expect((await enter(code)).body.error).toBe("invalid_sign_in_code");
		expect((await new BrowserSession(rig.server).post("/api/auth/phone", pairing)).status).toBe(410);
		expect(await push(newSocket, `room:${room.id}`, "phx_join")).toHaveProperty("ok");
		expect((await phone.send("DELETE", own)).status).toBe(409);
		await newSocket.close();
	});

	it("is signed out by the sixth, if it is the oldest and has not created the code", async () => {
		const devices = [await Caller.guest(rig.server)];
		while (devices.length < 6) devices.push(await anotherDevice(devices[0]!));
		expect(await Promise.all(devices.map((each) => each.status("/api/me")))).toEqual([
			200, 401, 200, 200, 200, 200,
		]);
	});
});

describe("practice after a host's link", () => {
	const start = (who: Caller) =>
		who.send("POST", "/api/practice", { name: "Practice", plan: [{ name: "Breathing", paced: true }] });
	const measured = ({ id }: Caller, hoursAgo: number) =>
		finishedPractice(id, Date.now() - hoursAgo * HOUR_MS, MINUTE_MS, [pacedBeats(MINUTE_MS)]);
	const upload = (who: Caller, body: object, id = uuidV7(Date.now())) =>
		who.send("PUT", `/api/practice/${id}`, body);

	it("works online and by upload, on further devices too, until sharing is paused", async () => {
		const { guest, room, useLink } = await participant();
		await guest.ok("PUT", `${room.path}/practice`);
		const phone = await anotherDevice(await useLink());
		expect((await phone.ok("GET", "/api/me")).user.restricted_to).toBe(room.id);
		const { session } = (await start(phone)).body;
		await phone.feed("strap");
		await phone.ok("POST", `/api/rooms/${session.room_id}/sensors/strap`);
		await phone.ok("PATCH", `/api/rooms/${session.room_id}/sessions/${session.id}`, { ended: true });
		const [id, body] = [uuidV7(Date.now()), measured(phone, 1)];
		for (const feeling of [{}, { after: 4 }])
			expect((await upload(phone, { ...body, feeling }, id)).status).toBe(200);
		for (const reader of [phone, host])
			expect((await reader.ok("GET", `/api/reports/${id}`)).report.people).toMatchObject([
				{ feeling: { after: 4 } },
			]);

		for (const paused of [true, false]) {
			await phone.ok("PATCH", `/api/me/rooms/${room.id}/sensors`, { paused });
			expect((await start(phone)).body.error).toBe("practice_not_shared");
			expect((await upload(phone, measured(phone, 2))).body.error).toBe("practice_not_shared");
		}
		expect(await phone.status(`/api/reports/${id}`)).toBe(200);
	});

	it("cannot change or delete an earlier practice", async () => {
		const { guest, room, useLink } = await participant();
		await guest.ok("PUT", `${room.path}/practice`);
		const id = uuidV7(Date.now());
		await upload(guest, measured(guest, 1), id);
		const { report } = await host.ok("GET", `/api/reports/${id}`);
		const phone = await useLink();
		expect((await upload(phone, { ...measured(phone, 3), feeling: { after: 1 } }, id)).body.error).toBe(
			"invalid_practice",
		);
		expect((await upload(phone, measured(phone, 1))).body.error).toBe("invalid_practice");
		const path = `/api/rooms/${report.room_id}/sessions/${id}`;
		expect((await phone.send("PATCH", path, { name: "Changed" })).status).toBe(403);
		expect((await phone.send("DELETE", path)).status).toBe(403);
		await phone.ok("PATCH", path, { ended: true });
		expect((await host.ok("GET", `/api/reports/${id}`)).report).toEqual(report);
	});

	it("reveals neither a practice from a pause nor the person's own plan", async () => {
		const { guest, room, useLink } = await participant();
		const plan = { rhythm: null, minutes: 10, days_per_week: 5 };
		await host.ok("PUT", `${room.path}/practice-plan`, plan);
		await guest.ok("PUT", "/api/me/practice-plan", { ...plan, minutes: 3 });
		await guest.ok("PUT", `${room.path}/practice`);
		await guest.ok("PATCH", `/api/me/rooms/${room.id}/sensors`, { paused: true });
		const { session } = (await start(guest)).body;
		await guest.ok("PATCH", `/api/rooms/${session.room_id}/sessions/${session.id}`, { ended: true });
		await guest.ok("PATCH", `/api/me/rooms/${room.id}/sensors`, { paused: false });
		const phone = await useLink();
		expect((await start(phone)).status).toBe(200);
		for (const path of [`sessions/${session.id}`, `reports/${session.id}`, `rooms/${session.room_id}`])
			expect([await host.status(`/api/${path}`), await phone.status(`/api/${path}`)], path).toEqual([
				404, 404,
			]);
		for (const path of ["sessions", "progress", "me/recent-sessions", "me/data", "search?q=Practice"])
			expect(JSON.stringify(await phone.ok("GET", `/api/${path}`)), path).not.toContain(session.id);
		expect((await phone.ok("GET", "/api/me/practice-plan")).plan).toMatchObject(plan);
		const duringPause = finishedPractice(phone.id, Date.parse(session.from), 1);
		expect((await upload(phone, duringPause)).body.error).toBe("practice_not_shared");
	});

	it("works after a pause with samples, and reads that phone only as the host does", async () => {
		const { guest, room, useLink } = await participant();
		await guest.ok("PUT", `${room.path}/practice`);
		await upload(guest, measured(guest, 1));
		await guest.ok("PATCH", `/api/me/rooms/${room.id}/sensors`, { paused: true });
		const secret = { ...pacedBeats(0), steps_ms: [1], values: [777.125] };
		const hidden = finishedPractice(guest.id, Date.now() - 2, 2, [secret]);
		expect((await upload(guest, hidden)).status).toBe(200);
		await guest.ok("PATCH", `${room.path}/practice`, { paused: false });
		const [{ sensor_id: id }] = (await guest.ok("GET", "/api/me/data")).sensors;
		const phone = await useLink();
		const history = `sensors/${id}/attributes/rr/history?from=0`;
		expect((await phone.ok("GET", `/api/${history}`)).v).toEqual(pacedBeats(MINUTE_MS).values);

		const { session } = (await start(phone)).body;
		await phone.feed("belt");
		for (const _ of [1, 2]) await phone.ok("POST", `/api/rooms/${session.room_id}/sensors/belt`);
		await phone.feed("belt");
		await phone.ok("POST", "/api/sensors/belt/pause");
		for (const isInRoom of [false, true]) {
			if (isInRoom) await phone.ok("POST", `${room.path}/sensors/${id}`);
			for (const path of [
				history,
				"sensors",
				`sensors/${id}`,
				`export?sensors=${id}`,
				"me/data",
				"progress",
			]) {
				const text = JSON.stringify((await phone.send("GET", `/api/${path}`)).body);
				expect(text, path).not.toContain("777.125");
				if (!isInRoom) expect(text, path).not.toContain(hidden.from);
			}
		}
	});

	it("is refused if the practice is shared only with another room", async () => {
		const { guest, room, useLink } = await participant();
		await guest.ok("PUT", `${(await host.room(guest)).path}/practice`);
		const phone = await useLink();
		expect((await phone.send("PUT", `${room.path}/practice`)).status).toBe(403);
		expect((await start(phone)).body.error).toBe("practice_not_shared");
	});
});
