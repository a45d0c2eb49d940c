import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { type Phrase, phrase } from "@sensocto/protocol";
import { type OpenModeConfig, openTo } from "../open-mode.ts";

/** The reason why a server has closed itself. */
export interface ExposureRecord {
	/** The origin under which the server's page was open. */
	readonly origin: string;
	/** The file that keeps the server closed across restarts. */
	readonly file: string;
}

/** The settings that locate the record, and decide whether it applies. */
export interface ExposureConfig extends OpenModeConfig {
	readonly dataDir: string;
}

/** The record is a file, so that it applies during a database outage and is not replaced by a restore. */
export function exposureFile({ dataDir }: ExposureConfig): string {
	return path.join(dataDir, "exposed.json");
}

/** Returns the stored record. An explicit `AUTH_MODE=open` overrides it. */
export function readExposureRecord(config: ExposureConfig): ExposureRecord | undefined {
	const file = exposureFile(config);
	if (openTo(config).includes("foreign") || !existsSync(file)) return undefined;
	try {
		const { origin } = JSON.parse(readFileSync(file, "utf8"));
		return { origin: new URL(origin).origin, file };
	} catch {
		// A full disk or a power cut can leave the file empty. Its existence is what closes the server.
		return { origin: "?", file };
	}
}

/** Stores a record. The write is synchronous, so that it precedes the response to the request that caused it. */
export function writeExposureRecord({ file, origin }: ExposureRecord, now: number): void {
	const text = JSON.stringify({ origin, at: new Date(now).toISOString() });
	writeFileSync(file, `${text}\n`, { flush: true });
}

/** Describes why the server has closed itself. */
export function closingCause({ origin }: ExposureRecord): Phrase {
	return phrase`The web UI was opened at ${origin} through a proxy that sends no forwarding headers, so every client now needs a credential.`;
}

/** Describes how the operator gets access again. */
export function wayBack({ file }: ExposureRecord): Phrase {
	return phrase`Sign in with the link from sensocto admin --sign-in. To allow access without a token again, remove the proxy or let it send X-Forwarded-For, delete ${file} and restart the server.`;
}
