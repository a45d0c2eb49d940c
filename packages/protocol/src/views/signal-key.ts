/** One signal of one sensor. */
export interface SignalId {
	readonly sensorId: string;
	readonly attributeId: string;
}

/** Encodes a signal for use in a URL. IDs may contain any character. */
export function signalKey({ sensorId, attributeId }: SignalId): string {
	return `${encodeURIComponent(sensorId)}/${encodeURIComponent(attributeId)}`;
}

/** Removes the number with which the viewer distinguishes the lanes of one signal, as in `air/temp#2`. */
export const plainKey = (key: string): string => key.replace(/#\d+$/, "");

/** Parses a {@link signalKey}. Returns undefined if it is malformed. */
export function readSignalKey(key: string): SignalId | undefined {
	try {
		const [sensorId = "", attributeId = "", ...rest] = plainKey(key).split("/").map(decodeURIComponent);
		return sensorId === "" || attributeId === "" || rest.length > 0 ? undefined : { sensorId, attributeId };
	} catch {
		return undefined;
	}
}
