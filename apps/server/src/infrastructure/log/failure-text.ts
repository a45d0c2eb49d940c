/** Errors that indicate a bug in the program. Only their stack helps the reader. */
const BUGS = [TypeError, RangeError, ReferenceError];

/** Returns an error and its causes, outermost first. */
export function causesOf(error: unknown): Error[] {
	if (!(error instanceof Error)) return [];
	// A connection to a host with several addresses fails with an AggregateError that has no message.
	const inner = error instanceof AggregateError ? error.errors[0] : error.cause;
	return [error, ...causesOf(inner)];
}

/**
 * Describes a failure for a person: each message of the error and its causes once.
 *
 * @param showsStack whether to add the stack. It is always added for a bug.
 */
export function failureText(error: unknown, showsStack = false): string {
	const causes = causesOf(error);
	const innermost = causes.at(-1);
	if (innermost === undefined) return String(error);
	let text = "";
	for (const { message } of causes) {
		if (text === "") text = message;
		else if (!text.includes(message)) text = `${text.replace(/\.$/, "")}: ${message}`;
	}
	const isBug = BUGS.some((kind) => error instanceof kind);
	return showsStack || isBug ? `${text}\n${innermost.stack}` : text;
}
