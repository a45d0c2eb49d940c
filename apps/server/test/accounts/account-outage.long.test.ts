import { chosenSeed, type SeededRng, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { register } from "../harness/browser-session.ts";
import { ChangingAccount } from "../harness/changing-account.ts";
import { CrashRig } from "../harness/crash-rig.ts";

/** Determines the changes. It is part of the title, so that it is always reported. */
const SEED = chosenSeed();

describe(`a database that stops while accounts and rooms are written (TEST_SEED=${SEED})`, () => {
	let rig: CrashRig;
	/** Number of registrations so far. A retry needs new addresses. */
	let people = 0;
	beforeAll(async () => {
		rig = await CrashRig.create({ AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" });
		await rig.start();
	});
	afterAll(() => rig.dispose());

	/** Changes each account until a change is rejected, and returns the reasons. */
	const writeOn = (accounts: readonly ChangingAccount[], rng: SeededRng): Promise<string[]> =>
		Promise.all(
			accounts.map((account) =>
				account.change(rng).then(
					() => "the server is gone",
					(error: Error) => error.message,
				),
			),
		);

	it.each(["SIGKILL", "SIGQUIT"] as const)(
		"%s: rejects requests with the cause, and applies each change atomically",
		(signal) =>
			withSeed(async (rng) => {
				const accounts = await Promise.all(
					["a", "b", "c"].map(async (name) =>
						ChangingAccount.of(await register(rig.server, `${name}-${++people}@example.org`)),
					),
				);
				const writing = writeOn(accounts, rng);
				await rig.killDatabase(signal);
				for (const refusal of await writing) expect(refusal).toMatch(/^503: .*storage_unavailable/);
				await rig.healthy();
				for (const account of accounts) {
					const stored = await account.read();
					expect([account.acknowledged, account.underWay]).toContainEqual(stored);
					account.acknowledged = stored;
				}
			}, SEED),
	);
});
