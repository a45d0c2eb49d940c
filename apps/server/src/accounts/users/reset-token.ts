import { randomBytes } from "node:crypto";
import { HOUR_MS } from "@sensocto/protocol";
import type { Kysely } from "kysely";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";

/** The prefix under which better-auth looks up the token of `POST /api/auth/reset-password`. */
const PREFIX = "reset-password:";

/** Creates the token of a password reset link without sending an email. It replaces the user's earlier links. */
export async function createResetToken(kysely: Kysely<Schema>, userId: string, now: number): Promise<string> {
	const token = randomBytes(24).toString("hex");
	await kysely
		.deleteFrom("verifications")
		.where("value", "=", userId)
		.where("identifier", "like", `${PREFIX}%`)
		.execute();
	await kysely
		.insertInto("verifications")
		.values({
			id: uuidV7(now),
			identifier: PREFIX + token,
			value: userId,
			expires_at: new Date(now + HOUR_MS),
		})
		.execute();
	return token;
}
