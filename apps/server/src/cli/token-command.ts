import { parseArgs } from "node:util";
import { DAY_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { TokenStore } from "../accounts/tokens/token-store.ts";
import { OPEN } from "../policy/identity.ts";
import { requireDatabase, warnOfNewDatabase, withDatabase } from "../start/with-database.ts";
import { AuditLog } from "../storage/audit/audit-log.ts";

const DEFAULT_DAYS = 14;

/** Maximum lifetime of a token: 100 years. */
const MAX_DAYS = 36_525;

/** `sensocto token …`: creates and revokes access tokens. Returns the exit code. */
export async function tokenCommand(args: readonly string[]): Promise<number> {
	const { positionals, values } = parseArgs({
		args: [...args],
		allowPositionals: true,
		options: { days: { type: "string", default: String(DEFAULT_DAYS) }, "no-expiry": { type: "boolean" } },
	});
	const [action, subject] = positionals;
	const days = Number(values.days);
	if (
		(action !== "create" && action !== "revoke") ||
		subject === undefined ||
		!(days > 0 && days <= MAX_DAYS)
	) {
		console.error(
			`Usage: sensocto token create NAME [--days N | --no-expiry] | sensocto token revoke ID (N: above 0, at most ${MAX_DAYS})`,
		);
		return 64;
	}
	if (action === "revoke") requireDatabase();
	else warnOfNewDatabase();
	return withDatabase(async (database) => {
		const tokens = new TokenStore({ get: () => database }, systemClock);
		if (action === "revoke") {
			const revoked = await tokens.revoke(subject);
			console.log(revoked ? "The token is revoked." : "There is no valid token with this id.");
			return revoked ? 0 : 1;
		}
		const ttlMs = values["no-expiry"] ? Number.POSITIVE_INFINITY : days * DAY_MS;
		const { id, secret, expiresAtMs } = await tokens.issue({ purpose: "api", subject, ttlMs });
		await new AuditLog({ clock: systemClock, log: console }, { get: () => database }).write(OPEN, {
			action: "create a token",
			entity: "tokens",
			entityId: id,
			changes: { name: subject },
		});
		const validity = values["no-expiry"]
			? "never expires"
			: `valid until ${new Date(expiresAtMs).toISOString()}`;
		console.log(`${secret}\n\nid ${id}, for ${subject}, ${validity}. The token is shown only once.`);
		return 0;
	});
}
