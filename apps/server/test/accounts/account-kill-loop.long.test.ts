import { setTimeout as sleep } from "node:timers/promises";
import { chosenSeed, type SeededRng, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { BrowserSession, register } from "../harness/browser-session.ts";
import { ChangingAccount } from "../harness/changing-account.ts";
import { CrashRig } from "../harness/crash-rig.ts";

const CYCLES = Number(process.env.KILL_CYCLES ?? 4);
/** Determines the crash times. It is part of the title, so that it is always reported. */
const SEED = chosenSeed();
const ACCOUNTS = 4;
const CYCLE_TIMEOUT_MS = 120_000;
const PASSWORD = "good password";

/** One user's rows in every table that has any. */
const ROWS_OF = (email: string) => `
	with who as (select id from users where email = '${email}')
	select
		(select count(*) from who)::int as users,
		(select count(*) from accounts where user_id in (select id from who))::int as accounts,
		(select count(*) from sessions where user_id in (select id from who))::int as sessions`;

/** Rows that lack a related row that they require. */
const HALVES = `
	select 'a person who cannot sign in' as what, email as whose from users
		where not is_local and not exists (select from accounts where user_id = users.id)
	union all
	select 'a room without its owner', name from rooms
		where owner_id is not null and not exists (select from room_memberships where room_id = rooms.id and role = 'owner' and user_id = owner_id)`;

describe(`${CYCLES} crashes while accounts are written (TEST_SEED=${SEED})`, () => {
	let rig: CrashRig;
	beforeAll(async () => {
		rig = await CrashRig.create({ AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" });
		await rig.start();
	});
	afterAll(() => rig.dispose());

	let people = 0;
	const newAddress = (): string => `person${++people}@example.org`;

	/** Registers users until the server is down, and returns those that it accepted. */
	async function registerMany(): Promise<string[]> {
		const taken: string[] = [];
		for (;;) {
			const email = newAddress();
			const person = { name: "Ann", email, password: PASSWORD };
			const answer = await new BrowserSession(rig.server)
				.post("/api/auth/sign-up/email", person)
				.catch(() => null);
			if (answer === null) return taken;
			expect(answer.status).toBe(200);
			taken.push(email);
		}
	}

	/** Deletes an account after a delay, and returns whether the deletion was acknowledged. */
	async function leave(browser: BrowserSession, afterMs: number): Promise<boolean> {
		await sleep(afterMs); // Sets the time of the deletion; it does not wait for a condition.
		const answer = await browser.send("DELETE", "/api/me").catch(() => null);
		return answer?.status === 200;
	}

	async function cycle(accounts: readonly ChangingAccount[], rng: SeededRng): Promise<void> {
		const email = newAddress();
		const leaving = await register(rig.server, email);
		const moment = rng.int(50, 1_500);
		const writing = Promise.all(accounts.map((account) => account.change(rng)));
		const registering = registerMany();
		const left = leave(leaving, Math.max(0, moment - rng.int(0, 30)));
		await sleep(moment); // Sets the time of the crash; it does not wait for a condition.
		await rig.killServer();
		await writing;
		const registered = await registering;
		const isGone = await left;

		await rig.start();
		await rig.healthy();
		for (const account of accounts) {
			const stored = await account.read();
			expect([account.acknowledged, account.underWay]).toContainEqual(stored);
			account.acknowledged = stored;
		}
		const known = (await rig.query<{ email: string }>("select email from users")).map((user) => user.email);
		expect(registered.filter((each) => !known.includes(each))).toEqual([]);
		const [rows] = await rig.query<{ users: number; accounts: number; sessions: number }>(ROWS_OF(email));
		const [none, all] = [
			{ users: 0, accounts: 0, sessions: 0 },
			{ users: 1, accounts: 1, sessions: 1 },
		];
		expect(isGone ? [none] : [none, all]).toContainEqual(rows);
		expect(await rig.query(HALVES)).toEqual([]);
	}

	it("lose no acknowledged write and leave no partial one", { timeout: CYCLES * CYCLE_TIMEOUT_MS }, () =>
		withSeed(async (rng) => {
			const accounts: ChangingAccount[] = [];
			for (let k = 0; k < ACCOUNTS; k++)
				accounts.push(await ChangingAccount.of(await register(rig.server, newAddress())));
			for (let number = 0; number < CYCLES; number++) await cycle(accounts, rng);
			for (const { changes } of accounts) expect(changes).toBeGreaterThan(0);
		}, SEED),
	);
});
