import { randomBytes } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import type { Config } from "../../config.ts";
import type { Machine } from "./machine.ts";
import { RELAY_PORT, RELAY_UNIT, turnUrls } from "./plan-turn.ts";

/** Long enough for a relay that has just been started. */
const TIMEOUT_MS = 5_000;
const RESEND_MS = 250;

/** The start of a TURN Allocate request without attributes: type, length and magic cookie (RFC 8656). */
const ALLOCATE = Buffer.from("000300002112a442", "hex");

/** Whether browsers are sent to the relay that the installer has set up, although it does not respond. */
export async function isOwnRelayDown(machine: Machine, { publicOrigin, settings }: Config): Promise<boolean> {
	if (publicOrigin === undefined || machine.read(RELAY_UNIT) === undefined) return false;
	const ownUrls = turnUrls(new URL(publicOrigin).hostname).split(",");
	if (!settings.TURN_URLS.some((url) => ownUrls.includes(url))) return false;
	// A machine behind NAT often cannot reach its own public address.
	return !(await respondsToTurn(["127.0.0.1", ...machine.addresses()]));
}

/** Sends requests without credentials, which a relay rejects. The unit's state would miss a relay that waits for its port. */
async function respondsToTurn(addresses: readonly string[]): Promise<boolean> {
	const request = Buffer.concat([ALLOCATE, randomBytes(12)]);
	const socket = createSocket("udp4");
	const resend = setInterval(() => {
		// A request that cannot be sent gets no response.
		for (const address of addresses) socket.send(request, RELAY_PORT, address, () => {});
	}, RESEND_MS);
	try {
		await once(socket, "message", { signal: AbortSignal.timeout(TIMEOUT_MS) });
		return true;
	} catch {
		return false; // The timeout has passed.
	} finally {
		clearInterval(resend);
		socket.close();
	}
}
