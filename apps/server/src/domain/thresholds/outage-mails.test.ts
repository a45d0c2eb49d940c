import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { Household } from "./testing/household.ts";

const SENSORS = ["attic", "bath", "cellar", "den", "freezer"];

async function silentHome(settings: object = {}, bySensor = {}) {
	const home = new Household(SENSORS, settings, bySensor);
	await home.start("alone");
	const since = home.clock.now() - 2 * MINUTE_MS;
	const raise = async (ids: readonly string[], apartMs: number): Promise<void> => {
		for (const id of ids) {
			home.raiseSilence(id, since);
			await home.clock.advance(apartMs);
		}
	};
	const subjectsAfter = async (ms: number): Promise<string[]> => {
		await home.clock.advance(ms);
		return home.mails.map(({ subject }) => subject);
	};
	return { home, raise, subjectsAfter };
}

it("sends the start and the end of a single alarm immediately", async () => {
	const { home, raise, subjectsAfter } = await silentHome();
	await raise(["attic"], 10);
	home.end("attic");
	expect(await subjectsAfter(10)).toEqual(["attic: no data for level", "Resolved: attic: no data for level"]);
	expect(await subjectsAfter(DAY_MS)).toHaveLength(2);
});

it("holds alarms after the third email for a week, but not one of a sensor that has worked since", async () => {
	const { home, raise, subjectsAfter } = await silentHome();
	await raise(SENSORS.slice(0, 4), DAY_MS);
	expect(home.mails.map(({ text }) => text.includes("Further alarms"))).toEqual([false, false, true]);
	home.raiseSilence("freezer", home.clock.now() - MINUTE_MS);
	expect((await subjectsAfter(10)).slice(3)).toEqual(["freezer: no data for level"]);
	expect((await subjectsAfter(6 * DAY_MS)).slice(4)).toEqual(["Outage: 4 of 4 alarms active"]);
});

it("gives no all-clear for a sensor that stays silent, and reports its end later", async () => {
	const { home, raise, subjectsAfter } = await silentHome();
	await raise(SENSORS, DAY_MS);
	for (const id of SENSORS.slice(0, 4)) home.end(id);
	expect((await subjectsAfter(13 * HOUR_MS)).slice(3)).toEqual(["Outage: 1 of 5 alarms active"]);
	expect(home.mails[3]!.text).toMatch(/^- freezer/);
	home.end("freezer");
	expect((await subjectsAfter(DAY_MS)).slice(4)).toEqual(["Resolved: freezer: no data for level"]);
});

it("gives no all-clear if the next outage has started", async () => {
	const { home, raise, subjectsAfter } = await silentHome();
	await raise(["attic", "bath"], MINUTE_MS);
	home.end("attic");
	home.end("bath");
	await home.clock.advance(10_000);
	home.raiseSilence("bath", home.clock.now() - 5_000);
	expect((await subjectsAfter(HOUR_MS)).at(-1)).toBe("Outage: 1 of 2 alarms active");
});

it("sends no email about the end unless the user has chosen that", async () => {
	const { home, raise, subjectsAfter } = await silentHome({ mail_on_end: false });
	await raise(SENSORS, 10);
	await home.clock.advance(HOUR_MS);
	for (const id of SENSORS) home.end(id);
	expect(await subjectsAfter(DAY_MS)).toHaveLength(2);
});

it("leaves out a sensor that was hidden during the wait, and shows a retry on the others", async () => {
	const { home, raise } = await silentHome();
	await raise(SENSORS, 10);
	home.hidden.add("den");
	home.isMailDown = true;
	await home.clock.advance(MINUTE_MS);
	const status = (id: string) => home.nodes[0]!.thresholds.find(id)!.deliveries.mail?.status;
	expect(status("bath")).toBe("retrying");
	home.isMailDown = false;
	await home.clock.advance(HOUR_MS);
	expect([status("bath"), status("den")]).toEqual(["delivered", "failed"]);
	expect(home.mails[1]!.text).not.toContain("den");
});

it("postpones a summary during quiet hours", async () => {
	const { home, raise, subjectsAfter } = await silentHome({
		quiet: { from: "22:00", to: "06:00", time_zone: "UTC" },
	});
	await home.clock.advance(DAY_MS - (home.clock.now() % DAY_MS) + 22 * HOUR_MS - 1_000);
	await raise(SENSORS, 10);
	expect(await subjectsAfter(7 * HOUR_MS)).toHaveLength(1);
	expect(await subjectsAfter(2 * HOUR_MS)).toHaveLength(2);
});

it("forgets the outage of a deleted account", async () => {
	const { home, raise, subjectsAfter } = await silentHome();
	await raise(SENSORS, 10);
	home.nodes[0]!.thresholds.release("ann");
	expect(await subjectsAfter(10)).toHaveLength(1);
	expect(home.nodes[0]!.disk.size).toBe(0);
});

it("does not postpone a summary if only some of its alarms are muted", async () => {
	const quiet = { from: "22:00", to: "06:00", time_zone: "UTC" };
	const { home, raise, subjectsAfter } = await silentHome({}, { bath: { quiet } });
	await home.clock.advance(DAY_MS - (home.clock.now() % DAY_MS) + 22 * HOUR_MS - 1_000);
	await raise(SENSORS, 10);
	expect(await subjectsAfter(2 * HOUR_MS)).toHaveLength(2);
});

const CHAT = { webhook_grouped: true, webhook_body: '"{{event}} {{message}}"' };

it("combines the messages of each chat, apart from the emails", async () => {
	const { home, raise, subjectsAfter } = await silentHome(CHAT, {
		den: { webhook: "https://example.org/other" },
	});
	await raise(SENSORS, 10);
	await home.clock.advance(HOUR_MS);
	for (const id of SENSORS) home.end(id);
	expect(await subjectsAfter(DAY_MS)).toHaveLength(3);
	expect(home.posts.map((post) => post.match(/^\w+|\w+(?=: no data)/g)!.join(" "))).toEqual([
		"raised attic",
		"raised den",
		"raised attic bath cellar freezer",
		"ended",
		"ended attic bath cellar freezer",
	]);
});

it("keeps a chat's summary within Pushover's limit", async () => {
	const ids = Array.from({ length: 60 }, (_, index) => `room-${index}`);
	const home = new Household(ids, CHAT);
	await home.start("alone");
	for (const id of ids) home.raiseSilence(id, home.clock.now() - MINUTE_MS);
	await home.clock.advance(HOUR_MS);
	expect(home.posts[1]).toMatch(/^.{700,850}… and 33 more$/s);
});

it.each([
	["without the setting", { webhook_grouped: false }],
	["with the payload", { webhook_body: null, webhook_format: "auto" }],
	["without a message", { webhook_body: '"{{sensor}}"' }],
])("calls a webhook for each alarm %s", async (_, settings) => {
	const { home, raise } = await silentHome({ ...CHAT, ...settings });
	await raise(SENSORS, 10);
	expect([home.posts.length, home.mails.length]).toEqual([5, 1]);
});
