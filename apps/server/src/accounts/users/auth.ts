import { createHmac } from "node:crypto";
import { unescape as decode } from "node:querystring";
import { SensoctoError } from "@sensocto/protocol";
import type { Auth as BetterAuth } from "better-auth";
import type { FastifyRequest } from "fastify";
import type { Kysely } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { pinOwnImports } from "../../infrastructure/own-code.ts";
import { isSameSecret } from "../../infrastructure/same-secret.ts";
import type { User } from "../../policy/identity.ts";
import type { AuthContext } from "./auth-options.ts";
import type { Endpoints } from "./openid-provider.ts";
import { RENEW_AFTER_S, SESSION_S } from "./session.ts";

/** Imports the authentication library. The first call blocks the event loop for about half a second. */
export function importAuthLibrary() {
	pinOwnImports();
	return Promise.all([import("better-auth"), import("./auth-options.ts")]);
}

/** The user of a valid session. */
export interface SignedIn {
	readonly who: User;
	readonly expiresAtMs: number;
}

interface SessionUser {
	readonly id: string;
	readonly name: string;
	readonly role?: string;
	readonly banned?: boolean;
	readonly epoch?: number;
}

interface Loaded {
	readonly db: Kysely<Schema>;
	readonly accounts: BetterAuth;
	readonly endpoints: Endpoints | undefined;
}

/**
 * Manages accounts and sessions with better-auth. The library is loaded at the first sign-in, because it costs half a
 * second and 60 MiB, which a server that only serves devices can save.
 */
export class Auth {
	readonly #context: AuthContext;
	readonly #database: DatabaseRef;
	#loading: Promise<Loaded> | undefined;

	constructor(context: AuthContext, database: DatabaseRef) {
		this.#context = context;
		this.#database = database;
	}

	/** Handles a request to the library's routes under `/api/auth/`. */
	async handle(request: Request): Promise<Response> {
		return (await this.#load()).accounts.handler(request);
	}

	/** Returns the user of a valid session, given as a cookie or as `Authorization: Bearer`. */
	async signedIn(headers: Headers): Promise<SignedIn | null> {
		const { accounts } = await this.#load();
		const found = await accounts.api.getSession({ headers }).catch((error: Error) => {
			// The library throws a generic error. Rethrow its cause, which reports a database outage.
			throw error.cause instanceof SensoctoError ? error.cause : error;
		});
		return found && toSignedIn(found.user, found.session.id, found.session.expiresAt);
	}

	/**
	 * Returns the user of a valid session token.
	 *
	 * This runs for every request, so it reads the session with one query, for a fraction of the library's CPU time.
	 * The library still handles a session that must be renewed, or deleted because it has expired.
	 */
	async verifySession(signedToken: string): Promise<SignedIn | null> {
		const decoded = decode(signedToken);
		const token = decoded.split(".")[0]!;
		if (!isSameSecret(decoded, this.#sign(token))) return null;
		const row = await this.#database
			.get()
			.kysely.selectFrom("sessions")
			.innerJoin("users", "users.id", "sessions.user_id")
			.select(["users.id", "name", "role", "banned", "epoch", "sessions.id as session_id", "expires_at"])
			.where("token", "=", token)
			.executeTakeFirst();
		if (row === undefined) return null;
		const renewsAtMs = row.expires_at.getTime() - (SESSION_S - RENEW_AFTER_S) * 1_000;
		if (this.#context.clock.now() < renewsAtMs) return toSignedIn(row, row.session_id, row.expires_at);
		return this.signedIn(new Headers({ authorization: `Bearer ${signedToken}` }));
	}

	/** Creates a session for a user who was authenticated in another way. Returns its bearer token. */
	async createSession(
		userId: string,
		{ headers, ip }: Pick<FastifyRequest, "headers" | "ip">,
	): Promise<string> {
		const { internalAdapter } = await (await this.#load()).accounts.$context;
		const { token } = await internalAdapter.createSession(userId, false, {
			ipAddress: ip,
			userAgent: headers["user-agent"] ?? "",
		});
		const user = await internalAdapter.findUserById(userId);
		if (user !== null) this.#context.onSignIn(user, "one-time link");
		return this.#sign(token);
	}

	/** Whether the account with this session has a password. */
	async hasPassword(headers: Headers): Promise<boolean> {
		const methods = await (await this.#load()).accounts.api.listUserAccounts({ headers });
		return methods.some(({ providerId }) => providerId === "credential");
	}

	/** Sets the first password of the account with this session. */
	async setPassword(headers: Headers, newPassword: string): Promise<void> {
		await (await this.#load()).accounts.api.setPassword({ headers, body: { newPassword } });
	}

	/** Appends the signature to a session's token, as the library does. */
	#sign(token: string): string {
		const signature = createHmac("sha256", this.#context.secret).update(token).digest("base64");
		return `${token}.${signature}`;
	}

	/**
	 * Loads the library on first use. Reloads it after the database worker has restarted or the OpenID endpoints have
	 * changed.
	 */
	async #load(): Promise<Loaded> {
		const { kysely } = this.#database.get();
		const loaded = await this.#loading;
		const endpoints = this.#context.provider?.endpoints;
		if (loaded?.db === kysely && loaded.endpoints === endpoints) return loaded;
		const loading = (async (): Promise<Loaded> => {
			const [{ betterAuth }, { authOptions }] = await importAuthLibrary();
			const options = authOptions(this.#context, kysely);
			return { db: kysely, endpoints, accounts: betterAuth(options) as unknown as BetterAuth };
		})();
		this.#loading = loading;
		loading.catch(() => {
			if (this.#loading === loading) this.#loading = undefined;
		});
		return loading;
	}
}

function toSignedIn(user: SessionUser, sessionId: string, expiresAt: Date): SignedIn | null {
	// The library checks for a ban only when it creates a session.
	if (user.banned === true) return null;
	const role = user.role === "admin" ? "admin" : "user";
	return {
		who: { kind: "user", id: user.id, name: user.name, role, sessionId, epoch: user.epoch ?? 0 },
		expiresAtMs: expiresAt.getTime(),
	};
}
