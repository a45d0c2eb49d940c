import { createHmac, randomBytes } from "node:crypto";
import { SensoctoError } from "@sensocto/protocol";
import type { FastifyRequest } from "fastify";
import { makeJoinCode, readJoinCode } from "../../domain/rooms/join-code.ts";
import { type Identity, isGuestId } from "../../policy/identity.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import { credentialOf } from "../credentials.ts";
import type { GuestUserStore } from "../guests/guest-user-store.ts";
import { type Guests, signInOf } from "../guests/guests.ts";
import type { Me } from "../me.ts";
import { secretOf, type TokenStore } from "../tokens/token-store.ts";
import type { Auth } from "../users/auth.ts";
import type { SignInLimits } from "../users/sign-in-limits.ts";

/** Number of characters of a short code, each with 5 random bits. */
const SHORT_LENGTH = 12;

/** The audit action for a new code. */
export const CODE_CREATED = "create a sign-in code";

type NewDevice = Pick<FastifyRequest, "headers" | "ip">;

/** Dependencies of {@link SignInCodes}. */
export interface SignInCodesContext {
	readonly audit: Pick<AuditLog, "write">;
	readonly auth: Pick<Auth, "createSession">;
	readonly guests: Pick<Guests, "byToken">;
	readonly guestStore: Pick<GuestUserStore, "addDevice">;
	readonly limits: Pick<SignInLimits, "newCode" | "typedCode">;
	readonly me: Pick<Me, "personId">;
	/** The server's signing secret. */
	readonly secret: string;
	readonly tokens: Pick<TokenStore, "issue" | "redeem">;
}

/**
 * One-time codes with which a person signs in on another device, with the same rights.
 *
 * A code has a short form for people, and a long one for apps. The long form is a keyed hash of the short one. The short
 * form can therefore be guessed only under its rate limit, and not from a copy of the database.
 */
export class SignInCodes {
	readonly #context: SignInCodesContext;

	constructor(context: SignInCodesContext) {
		this.#context = context;
	}

	/** Creates a code that is revoked with the caller's sign-in. @throws SensoctoError `forbidden`, `too_many_attempts` */
	async create(who: Identity, ttlMs: number): Promise<{ short: string; long: string; expiresAtMs: number }> {
		const { audit, limits, me, tokens } = this.#context;
		// An access token must not create a session, which would outlive the token's revocation.
		if (who.kind === "token") throw new SensoctoError("forbidden");
		const personId = await me.personId(who);
		limits.newCode(personId);
		const short = makeJoinCode(randomBytes, SHORT_LENGTH);
		const { expiresAtMs, secret } = await tokens.issue({
			purpose: "session",
			subject: who.kind === "guest" ? signInOf(who) : personId,
			parent: credentialOf(who, () => true),
			bytes: this.#bytesOf(short),
			ttlMs,
		});
		const entity = who.kind === "guest" ? "guests" : "users";
		await audit.write(who, { action: CODE_CREATED, entity, entityId: personId });
		return { short, long: secret, expiresAtMs };
	}

	/** Uses a code in its long form. Returns the new device's token, or null if the code is invalid. */
	async useLong(code: string, device: NewDevice): Promise<string | null> {
		const { audit, auth, guests, guestStore, tokens } = this.#context;
		const subject = await tokens.redeem(code, "session");
		if (subject === undefined) return null;
		// A new session writes its own audit entry.
		if (!isGuestId(subject)) return auth.createSession(subject, device);
		const token = await guestStore.addDevice(subject, device.headers["user-agent"]);
		const guest = token === null ? null : guests.byToken(token);
		if (guest === null) return null;
		const changes = { method: "one-time link" };
		await audit.write(guest, { action: "sign in", entity: "guests", entityId: guest.id, changes });
		return token;
	}

	/** Uses a code as a person has typed it. @throws SensoctoError `invalid_sign_in_code`, `too_many_attempts` */
	async useShort(typed: string, device: NewDevice): Promise<string> {
		const refund = this.#context.limits.typedCode(device.ip);
		const short = readJoinCode(typed, SHORT_LENGTH);
		const token = short === null ? null : await this.useLong(secretOf(this.#bytesOf(short)), device);
		if (token === null) throw new SensoctoError("invalid_sign_in_code");
		refund();
		return token;
	}

	#bytesOf(short: string): Buffer {
		return createHmac("sha256", this.#context.secret).update(`sign-in code:${short}`).digest();
	}
}
