import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { findInstalled, requireInstalled } from "./installed-programs.ts";

const ACCOUNT = { uid: 65_534, gid: 65_533 };

describe.skipIf(process.platform === "win32")("an installed PostgreSQL", () => {
	let directory: string;

	beforeAll(() => {
		directory = mkdtempSync(path.join(tmpdir(), "sensocto-installed-"));
		chmodSync(directory, 0o755);
	});
	afterAll(() => rmSync(directory, { recursive: true, force: true }));

	/** A folder whose `postgres` prints this. */
	function folder(name: string, says: string, programs = ["postgres", "initdb"]): string {
		const made = path.join(directory, name);
		mkdirSync(made, { recursive: true });
		for (const program of programs)
			writeFileSync(path.join(made, program), `#!/bin/sh\necho '${says}'\n`, { mode: 0o755 });
		return made;
	}

	it("is found on PATH after an older version, and preferably in the standard folders", () => {
		const older = folder("older", "postgres (PostgreSQL) 15.18 (Debian 15.18-0+deb12u1)");
		const right = folder("right", "postgres (PostgreSQL) 18.6");
		const standard = folder("usual", "postgres (PostgreSQL) 18.4 (Debian 18.4-1.pgdg13+1)");
		const search = ["", "relative", "/nowhere", older, right].join(path.delimiter);
		expect(findInstalled(undefined, { standardFolders: ["/nowhere"], path: search })).toBe(right);
		expect(findInstalled(undefined, { standardFolders: ["/nowhere", standard], path: search })).toBe(
			standard,
		);
		expect(findInstalled(undefined, { standardFolders: [], path: older })).toBeUndefined();
	});

	it("is skipped if it is client-only or the database account cannot access it", () => {
		const client = folder("client", "postgres (PostgreSQL) 18.6", ["psql"]);
		const closed = folder("closed/bin", "postgres (PostgreSQL) 18.6");
		chmodSync(path.dirname(closed), 0o700);
		expect(findInstalled(ACCOUNT, { standardFolders: [client, closed], path: closed })).toBeUndefined();
		expect(findInstalled(undefined, { standardFolders: [client, closed], path: "" })).toBe(closed);
	});

	it("is taken from POSTGRES_BIN, with an error if that folder is unusable", () => {
		const right = folder("named", "postgres (PostgreSQL) 18.6");
		expect(requireInstalled(right, undefined)).toBe(right);
		const older = folder("named-older", "postgres (PostgreSQL) 15.18");
		expect(() => requireInstalled(older, undefined)).toThrow(
			/POSTGRES_BIN=.*expected .* PostgreSQL 18 binaries, but it has version 15\. Correct it/,
		);
		expect(() => requireInstalled(directory, undefined)).toThrow(/it has no executable postgres/);
		const closed = folder("named-closed/bin", "postgres (PostgreSQL) 18.6");
		chmodSync(path.dirname(closed), 0o700);
		expect(() => requireInstalled(closed, ACCOUNT)).toThrow(/uid 65534.*cannot access/);
		const broken = folder("named-broken", "");
		writeFileSync(path.join(broken, "postgres"), "#!/bin/sh\necho 'no libpq' >&2; exit 127\n");
		expect(() => requireInstalled(broken, undefined)).toThrow(/--version fails: .*no libpq/s);
	});
});
