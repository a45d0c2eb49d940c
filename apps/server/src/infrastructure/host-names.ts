import { readFileSync } from "node:fs";
import { hostname } from "node:os";
import { isLoopback, localName } from "./network-addresses.ts";

const OWN_NAMES = new Set([hostname().toLowerCase(), localName()]);

/**
 * Domains in which a remote site cannot point a name at an address of its choice. Any other domain would allow DNS
 * rebinding.
 */
const PRIVATE_DOMAINS = [
	// Reserved for private networks, or listed in appendix G of RFC 6762.
	...["local", "home.arpa", "internal", "intranet", "private", "corp", "home", "lan"],
	// Common in private networks, and absent from the public DNS.
	...["localdomain", "localnet", "homenet", "intern", "lokal", "loc", "domain", "router", "gateway", "modem"],
	// Assigned by routers and by Windows.
	...["fritz.box", "speedport.ip", "station", "attlocal.net", "mynetworksettings.com", "mshome.net"],
	// Assigned by Tailscale, NetBird and NordVPN's Meshnet.
	...["ts.net", "beta.tailscale.net", "netbird.cloud", "netbird.selfhosted", "nord"],
].map((domain) => `.${domain}`);

let routerNames: readonly string[] | undefined;

/** Returns the host of a URL, without the brackets of an IPv6 address. It is empty for an invalid URL. */
export function nameIn(url: URL | null): string {
	return url?.hostname.replace(/^\[|\]$/g, "") ?? "";
}

/** Whether a name or address refers to the machine that uses it. */
export function isLoopbackName(name: string): boolean {
	if (isLoopback(name) || name.endsWith(".localhost")) return true;
	// A URL has an IPv4-mapped address in hexadecimal.
	return name === "0.0.0.0" || name === "::" || name === "::ffff:7f00:1";
}

/** Whether a name is this machine's host name or its mDNS name. */
export function isOwnName(name: string): boolean {
	return OWN_NAMES.has(name);
}

/** Whether a name has no domain, or one that only private networks use. */
export function isPrivateName(name: string): boolean {
	if (/^[^.:]+$/.test(name)) return true;
	const withoutRoot = name.replace(/\.$/, "");
	return PRIVATE_DOMAINS.some((domain) => withoutRoot.endsWith(domain));
}

/** Whether a name is this machine's host name in a DNS search domain, which the router usually assigns. */
export function isRouterName(name: string): boolean {
	routerNames ??= namesInSearchDomains(readResolverSettings(), hostname());
	return routerNames.includes(name);
}

/** Returns the names of a host in the search domains of a `resolv.conf`. */
export function namesInSearchDomains(settings: string, host: string): string[] {
	const [label] = host.toLowerCase().split(".");
	const lines = settings.toLowerCase().matchAll(/^(?:search|domain)[ \t]+([^#;\n]*)/gm);
	const domains = Array.from(lines, ([, list = ""]) => list.split(/\.?(?:\s+|$)/)).flat();
	return domains.filter((domain) => domain !== "").map((domain) => `${label}.${domain}`);
}

function readResolverSettings(): string {
	try {
		return readFileSync("/etc/resolv.conf", "utf8");
	} catch {
		// Windows has no such file.
		return "";
	}
}
