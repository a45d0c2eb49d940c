import { createHmac, hash, timingSafeEqual } from "node:crypto";
import { HOUR_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { z } from "zod";
import type { Person } from "../../policy/identity.ts";

/** The claims of a viewer token: the view's id and its sensors (null for all). */
export interface ViewerClaims {
	readonly viewId: string;
	readonly sensors: readonly string[] | null;
	/**
	 * For each of `sensors`, the {@link ownerTag} when the token was created, or null if the creator could not see the
	 * sensor. The token does not cover a sensor that has since passed to another owner.
	 */
	readonly owners?: readonly (string | null)[] | undefined;
	/** The token's creator, whose permissions limit the token. Absent if the creator may see everything. */
	readonly person?: Person | undefined;
	/** Name of the credential that created the token; revoking it revokes the token. */
	readonly credential: string | null;
	/** Expiry in server time, in ms. */
	readonly expiresAt: number;
}

/** Lifetime of a viewer token, in ms. */
export const VIEWER_TOKEN_MS = HOUR_MS;

const claimsSchema = z.object({
	viewId: z.string(),
	sensors: z.array(z.string()).nullable(),
	owners: z.array(z.string().nullable()).optional(),
	person: z
		.object({
			id: z.string(),
			role: z.enum(["user", "admin", "guest"]),
			hostsAllRooms: z.literal(true).optional(),
		})
		.optional(),
	credential: z.string().nullable(),
	expiresAt: z.number(),
});

/** Returns a short digest of a sensor's owner. */
export const ownerTag = ({ owner }: { owner: string | null }): string =>
	hash("sha256", owner ?? "", "base64url").slice(0, 8);

/** Signs and verifies the tokens of `viewer:data:<token>` topics (HMAC-SHA-256). */
export class ViewerTokens {
	readonly #secret: string;
	readonly #clock: Clock;

	constructor(secret: string, clock: Clock) {
		this.#secret = secret;
		this.#clock = clock;
	}

	/** Creates a token that is valid for one hour. */
	sign(
		viewId: string,
		sensors: readonly string[] | null,
		person?: Person,
		credential: string | null = null,
		owners?: ViewerClaims["owners"],
	): { token: string; expiresAt: number } {
		const expiresAt = this.#clock.now() + VIEWER_TOKEN_MS;
		const body = Buffer.from(
			JSON.stringify({ viewId, sensors, owners, person, credential, expiresAt }),
		).toString("base64url");
		return { token: `${body}.${this.#signature(body).toString("base64url")}`, expiresAt };
	}

	/** Returns the claims of an unexpired token that this server signed, otherwise null. */
	verify(token: string): ViewerClaims | null {
		const [body, signature, ...rest] = token.split(".");
		if (body === undefined || signature === undefined || rest.length > 0) return null;
		const expected = this.#signature(body);
		const given = Buffer.from(signature, "base64url");
		if (given.length !== expected.length || !timingSafeEqual(given, expected)) return null;
		const claims = claimsSchema.parse(JSON.parse(Buffer.from(body, "base64url").toString()));
		return claims.expiresAt > this.#clock.now() ? claims : null;
	}

	#signature(body: string): Buffer {
		return createHmac("sha256", this.#secret).update(`viewer:${body}`).digest();
	}
}
