import { phrase, phraseText } from "@sensocto/protocol";
import type { Check } from "@sensocto/protocol/schemas";
import { checkCertificate } from "./certificate-check.ts";
import { checkBackup, checkClock, checkDisk, checkJobs, checkStorage } from "./data-checks.ts";
import { type Finding, type Observations, warning } from "./finding.ts";
import { checkCalls, checkEmail, checkExposure } from "./network-checks.ts";
import { checkRooms } from "./rooms-check.ts";
import { checkRuntimes } from "./runtime-check.ts";

/** The one list of checks, for `sensocto doctor`, the dashboard and the admins' banner. */
const CHECKS: Readonly<Record<Check["id"], (observations: Observations) => Finding | Promise<Finding>>> = {
	disk: checkDisk,
	storage: checkStorage,
	backup: checkBackup,
	jobs: checkJobs,
	certificate: checkCertificate,
	calls: checkCalls,
	email: checkEmail,
	clock: checkClock,
	exposure: checkExposure,
	runtimes: checkRuntimes,
	rooms: checkRooms,
};

/** Runs all checks. A check that throws is reported as a warning. */
export function runChecks(observations: Observations): Promise<Check[]> {
	const run = async (id: Check["id"]): Promise<Check> => {
		try {
			return checkOf(id, await CHECKS[id](observations));
		} catch (cause) {
			const message = phrase`The check failed: ${(cause as Error).message}`;
			return checkOf(
				id,
				warning(message, phrase`Check the settings and the permissions of the server's account.`),
			);
		}
	};
	return Promise.all((Object.keys(CHECKS) as Check["id"][]).map(run));
}

function checkOf(id: Check["id"], finding: Finding): Check {
	const { message, status } = finding;
	if (finding.status === "ok")
		return { id, status, message: phraseText(message), advice: null, phrases: [message] };
	const { advice } = finding;
	return { id, status, message: phraseText(message), advice: phraseText(advice), phrases: [message, advice] };
}
