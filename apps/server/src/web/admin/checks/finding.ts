import type { DashboardJob, Phrase } from "@sensocto/protocol";
import type { BackupStatus, Check, StorageState } from "@sensocto/protocol/schemas";
import type { ExposureRecord } from "../../../accounts/exposure/exposure-record.ts";
import type { BundledRuntime } from "../../../infrastructure/bundled-runtimes.ts";
import type { MissingDisk } from "../../../infrastructure/data-disk.ts";
import { isLoopback } from "../../../infrastructure/network-addresses.ts";
import type { Config } from "../../../part.ts";
import type { RoomHealth } from "../../../storage/documents/document-health.ts";

/** What a check has found. Every problem comes with advice. */
export type Finding =
	| { readonly status: "ok"; readonly message: Phrase }
	| { readonly status: Exclude<Check["status"], "ok">; readonly message: Phrase; readonly advice: Phrase };

export const ok = (message: Phrase): Finding => ({ status: "ok", message });
export const notice = (message: Phrase, advice: Phrase): Finding => ({ status: "notice", message, advice });
export const warning = (message: Phrase, advice: Phrase): Finding => ({ status: "warning", message, advice });
export const error = (message: Phrase, advice: Phrase): Finding => ({ status: "error", message, advice });

/** The certificate that an HTTPS server presented, or the reason why the connection failed. */
export type ServedCertificate =
	{ readonly validFrom: number; readonly validTo: number } | { readonly failure: string };

/** The input of the checks. A running server and `sensocto doctor` each fill in what they can observe. */
export interface Observations {
	readonly config: Config;
	readonly now: number;
	readonly backups: Pick<BackupStatus, "backups"> & Partial<BackupStatus>;
	/** Returns the bundled runtimes in use. It throws if the machine has no PostgreSQL. */
	readonly runtimes: () => readonly BundledRuntime[];
	/** Undefined if no server is observed. */
	readonly storage?: { readonly state: StorageState; readonly lost: number };
	readonly jobs?: readonly DashboardJob[];
	readonly remoteRooms?: readonly (Pick<RoomHealth, "forMs" | "state"> & { readonly name: string })[];
	readonly missingDisk?: MissingDisk | undefined;
	readonly databaseFailure?: string | undefined;
	readonly otherDatabases?: readonly string[];
	/** When an existing installation got automatic backups, in ms since 1970. */
	readonly upgradedAt?: number | undefined;
	/** The time of the last run, if the clock contradicts it. */
	readonly lastRunAt?: number | undefined;
	readonly clockSkewMs?: number | undefined;
	/** Set if the server has closed itself. */
	readonly exposure?: ExposureRecord | undefined;
	readonly callFailure?: string | undefined;
	/** Whether the relay that `sensocto install` has set up does not respond. */
	readonly isRelayDown?: boolean;
	readonly mailFailure?: string | undefined;
	readonly publicCertificate?: ServedCertificate | undefined;
}

/** Whether the settings show that people reach the server through a proxy, a tunnel or a public name. */
export function isPublished({ publicOrigin, settings }: Config): boolean {
	const hasPublicName = publicOrigin !== undefined && !isLoopback(new URL(publicOrigin).hostname);
	return hasPublicName || settings.TRUSTED_PROXIES.length > 0;
}

/** Formats a time for a message, in a form that needs no translation: "2026-05-20 14:30 UTC". */
export const timeText = (ms: number): string =>
	`${new Date(ms).toISOString().slice(0, 16).replace("T", " ")} UTC`;
