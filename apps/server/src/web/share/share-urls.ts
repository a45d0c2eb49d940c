import { isIP } from "node:net";
import { isLoopback, localName, networkAddresses } from "../../infrastructure/network-addresses.ts";

/** The URLs at which other devices reach the platform, such as `https://192.168.1.20:4443`. */
export interface ShareUrls {
	/** The URL for phones, or null if this machine is not on a network. */
	readonly address: string | null;
	/** URLs with the machine's host name, which not every phone can resolve. */
	readonly names: readonly string[];
	/** URLs on this machine's other networks. */
	readonly others: readonly string[];
}

/** Path of the page where guests join without a room code. Uppercase, because that gives a smaller QR code. */
export const WELCOME_PATH = "/R";

/** The IP addresses and host names of a server, without scheme and port. */
export interface Hosts {
	readonly addresses: readonly string[];
	readonly names: readonly string[];
}

/** Returns the addresses and names of a server that listens on `host`. The address that phones use comes first. */
export function hostsOf(host: string): Hosts {
	const names = isLoopback(host) ? [] : [localName()].filter((name) => name !== undefined);
	return { addresses: host === "0.0.0.0" ? networkAddresses() : [host], names };
}

/** Converts hosts to URLs. */
export function shareUrlsOf({ addresses, names }: Hosts, port: number): ShareUrls {
	const at = (host: string): string =>
		new URL(`https://${isIP(host) === 6 ? `[${host}]` : host}:${port}`).origin;
	const [address = null, ...others] = addresses.map(at);
	return { address, others, names: names.map(at) };
}
