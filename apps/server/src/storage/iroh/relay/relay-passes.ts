import { createHmac, scryptSync } from "node:crypto";
import { isExpired, type RoomTicket } from "@sensocto/peer";
import { isSameSecret } from "../../../infrastructure/same-secret.ts";

/** The room for which a ticket holder may use a relay, and the end of that permission. */
export type RelayPass = Pick<RoomTicket, "expires_at" | "room_id">;

/** Signs and verifies the passes that ticket holders present instead of a relay's token. */
export class RelayPasses {
	readonly #key: Buffer;

	constructor(token: string) {
		// The holder of a pass could test guesses of the token offline, so each guess must be expensive.
		this.#key = scryptSync(token, "sensocto relay pass 1", 32);
	}

	sign({ expires_at, room_id }: RelayPass): string {
		const content = `${expires_at}.${room_id}`;
		return `${content}.${createHmac("sha256", this.#key).update(content).digest("base64url")}`;
	}

	/** Returns undefined if the pass is forged or has expired. @param now In ms since 1970. */
	read(text: string, now: number): RelayPass | undefined {
		const [expiry, room_id = ""] = text.split(".", 2);
		const pass = { expires_at: Number(expiry), room_id };
		return isSameSecret(text, this.sign(pass)) && !isExpired(pass, now) ? pass : undefined;
	}
}
