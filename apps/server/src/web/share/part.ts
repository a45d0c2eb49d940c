import { Ref } from "@sensocto/supervision";
import { connectionLimits, openFileLimit } from "../../infrastructure/connection-limits.ts";
import { isLoopback } from "../../infrastructure/network-addresses.ts";
import { type Base, worker } from "../../part.ts";
import type { HttpPart } from "../http/part.ts";
import { ShareServer } from "./share-server.ts";
import { hostsOf, type ShareUrls, shareUrlsOf } from "./share-urls.ts";

/** The HTTPS endpoint for phones and other devices on the local network. It runs only if sharing is enabled. */
export function sharePart(
	{ clock, config, listeners, log, parts }: Base,
	{ http }: { readonly http: HttpPart },
) {
	const { settings } = config;
	const { SHARE_CERTIFICATE: certificate, SHARE_HOST: host, SHARE_PORT: port } = settings;
	const ref = new Ref<ShareServer>("the HTTPS server for others in the network");
	const { shared: maxConnections } = connectionLimits(openFileLimit(), settings);
	const given =
		certificate === undefined ? undefined : { certificate, key: settings.SHARE_KEY ?? certificate };
	const create = () =>
		new ShareServer({
			clock,
			host,
			listeners,
			log,
			maxConnections,
			port,
			dataDir: config.dataDir,
			given,
			hosts: () => hostsOf(host),
			http: http.ref,
			requests: http.requests,
		});
	const publicOrigin = publicAddress(settings.PUBLIC_URL);
	/** Returns the URLs at which other devices reach the platform, or null if it is not shared. */
	const places = (): ShareUrls | null => {
		const server = ref.peek();
		if (server !== undefined) {
			const here = shareUrlsOf(hostsOf(host), server.port);
			return { ...here, address: publicOrigin ?? here.address };
		}
		return publicOrigin === null ? null : { address: publicOrigin, names: [], others: [] };
	};
	const root = (): Buffer | null => ref.peek()?.root ?? null;
	return parts.make(
		{
			workers: settings.SHARE_ENABLED ? [worker("ShareServer", create, ref)] : [],
		},
		{ places, root, servers: () => (settings.SHARE_ENABLED ? [ref.get().server] : []) },
	);
}

export type SharePart = ReturnType<typeof sharePart>;

/** Returns the origin of the configured public URL, or null if it is unset or a loopback address. */
function publicAddress(url: string | undefined): string | null {
	return url === undefined || isLoopback(new URL(url).hostname) ? null : new URL(url).origin;
}
