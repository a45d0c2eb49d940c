import { randomUUID } from "node:crypto";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../infrastructure/database/temporary-database.ts";
import { Auth, type SignedIn } from "./auth.ts";
import type { AuthContext } from "./auth-options.ts";
import { PasswordHashing } from "./password-hashing.ts";
import { SESSION_S } from "./session.ts";

const CONTEXT: AuthContext = {
	clock: systemClock,
	secret: randomUUID(),
	publicUrl: () => "http://localhost:4000",
	isLocal: false,
	hashing: new PasswordHashing(),
	provider: undefined,
	isSignupOpen: true,
	post: () => {},
	onSignIn: () => {},
	onPasswordReset: () => {},
	onLink: () => {},
};

let database: TemporaryDatabase;
/** Two nodes of a cluster that share only the database, so no message tells them about a change. */
let first: Auth;
let second: Auth;
let token: string;

const db = () => database.get().kysely;

beforeAll(async () => {
	database = await startTemporaryDatabase();
	first = new Auth(CONTEXT, database);
	second = new Auth(CONTEXT, database);
});
afterAll(() => database?.stop());

beforeEach(async () => {
	const id = randomUUID();
	await db().deleteFrom("sessions").execute();
	await db()
		.insertInto("users")
		.values({ id, name: "Ann", email: `${id}@example.org` })
		.execute();
	token = await first.createSession(id, { headers: {}, ip: "127.0.0.1" });
	expect(await verify(token)).toMatchObject({ who: { id, name: "Ann", role: "user" } });
});

/** Verifies a token, and checks that both nodes and the library agree. */
async function verify(given: string): Promise<SignedIn | null> {
	const found = await first.verifySession(given);
	expect(await second.verifySession(given)).toEqual(found);
	expect(await second.signedIn(new Headers({ authorization: `Bearer ${given}` }))).toEqual(found);
	return found;
}

/** Moves the session's last renewal into the past, and returns its expiry. */
async function age(ms: number): Promise<number> {
	const expires_at = new Date(Date.now() + SESSION_S * 1_000 - ms);
	await db().updateTable("sessions").set({ expires_at }).execute();
	return expires_at.getTime();
}

it("accepts a token as a cookie encodes it, and only with its signature", async () => {
	const [name, signature] = token.split(".");
	expect(await verify(encodeURIComponent(token))).not.toBeNull();
	for (const invalid of [
		name!,
		`${name}.${"A".repeat(43)}=`,
		`x${name}.${signature}`,
		token.slice(0, -1),
		`${token}%`,
	])
		expect(await verify(invalid)).toBeNull();
});

it("rejects a revoked session at the next request", async () => {
	await db().deleteFrom("sessions").execute();
	expect(await verify(token)).toBeNull();
});

it("applies a changed role and a ban at the next request", async () => {
	await db().updateTable("users").set({ role: "admin" }).execute();
	expect(await verify(token)).toMatchObject({ who: { role: "admin", epoch: 1 } });
	await db().updateTable("users").set({ role: "user" }).execute();
	expect(await verify(token)).toMatchObject({ who: { role: "user", epoch: 2 } });
	await db().updateTable("users").set({ banned: true }).execute();
	expect(await verify(token)).toBeNull();
});

it("rejects and deletes an expired session", async () => {
	await age(SESSION_S * 1_000 + 1);
	expect(await first.verifySession(token)).toBeNull();
	expect(await db().selectFrom("sessions").select("id").execute()).toEqual([]);
});

it("renews a session after a day, and not earlier", async () => {
	const expiresAtMs = await age(DAY_MS - HOUR_MS);
	expect(await verify(token)).toMatchObject({ expiresAtMs });
	const overdueMs = await age(DAY_MS + HOUR_MS);
	expect((await verify(token))?.expiresAtMs).toBeGreaterThan(overdueMs + DAY_MS);
});
