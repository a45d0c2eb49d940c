/**
 * Returns a function that passes values to `send` one at a time and at least `intervalMs` apart. Of the values that
 * arrive meanwhile, it sends only the newest. Its promise settles like the call that has sent or skipped the value.
 */
export function sendNewest<Value>(
	send: (value: Value) => Promise<void>,
	intervalMs: number,
): (value: Value) => Promise<void> {
	let idle: Promise<unknown> = Promise.resolve();
	let next: Promise<void> | undefined;
	let newest: Value;
	return (value) => {
		newest = value;
		if (next !== undefined) return next;
		const pause = Promise.withResolvers<void>();
		next = idle.then(() => {
			next = undefined;
			setTimeout(pause.resolve, intervalMs);
			return send(newest);
		});
		idle = Promise.allSettled([next, pause.promise]);
		return next;
	};
}
