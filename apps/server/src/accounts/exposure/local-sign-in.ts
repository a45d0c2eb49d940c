import { HOUR_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { TokenStore } from "../tokens/token-store.ts";
import type { UserStore } from "../users/user-store.ts";

/** Creates a one-time code that signs in the local user, who owns the data of open mode and has no password. */
export async function createLocalSignIn(
	database: DatabaseRef,
	clock: Clock,
	users: Pick<UserStore, "localOwner">,
): Promise<string> {
	const subject = await users.localOwner();
	const tokens = new TokenStore(database, clock);
	const { secret } = await tokens.issue({ purpose: "session", subject, ttlMs: HOUR_MS });
	return secret;
}
