import { createHmac } from "node:crypto";
import { SensoctoError } from "@sensocto/protocol";
import type { Auth as BetterAuth } from "better-auth";
import type { FastifyRequest } from "fastify";
import type { Kysely } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { pinOwnImports } from "../../infrastructure/own-code.ts";
import type { User } from "../../policy/identity.ts";
import type { AuthContext } from "./auth-options.ts";
import type { Endpoints } from "./openid-provider.ts";

/** Imports the authentication library. The first call blocks the event loop for about half a second. */
export function importAuthLibrary() {
	pinOwnImports();
	return Promise.all([import("better-auth"), import("./auth-options.ts")]);
}

/** A signed-in user, with the fields that the web UI shows. */
export interface SignedIn {
	readonly who: User;
	readonly expiresAtMs: number;
	readonly email: string;
	readonly image: string | null;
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
		if (found === null) return null;
		const { session } = found;
		const user: typeof found.user & { role?: string; banned?: boolean; epoch?: number } = found.user;
		// The library checks for a ban only when it creates a session.
		if (user.banned === true) return null;
		const role = user.role === "admin" ? "admin" : "user";
		return {
			who: {
				kind: "user",
				id: user.id,
				name: user.name,
				role,
				sessionId: session.id,
				epoch: user.epoch ?? 0,
			},
			expiresAtMs: session.expiresAt.getTime(),
			email: user.email,
			image: user.image ?? null,
		};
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
		const signature = createHmac("sha256", this.#context.secret).update(token).digest("base64");
		return `${token}.${signature}`;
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
