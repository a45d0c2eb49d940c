import { SensoctoError } from "@sensocto/protocol";
import { isConnectionLost } from "./connection-lost.ts";

/** Whether an error means that other statements would fail too. */
export function isOutage(error: unknown): boolean {
	if (!(error instanceof SensoctoError)) return isConnectionLost(error);
	return error.code === "storage_unavailable" || error.code === "storage_busy";
}
