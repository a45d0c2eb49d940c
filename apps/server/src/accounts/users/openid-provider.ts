import { isDeepStrictEqual } from "node:util";
import { HOUR_MS, isRecord, SensoctoError } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { createRemoteJWKSet } from "jose";
import type { Logger } from "pino";
import { z } from "zod";
import { Job } from "../../infrastructure/job.ts";

export const GOOGLE_ISSUER = "https://accounts.google.com";

/**
 * Google's endpoints are hard-coded, so that a server with the default provider needs no discovery request at startup.
 */
const GOOGLE_ENDPOINTS: Endpoints = {
	authorization_endpoint: "https://accounts.google.com/o/oauth2/v2/auth",
	token_endpoint: "https://oauth2.googleapis.com/token",
	jwks_uri: "https://www.googleapis.com/oauth2/v3/certs",
	userinfo_endpoint: "https://openidconnect.googleapis.com/v1/userinfo",
	token_endpoint_auth_methods_supported: ["client_secret_post"],
};

/** The provider's id in the API, the callback URL and the database, whichever provider is configured. */
export const PROVIDER_ID = "google";

/** Client authentication methods, in order of preference. */
const CLIENT_METHODS = ["client_secret_basic", "client_secret_post"];

const REQUEST_TIMEOUT_MS = 5_000;
const TOKEN_TIMEOUT_MS = 15_000;
const REFRESH_MS = HOUR_MS;
const CLOCK_TOLERANCE_S = 60;

/** Provider metadata, as in OpenID Connect Discovery 1.0, section 3. */
const metadataSchema = z.object({
	issuer: z.string(),
	authorization_endpoint: z.url(),
	token_endpoint: z.url(),
	jwks_uri: z.url(),
	userinfo_endpoint: z.url().optional(),
	token_endpoint_auth_methods_supported: z.array(z.string()).optional(),
});

/** URLs of an OpenID provider, and how its token endpoint authenticates clients. */
export type Endpoints = Readonly<Omit<z.infer<typeof metadataSchema>, "issuer">>;

/** Configuration of an {@link OpenIdProvider}. */
export interface OpenIdOptions {
	readonly clientId: string;
	readonly clientSecret: string;
	readonly issuer: string;
	/** The name that users see. */
	readonly name?: string | undefined;
	/** Email domains whose addresses count as verified whatever the provider reports. `*` matches all. */
	readonly trustedDomains?: readonly string[];
	/** Endpoints that take precedence over discovered ones. */
	readonly overrides: Partial<Endpoints>;
	readonly clock: Clock;
	readonly log: Logger;
}

/** A user as identified by the provider. */
export type OpenIdUser = {
	readonly id: string;
	/** Empty if the provider sent none. */
	readonly email: string;
	readonly emailVerified: boolean;
	readonly name: string;
	readonly image: string | undefined;
};

/** The tokens of one sign-in. */
export interface OpenIdTokens {
	readonly idToken?: string | undefined;
	readonly accessToken?: string | undefined;
}

/** The result of the authorization request. */
export interface AuthorizationCode {
	readonly code: string;
	readonly redirectURI: string;
	readonly codeVerifier?: string | undefined;
}

/** A failed sign-in. The browser receives `code`, and the log receives the message. */
export class OpenIdError extends Error {
	readonly code: string;

	constructor(code: string, message: string) {
		super(message);
		this.code = code;
	}
}

/** Discovers an OpenID provider's endpoints, keeps its keys current and verifies ID tokens. An outage affects only OpenID sign-ins. */
export class OpenIdProvider implements Worker {
	readonly options: OpenIdOptions;
	readonly name: string;
	/** The issuer's URL without a trailing slash, which operators write either way. */
	readonly issuer: string;
	readonly refresh: Job;
	/** Undefined until discovery has succeeded. Replaced only when a URL changes. */
	endpoints: Endpoints | undefined;
	#issuer: string;
	#keys: ReturnType<typeof createRemoteJWKSet> | undefined;
	readonly #needsDiscovery: boolean;

	constructor(options: OpenIdOptions) {
		this.options = options;
		this.name =
			options.name ?? (options.issuer === GOOGLE_ISSUER ? "Google" : new URL(options.issuer).hostname);
		this.issuer = options.issuer.replace(/\/$/, "");
		this.#issuer = options.issuer;
		this.refresh = new Job({ name: "Refresh the OpenID provider's keys", everyMs: REFRESH_MS, ...options });
		const known = { ...(options.issuer === GOOGLE_ISSUER && GOOGLE_ENDPOINTS), ...options.overrides };
		this.endpoints = metadataSchema.omit({ issuer: true }).safeParse(known).data;
		this.#needsDiscovery = this.endpoints === undefined;
	}

