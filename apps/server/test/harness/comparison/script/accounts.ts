import { BrowserSession } from "../../browser-session.ts";
import type { ComparedServer } from "../compared-server.ts";
import { emailOf, PASSWORD, type Person, user } from "../people.ts";
import type { RecordingClient } from "../recording-client.ts";
import { dayStart, iso, times } from "../script-times.ts";
import { importFile } from "./daily-imports.ts";

/** Uses an account with its tokens, and reads its lists. */
export async function accounts(server: ComparedServer): Promise<void> {
	const local = server.client("account");
	const mia = await user(local, "Mia");
	const otto = await user(local, "Otto");
	await local.get("/api/me");
	await local.get("/api/auth/providers");
	await signIn(local);

	const { client } = mia;
	await client.send("PATCH", "/api/me", { time_zone: "Europe/Berlin", is_public: true });
	await client.send("PATCH", "/api/me/preferences", { ui_state: { theme: "dark" } });
	for (const route of ["/api/me", "/api/me/profile", "/api/me/preferences"]) await client.get(route);
	await otto.client.get(`/api/people?ids=${mia.id}`);
	await tokens(local, mia);
	await transfer(mia, otto);
	await lists(mia);
}

async function signIn(local: RecordingClient): Promise<void> {
	for (const password of ["wrong password", PASSWORD]) {
		const browser = new BrowserSession(local.server.process);
		const { body, status } = await browser.post("/api/auth/sign-in/email", {
			email: emailOf("Mia"),
			password,
		});
		local.record("sign-in", {
			status,
			body: { ...body, token: typeof body.token },
			cookies: [...browser.cookies.keys()],
		});
		local.record("sign-out", (await browser.post("/api/auth/sign-out")).status);
	}
}

async function tokens(local: RecordingClient, { client }: Person): Promise<void> {
	const create = (name: string): Promise<{ id: string; token: string }> =>
		client.post("/api/me/tokens", { name, days: 30 });
	const token = await local.server.once("Mia's device token", async () => (await create("board")).token);
	const data = "/api/sensors/board/data";
	const device = local.about("device");
	await device.with({ authorization: `Bearer ${token}` }).post(data, { level: 1 });
	await device.with({ authorization: `Basic ${btoa(`any:${token}`)}` }).post(data, { level: 2 });
	await device.post(`${data}?token=${token}`, { level: 3 });
	await device.with({ authorization: `Token ${token}` }).post("/api/v2/write", "board level=4");
	await device.with({ authorization: `Bearer ${token}` }).mayFail.post("/api/me/tokens", { name: "child" });
	await client.sensor("board");

	const spare = await create("spare");
	await client.send("DELETE", `/api/me/tokens/${spare.id}`);
	await device.with({ authorization: `Bearer ${spare.token}` }).mayFail.post(data, { level: 5 });
	await client.get("/api/me/tokens");
}

async function transfer(from: Person, to: Person): Promise<void> {
	const id = `gift-${from.client.server.run}`;
	await from.client.post(`/api/sensors/${id}/data`, { level: 1 });
	await to.client.mayFail.get(`/api/sensors/${id}`);
	await from.client.send("PUT", `/api/sensors/${id}/offer`, { email: emailOf("Otto") });
	await to.client.get("/api/me/offers");
	await to.client.post(`/api/me/offers/${id}`, { take: true });
	await to.client.samples(id);
	await from.client.mayFail.samples(id);
}

async function lists({ client }: Person): Promise<void> {
	const { run } = client.server;
	for (const index of times(3, Number)) {
		// After a restart, sensors are listed by the time of their last sample. A tie has no defined order.
		const lastMs = dayStart(run) + 60_000 + (index % 2) * 1_000;
		const file = `time,level\n${iso(dayStart(run) + index)},1\n${iso(lastMs)},2`;
		await importFile(client, "garden.csv", file, {
			sensor: `garden-${index % 2}`,
			recipe_key: `key-${index}`,
		});
	}
	await client.get("/api/imports");
	await client.get("/api/imports?sensor=garden-0");
	await client.get("/api/imports?recipe_key=key-1");
	await client.send("PUT", "/api/me/favorites/garden-0");
	await client.get("/api/me/favorites");
	await client.send("PUT", "/api/sensors/garden-0/links/garden-1", { relation: "pair" });
	await client.get("/api/sensors/garden-0/links");
	await client.get("/api/sensors/garden-0/access");
	await client.post("/api/recordings", {
		name: `Day ${run}`,
		sensors: ["garden-0"],
		from: iso(dayStart(run)),
		to: iso(dayStart(run + 1)),
	});
	await client.get("/api/recordings");
	await client.post("/api/me/thresholds", {
		sensor_id: "board",
		attribute_id: "level",
		above: 100,
		offline: false,
	});
	await client.get("/api/me/thresholds");
	await client.get("/api/sensors");
	await client.get("/api/older-sensors?q=garden");
	await client.get("/api/connectors");
	await client.get("/api/search?q=garden&limit=5");
	await client.get("/api/alerts?limit=5");
	await client.get("/api/me/data");
	// These two lists have no defined order.
	const { recordings, sensors, ...rest } = await client.read("/api/me/export");
	client.record("own data", {
		...rest,
		recordings: sortedBy("name", recordings),
		sensors: sortedBy("id", sensors),
	});
}

function sortedBy(key: string, items: Record<string, string>[]): object[] {
	return items.toSorted((a, b) => a[key]!.localeCompare(b[key]!));
}
