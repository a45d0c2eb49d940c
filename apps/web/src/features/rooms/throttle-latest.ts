/** Throttles values: forwards the latest one at most once per `everyMs`. `stop` discards a pending value. */
export function throttleLatest<T>(
	everyMs: number,
	send: (value: T) => void,
): { put(value: T): void; stop(): void } {
	let latest: T;
	let waiting: ReturnType<typeof setTimeout> | undefined;
	return {
		put(value) {
			latest = value;
			waiting ??= setTimeout(() => {
				waiting = undefined;
				send(latest);
			}, everyMs);
		},
		stop: () => clearTimeout(waiting),
	};
}
