import type { PeerHost } from "@sensocto/peer";
import { deviceStorage } from "../../api/browser-storage.ts";

const KEY = "sensocto:peer-relay";
const TIMEOUT_MS = 5_000;

/** Returns the settings of the page's host, or undefined if it has no relay. @throws Error if it is unreachable */
export async function readHost(): Promise<PeerHost | undefined> {
	const response = await fetch("/api/peer", { signal: AbortSignal.timeout(TIMEOUT_MS) });
	if (response.status === 404) return undefined;
	if (!response.ok) throw new Error(`HTTP ${response.status}`);
	return response.json();
}

/** Returns the URL of the host's relay, or undefined if it has none. A link cannot choose another. */
export async function findRelay(): Promise<string | undefined> {
	try {
		const host = await readHost();
		if (host === undefined) return undefined;
		deviceStorage.set(KEY, host.relay_url ?? undefined);
		return host.relay_url ?? location.origin;
	} catch {
		// The page has come from the cache.
		return deviceStorage.get(KEY) ?? location.origin;
	}
}

/** Returns whether the page's host responds. */
export function isHostUp(): Promise<boolean> {
	return readHost().then(
		() => true,
		() => false,
	);
}
