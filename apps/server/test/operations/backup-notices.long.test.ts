import { randomUUID } from "node:crypto";
import { DAY_MS } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { pino } from "pino";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { UserStore } from "../../src/accounts/users/user-store.ts";
import { readConfig } from "../../src/config.ts";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../src/infrastructure/database/temporary-database.ts";
import { mailPart } from "../../src/infrastructure/mail/part.ts";
import { Parts } from "../../src/parts.ts";
import { BackupNotices, REMINDER_MS } from "../../src/storage/backup/backup-notices.ts";
import { startMailServer } from "../harness/mail-server.ts";

const [ANN, BEN] = ["ann@example.org", "ben@example.org"];
const log = pino({ level: "silent" });
let database: TemporaryDatabase;
let smtp: Awaited<ReturnType<typeof startMailServer>>;
let clock: FakeClock;
let backups: { error: string | null; isCurrent: boolean; last: { at: number } | null };

const query = (text: string, ...values: unknown[]) => database.get().pool.query(text, values);

beforeAll(async () => {
	[database, smtp] = await Promise.all([startTemporaryDatabase(), startMailServer()]);
	const ben = randomUUID();
	await database
		.get()
		.kysely.insertInto("users")
		.values([
			{ id: randomUUID(), name: "Ann", email: ANN, role: "admin" },
			{ id: ben, name: "Ben", email: BEN, role: "admin", time_zone: "Europe/Berlin" },
			{ id: randomUUID(), name: "Banned", email: "banned@example.org", role: "admin", banned: true },
			{ id: randomUUID(), name: "Local", email: "owner@localhost", role: "admin", is_local: true },
			{ id: randomUUID(), name: "Member", email: "member@example.org" },
		])
		.execute();
	await query("insert into user_preferences (user_id, ui_state) values ($1, $2)", ben, { language: "de" });
});
afterAll(() => Promise.all([database?.stop(), smtp?.stop()]));
beforeEach(async () => {
	clock = new FakeClock({ startMs: Date.UTC(2026, 2, 2, 12) });
	backups = { error: "the disk is full", isCurrent: false, last: { at: clock.now() - DAY_MS } };
	smtp.refusals.clear();
	smtp.mails.length = 0;
	await query("delete from cluster_values");
});

/** Starts the notices of one node, with the server's own mail transport. */
async function startNode(): Promise<BackupNotices> {
	const config = readConfig({ NODE_ENV: "test", SMTP_URL: smtp.url });
	const mail = mailPart({ clock, config, log, parts: new Parts() });
	const supervisor = new Supervisor("mail", { strategy: "one_for_one", clock }, mail.workers);
	await supervisor.start();
	onTestFinished(() => supervisor.stop());
	const admins = () => new UserStore(database, clock).admins();
	const publicUrl = () => "https://lab.example.org";
	return new BackupNotices({ admins, backups, clock, database, log, publicUrl, send: mail.send });
}

/** Returns the recipients since the last call. */
const received = () => smtp.mails.splice(0).map(({ to }) => to);

async function recipientsOf(node: BackupNotices): Promise<string[]> {
	await node.check();
	return received();
}

it("sends the error and the time of the last backup to each admin with an address, in their language", async () => {
	await (await startNode()).check();
	const [english, german] = smtp.mails.map(({ text }) => text.replaceAll(/\s/g, " "));
	expect(received()).toEqual([ANN, BEN]);
	expect(english).toContain("Subject: Automatic backups of lab.example.org are failing");
	expect(english).toContain("The last backup failed: the disk is full");
	expect(english).toContain("March 1, 2026 at 12:00 PM (UTC)");
	expect(english).toContain("https://lab.example.org/admin/dashboard");
	expect(german).toContain("Die neueste Sicherung ist vom 1. März 2026 um 13:00 (Europe/Berlin).");
});

it("reminds after three days, but not for another error, a restart or another node", async () => {
	const node = await startNode();
	expect(await recipientsOf(node)).toEqual([ANN, BEN]);
	// A restart forgets the error.
	backups.error = null;
	const other = await startNode();
	expect(await recipientsOf(other)).toEqual([]);
	backups.error = "no disk is mounted";
	await clock.advance(REMINDER_MS - 1);
	expect([await recipientsOf(node), await recipientsOf(other)]).toEqual([[], []]);
	await clock.advance(1);
	expect([await recipientsOf(other), await recipientsOf(node)]).toEqual([[ANN, BEN], []]);
});

it("is silent once a backup succeeds, and reports the next failure immediately", async () => {
	const node = await startNode();
	await recipientsOf(node);
	Object.assign(backups, { error: null, isCurrent: true });
	expect(await recipientsOf(node)).toEqual([]);
	backups.error = "the disk is full";
	expect(await recipientsOf(node)).toEqual([ANN, BEN]);
});

it("reports a backup that stays due for a day without an error, also across restarts", async () => {
	Object.assign(backups, { error: null, last: null });
	expect(await recipientsOf(await startNode())).toEqual([]);
	await clock.advance(DAY_MS - 1);
	expect(await recipientsOf(await startNode())).toEqual([]);
	await clock.advance(1);
	await (await startNode()).check();
	expect(smtp.mails[0].text).toMatch(/due for more than a day.*finds no backup/s);
});

it.each([
	[451, [ANN]],
	[550, []],
])("sends each other admin one email if an address is refused with %i", async (status, retried) => {
	const node = await startNode();
	smtp.refusals.set(ANN, status);
	await expect(node.check()).rejects.toThrow("refused");
	expect(received()).toEqual([BEN]);
	smtp.refusals.clear();
	expect(await recipientsOf(node)).toEqual(retried);
});

it("sends the email later if no admin has received it", async () => {
	for (const address of [ANN, BEN]) smtp.refusals.set(address, 550);
	await expect((await startNode()).check()).rejects.toThrow("refused");
	smtp.refusals.clear();
	expect(await recipientsOf(await startNode())).toEqual([ANN, BEN]);
});

it("sends one email while the database refuses writes", async () => {
	const node = await startNode();
	await query("alter table cluster_values add constraint refuses check (false)");
	for (let attempt = 0; attempt < 2; attempt++) await expect(node.check()).rejects.toThrow("refuses");
	await query("alter table cluster_values drop constraint refuses");
	expect([await recipientsOf(node), await recipientsOf(await startNode())]).toEqual([[ANN, BEN], []]);
});
