import type { Scope } from "@sensocto/supervision";
import { connectToBroker, reasonOf } from "./connect-to-broker.ts";

/** The reason code of MQTT 5 for a missing permission. */
const NOT_AUTHORIZED = 0x87;

/** Time for which a connected broker may take to respond, in ms. */
const RESPONSE_MS = 5_000;

/**
 * Returns whether a broker forbids a topic, by publishing an empty message on separate connections. With MQTT 3.1.1, a
 * broker either disconnects or drops the message unnoticed. Only MQTT 5 reports the rejection, but a broker may lack it.
 *
 * @throws Error if the broker does not accept a connection with MQTT 3.1.1
 */
export async function isForbidden(url: string, topic: string, scope: Scope): Promise<boolean> {
	if (await isRejected(url, topic, 4, scope)) return true;
	return isRejected(url, topic, 5, scope).catch(() => false);
}

async function isRejected(
	url: string,
	topic: string,
	protocolVersion: 4 | 5,
	scope: Scope,
): Promise<boolean> {
	if (scope.signal.aborted) return false;
	const client = await connectToBroker(url, { protocolVersion });
	const { promise, reject, resolve } = Promise.withResolvers<boolean>();
	const releases = [scope.defer(() => resolve(false))];
	let isConnected = false;
	const end = (reason: string): void => (isConnected ? resolve(true) : reject(new Error(reason)));
	client.on("error", (error) => end(reasonOf(error)));
	client.once("close", () => end("the connection was closed"));
	client.once("connect", () => {
		isConnected = true;
		releases.push(scope.after(RESPONSE_MS, () => resolve(false)));
		client.publish(topic, "", { qos: 1 }, (error) => resolve(Object(error).code === NOT_AUTHORIZED));
	});
	try {
		return await promise;
	} finally {
		for (const release of releases) release();
		client.end(true);
	}
}
