import type { DurableStream, SensoctoSocket } from "@sensocto/client";
import { SensoctoError } from "@sensocto/protocol";

const LOST_BY_SERVER =
	"The server no longer has the latest samples that it had confirmed, for example because a backup was restored. New samples are stored.";

/** Opens a socket. The first attempt is not repeated, because its failure usually means a wrong URL. */
export function reachServer(socket: SensoctoSocket, url: string): Promise<void> {
	return new Promise((resolve, reject) => {
		socket.onState((state) => {
			if (state === "open") resolve();
			if (state !== "waiting" && state !== "closed") return;
			reject(new Error(`${url} is not reachable. Start the server, or pass its address with --url.`));
		});
		// This shortens the delay between later attempts, during which samples accumulate.
		socket.watch();
		socket.connect();
	});
}

/** Prints the outages and losses of a stream. Rejects once the server no longer accepts its samples. */
export function followDelivery(stream: DurableStream): Promise<never> {
	let isAway = false;
	stream.channel.onState((state) => {
		if (state === "errored" && !isAway)
			console.error("The server is unreachable. Samples are kept until it returns.");
		if (state === "joined" && isAway) console.log("The server has returned.");
		isAway = state === "errored" || (isAway && state !== "joined");
	});
	stream.onLost((losses) => {
		for (const { attributeId, reason, samples } of losses)
			console.error(`${countOf(samples)} of ${attributeId} could not be stored (${reason}).`);
	});
	return new Promise((_, reject) => {
		const report = (error: SensoctoError): void => {
			if (error === stream.failure || isUnauthorized(error)) reject(error);
			else console.error(error.code === "conflict" ? LOST_BY_SERVER : error.message);
		};
		stream.onProblem(report);
		stream.channel.onRefused(report);
	});
}

const isUnauthorized = (error: SensoctoError): boolean => error.code === "unauthorized";

/** Replaces the client's advice, which is meant for programmers. Returns any other error as it is. */
export function explained(error: unknown): unknown {
	if (!(error instanceof SensoctoError)) return error;
	if (isUnauthorized(error))
		return new Error(
			"The server needs a valid access token. Create one under Settings, and pass it with --token.",
		);
	if (error.code === "disconnected")
		return new Error(
			"The server has closed the sensor. It was deleted, or another program now feeds it; see --sensor.",
		);
	if (error.code === "timeout")
		return new Error(
			"The server has not replied. Check the connection, and that its version is not older than this command.",
		);
	return error;
}

/** Returns a text such as "1,200 samples". */
export const countOf = (samples: number): string =>
	`${samples.toLocaleString("en")} ${samples === 1 ? "sample" : "samples"}`;
