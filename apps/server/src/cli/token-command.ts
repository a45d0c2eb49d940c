import { parseArgs } from "node:util";
import { DAY_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { TokenStore } from "../accounts/tokens/token-store.ts";
import { OPEN } from "../policy/identity.ts";
import { requireDatabase, warnOfNewDatabase, withDatabase } from "../start/with-database.ts";
import { AuditLog } from "../storage/audit/audit-log.ts";

/** Maximum lifetime of a token: 100 years. */
const MAX_DAYS = 36_525;

/** `sensocto token …`: creates and revokes access tokens, and removes their expiry. Returns the exit code. */
export async function tokenCommand(args: readonly string[]): Promise<number> {
	const { positionals, values } = parseArgs({
		args: [...args],
		allowPositionals: true,
		options: { days: { type: "string" }, "no-expiry": { type: "boolean" }, commands: { type: "boolean" } },
	});
	const [action, subject] = positionals;
	const days = values.days === undefined || values["no-expiry"] ? null : Number(values.days);
	if (
		(action !== "create" && action !== "keep" && action !== "revoke") ||
		subject === undefined ||
		(days !== null && !(days > 0 && days <= MAX_DAYS))
	) {
		console.error(
			`Usage: sensocto token create NAME [--days N | --no-expiry] [--commands] | sensocto token keep ID | sensocto token revoke ID (N: above 0, at most ${MAX_DAYS})`,
		);
		return 64;
	}
	if (action === "create") warnOfNewDatabase();
	else requireDatabase();
	return withDatabase(async (database) => {
		const tokens = new TokenStore({ get: () => database }, systemClock);
		const audit = new AuditLog({ clock: systemClock, log: console }, { get: () => database });
		if (action !== "create") {
			const isFound = await (action === "keep" ? tokens.removeExpiry(subject) : tokens.revoke(subject));
			if (isFound && action === "keep")
				await audit.write(OPEN, { action: "remove a token's expiry", entity: "tokens", entityId: subject });
			const result = action === "keep" ? "The token no longer expires." : "The token is revoked.";
			console.log(isFound ? result : "There is no valid token with this id.");
			return isFound ? 0 : 1;
		}
		const ttlMs = (days ?? Number.POSITIVE_INFINITY) * DAY_MS;
		const claims = values.commands ? { may_command: true } : {};
		const { id, secret, expiresAtMs } = await tokens.issue({ purpose: "api", subject, ttlMs, claims });
		await audit.write(OPEN, {
			action: "create a token",
			entity: "tokens",
			entityId: id,
			changes: { name: subject, ...claims },
		});
		const validity = days === null ? "never expires" : `valid until ${new Date(expiresAtMs).toISOString()}`;
		console.log(`${secret}\n\nid ${id}, for ${subject}, ${validity}. The token is shown only once.`);
		return 0;
	});
}
