import { phrase } from "@sensocto/protocol";
import { isOutdated } from "../../../infrastructure/bundled-runtimes.ts";
import { type Finding, notice, type Observations, ok, warning } from "./finding.ts";

/** Checks the age of the bundled Node and PostgreSQL. */
export function checkRuntimes({ now, runtimes, storage }: Observations): Finding {
	const outdated = runtimes().filter((runtime) => isOutdated(runtime, now));
	if (outdated.length === 0)
		return ok(phrase`The server uses no bundled Node or PostgreSQL that is more than four months old.`);
	const names = outdated.map(({ name, published }) => `${name} (${published})`).join(", ");
	// A server's warning would put a banner on every page, although no newer release may exist yet.
	const isServer = storage !== undefined;
	return (isServer ? notice : warning)(
		phrase`Bundled programs are more than four months old, and may lack security fixes: ${names}.`,
		phrase`Upgrade Sensocto, or install Node 26 and PostgreSQL 18 as system packages. Then restart the server.`,
	);
}
