import { lookup } from "node:dns";
import { type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { BlockList, isIP, type LookupFunction } from "node:net";
import { PermanentFailure } from "./permanent-failure.ts";

/** The destinations that a caller may use: any address, or public addresses only. */
export type Reach = "anywhere" | "public";

/** A request to a user-supplied URL. `type` is the media type of `body`. */
export interface WebhookRequest {
	readonly url: URL;
	readonly type: string;
	readonly body: string;
	readonly headers?: Readonly<Record<string, string>> | null;
	/** Receives the start of an error response. It may repeat secrets, so it is no part of the error, which is logged. */
	readonly onErrorResponse?: ((excerpt: string) => void) | undefined;
}

/** Maximum length of the excerpt of an error response, and the time to wait for more of it, in ms. */
const EXCERPT_LENGTH = 200;
const EXCERPT_IDLE_MS = 2_000;

/** Loopback, private and special-purpose addresses, from the IANA registries for IPv4 and IPv6. */
const NON_PUBLIC = new BlockList();
for (const [net, bits] of [
	["0.0.0.0", 8],
	["10.0.0.0", 8],
	["100.64.0.0", 10],
	["127.0.0.0", 8],
	["169.254.0.0", 16],
	["172.16.0.0", 12],
	["192.0.0.0", 24],
	["192.168.0.0", 16],
	["198.18.0.0", 15],
	["224.0.0.0", 3],
] as const)
	NON_PUBLIC.addSubnet(net, bits, "ipv4");
const GLOBAL_UNICAST = new BlockList();
// All publicly routed IPv6 addresses are in this range. The subnets below are the exceptions within it.
GLOBAL_UNICAST.addSubnet("2000::", 3, "ipv6");
for (const [net, bits] of [
	["2001::", 23],
	["2001:db8::", 32],
	["2002::", 16],
] as const)
	NON_PUBLIC.addSubnet(net, bits, "ipv6");

/** Whether an IP address is publicly routable. */
export function isPublicAddress(address: string): boolean {
	if (isIP(address) === 4) return !NON_PUBLIC.check(address, "ipv4");
	return isIP(address) === 6 && GLOBAL_UNICAST.check(address, "ipv6") && !NON_PUBLIC.check(address, "ipv6");
}

/**
 * Resolves a host name with the system resolver and rejects non-public addresses, because a name can resolve to any
 * address.
 */
const lookupPublic: LookupFunction = (hostname, options, callback) =>
	lookup(hostname, { ...options, all: true }, (error, addresses) => {
		const inner = error ? undefined : addresses.find(({ address }) => !isPublicAddress(address));
		const problem = error ?? (inner && new PermanentFailure(`${hostname} is not a public address`));
		if (problem) callback(problem, []);
		else if (options.all) callback(null, addresses);
		else callback(null, addresses[0]!.address, addresses[0]!.family);
	});

/** Returns the reason why a URL is out of reach, if that is evident without a DNS lookup. */
export function forbiddenHost(url: string | URL, reach: Reach): string | undefined {
	const host = new URL(url).hostname.replace(/^\[|\]$/g, "");
	const isPrivate = host === "localhost" || (isIP(host) !== 0 && !isPublicAddress(host));
	return reach === "public" && isPrivate ? `${host} is not a public address` : undefined;
}

/**
 * Posts to a user-supplied URL. Does not follow redirects.
 *
 * @throws Error if the host is unreachable or not allowed, or if the status is not 2xx; see {@link PermanentFailure}
 */
export async function postWebhook(
	{ body, headers: custom, onErrorResponse, type, url }: WebhookRequest,
	reach: Reach,
	signal: AbortSignal,
): Promise<void> {
	// Host names are checked during the DNS lookup. IP addresses skip the lookup, so they are checked here.
	const forbidden = forbiddenHost(url, reach);
	if (forbidden !== undefined) throw new PermanentFailure(forbidden);
	const options = {
		method: "POST",
		headers: {
			"content-type": type,
			"content-length": Buffer.byteLength(body),
			"user-agent": "Sensocto",
			...custom,
		},
		signal,
		agent: false,
		...(reach === "public" && { lookup: lookupPublic }),
	} as const;
	const response = await new Promise<IncomingMessage>((resolve, reject) => {
		const send = url.protocol === "https:" ? requestHttps : requestHttp;
		send(url, options, resolve).on("error", reject).end(body);
	});
	const { headers, statusCode: status = 0 } = response;
	const isAccepted = status >= 200 && status < 300;
	if (!isAccepted && onErrorResponse) onErrorResponse(await readExcerpt(response));
	response.destroy();
	if (isAccepted) return;
	const reason = `${url.host} returned status ${status}`;
	if (status < 500 && status !== 408 && status !== 429) throw new PermanentFailure(reason);
	// The header contains seconds or a date.
	const after = headers["retry-after"] ?? "0";
	const retryAfterMs = /^[\d.]+$/.test(after) ? Number(after) * 1_000 : Date.parse(after) - Date.now();
	throw Object.assign(new Error(reason), retryAfterMs > 0 && { retryAfterMs });
}

async function readExcerpt(response: IncomingMessage): Promise<string> {
	let text = "";
	response.setTimeout(EXCERPT_IDLE_MS, () => response.destroy());
	try {
		for await (const chunk of response.setEncoding("utf8")) {
			text += chunk;
			if (text.length >= EXCERPT_LENGTH) break;
		}
	} catch {
		// The status is the result, even if the body is incomplete.
	}
	return text.slice(0, EXCERPT_LENGTH).toWellFormed();
}
