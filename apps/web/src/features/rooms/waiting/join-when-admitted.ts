import type { RoomView } from "@sensocto/protocol";
import { ApiError } from "../../../api/api-error.ts";
import { roomApi } from "../../../api/room-api.ts";

/** Interval between the attempts to join, in ms. */
const RETRY_MS = 2_000;

/**
 * Joins a room by its code. If it has a waiting room, calls `onWaiting` and waits for a host, also through outages.
 * Aborting withdraws the request.
 *
 * @throws ApiError `admission_declined` and the errors of a join, or the signal's reason
 */
export async function joinWhenAdmitted(
	code: string,
	{ onWaiting, signal }: { onWaiting: () => void; signal: AbortSignal },
): Promise<RoomView> {
	for (let isWaiting = false; !signal.aborted; isWaiting = true) {
		try {
			return await roomApi.join(code);
		} catch (error) {
			const { code, status } = ApiError.from(error);
			const isTemporary = status === 0 || status === 429 || status >= 500;
			if (code !== "waiting_for_host" && !(isWaiting && isTemporary)) throw error;
		}
		if (!isWaiting) onWaiting();
		await new Promise((resolve) => {
			setTimeout(resolve, signal.aborted ? 0 : RETRY_MS);
			signal.addEventListener("abort", resolve, { once: true, signal: AbortSignal.timeout(RETRY_MS) });
		});
	}
	// If this fails, the request expires.
	await roomApi.stopWaiting().catch(() => {});
	throw signal.reason;
}