	start(scope: Scope): void {
		// Already logged; the next sign-in tries again.
		this.ready().catch(() => {});
		this.refresh.start(scope, async () => {
			if (this.#needsDiscovery) await this.#discover();
			await this.#keys?.reload();
		});
	}

	/** Resolves when the endpoints are known. @throws SensoctoError `provider_unavailable` */
	async ready(): Promise<void> {
		if (this.endpoints !== undefined) return;
		await this.#discover().catch((error: unknown) => {
			this.options.log.warn({ err: error, issuer: this.options.issuer }, "OpenID discovery failed");
			throw new SensoctoError("provider_unavailable");
		});
	}

	/**
	 * Exchanges an authorization code for tokens. A provider lists the methods of all its clients, but may accept only the
	 * one that this client registered, so the next method is tried if the first is rejected.
	 * @throws OpenIdError
	 */
	async exchange(code: AuthorizationCode): Promise<OpenIdTokens> {
		const listed = this.endpoints!.token_endpoint_auth_methods_supported;
		const supported = CLIENT_METHODS.filter((method) => listed?.includes(method));
		const methods = supported.length > 0 ? supported : CLIENT_METHODS;
		for (const method of methods) {
			const response = await this.#requestTokens(code, method);
			const json: unknown = await response.json().catch(() => undefined);
			const body = isRecord(json) ? json : {};
			if (response.ok) return { idToken: text(body.id_token), accessToken: text(body.access_token) };
			if (response.status === 401 || body.error === "invalid_client") continue;
			throw new OpenIdError(
				response.status === 400 ? "invalid_code" : "provider_unavailable",
				`the token endpoint returned status ${response.status} ${text(body.error)} ${text(body.error_description)}`.trim(),
			);
		}
		throw new OpenIdError(
			"invalid_client",
			`the provider rejected ${methods.join(" and ")}; check GOOGLE_CLIENT_ID and GOOGLE_CLIENT_SECRET`,
		);
	}

	/** Verifies the tokens of a sign-in. Returns null, and logs the cause, if they do not identify a user. */
	async identify(tokens: OpenIdTokens): Promise<OpenIdUser | null> {
		const { log, trustedDomains = [] } = this.options;
		try {
			const claims = await this.#verify(tokens.idToken ?? "");
			const hasEmail = text(claims.email) !== "";
			const profile =
				hasEmail && claims.email_verified != null
					? claims
					: await this.#userInfo(claims.sub, tokens.accessToken).catch((error: Error) => {
							if (!hasEmail) throw error;
							// A linked account or a trusted domain needs no verified address.
							log.warn({ problem: error.message }, "the OpenID UserInfo request failed");
							return claims;
						});
			const email = text(profile.email) || text(claims.email);
			const domain = /@([^@]+)$/.exec(email)?.[1]?.toLowerCase();
			const isTrusted =
				domain !== undefined && trustedDomains.some((each) => each === "*" || each === domain);
			return {
				id: text(claims.sub),
				email,
				// Some providers send the claim as a string.
				emailVerified: isTrusted || profile.email_verified === true || profile.email_verified === "true",
				name: text(profile.name) || text(claims.name) || email.replace(/@.*/, ""),
				image: text(profile.picture) || text(claims.picture) || undefined,
			};
		} catch (error) {
			log.warn({ problem: (error as Error).message }, "rejected an OpenID sign-in");
			return null;
		}
	}

	async #requestTokens(
		{ code, codeVerifier, redirectURI }: AuthorizationCode,
		method: string,
	): Promise<Response> {
		const { clientId, clientSecret } = this.options;
		const isBasic = method === "client_secret_basic";
		// RFC 6749, section 2.3.1.
		const credentials = btoa(`${formEncode(clientId)}:${formEncode(clientSecret)}`);
		return fetch(this.endpoints!.token_endpoint, {
			method: "POST",
			headers: { accept: "application/json", ...(isBasic && { authorization: `Basic ${credentials}` }) },
			body: new URLSearchParams({
				grant_type: "authorization_code",
				code,
				redirect_uri: redirectURI,
				...(codeVerifier !== undefined && { code_verifier: codeVerifier }),
				...(!isBasic && { client_id: clientId, client_secret: clientSecret }),
			}),
			// A redirect could send the secret to another host.
			redirect: "manual",
			signal: AbortSignal.timeout(TOKEN_TIMEOUT_MS),
		}).catch((error: Error) => {
			throw new OpenIdError(
				"provider_unavailable",
				`the token request failed: ${error.cause ?? error.message}`,
			);
		});
	}

	async #verify(idToken: string): Promise<Record<string, unknown>> {
		const jose = await import("jose");
		this.#keys ??= jose.createRemoteJWKSet(new URL(this.endpoints!.jwks_uri));
		const { payload } = await jose.jwtVerify(idToken, this.#keys, {
			// Google issues tokens with and without the scheme.
			issuer: this.#issuer === GOOGLE_ISSUER ? [GOOGLE_ISSUER, "accounts.google.com"] : this.#issuer,
			audience: this.options.clientId,
			clockTolerance: CLOCK_TOLERANCE_S,
			requiredClaims: ["sub"],
		});
		return payload;
	}

	async #userInfo(subject: unknown, accessToken = ""): Promise<Record<string, unknown>> {
		if (this.endpoints?.userinfo_endpoint === undefined) await this.#discover();
		const url = this.endpoints?.userinfo_endpoint;
		if (url === undefined) return {};
		const profile = await getJson(url, { authorization: `Bearer ${accessToken}` });
		// OpenID Connect Core 1.0, section 5.3.2.
		if (!isRecord(profile) || profile.sub !== subject)
			throw new Error("UserInfo describes a different user than the ID token");
		return profile;
	}

	async #discover(): Promise<void> {
		const base = this.issuer;
		const { issuer, ...discovered } = metadataSchema.parse(
			await getJson(`${base}/.well-known/openid-configuration`),
		);
		if (issuer.replace(/\/$/, "") !== base) throw new Error(`the provider reports the issuer ${issuer}`);
		this.#issuer = issuer;
		const endpoints = { ...discovered, ...this.options.overrides };
		if (isDeepStrictEqual(endpoints, this.endpoints)) return;
		this.endpoints = endpoints;
		this.#keys = undefined;
	}
}

const text = (value: unknown): string => (typeof value === "string" ? value : "");

const formEncode = (value: string): string => new URLSearchParams({ "": value }).toString().slice(1);

async function getJson(url: string, headers: Record<string, string> = {}): Promise<unknown> {
	const response = await fetch(url, { headers, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
	if (!response.ok) throw new Error(`${url} returned status ${response.status}`);
	return response.json();
}
