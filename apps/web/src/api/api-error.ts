import { SensoctoError } from "@sensocto/protocol";
import { type Limits, limitText } from "../ui/action/validity-text.ts";
import { errorText } from "./error-text.ts";

/** An error in a scenario file, with its 1-based line and column and its path in the document. */
export interface ScenarioProblem {
	readonly line: number;
	readonly column: number;
	readonly path: string;
	readonly message: string;
}

interface ErrorBody {
	error?: unknown;
	message?: unknown;
	details?: unknown;
	problems?: unknown;
}

/**
 * The REST client's error type. It has a stable `code`, the HTTP `status` (0 if there was no response) and a
 * user-facing message that suggests what to do next.
 */
export class ApiError extends Error {
	readonly code: string;
	readonly status: number;
	readonly details: unknown;
	readonly problems: readonly ScenarioProblem[];
	/** A sentence for each invalid field of the request, by its name. */
	readonly fields: ReadonlyMap<string, string>;

	constructor(code: string, status: number, message: string, body: ErrorBody = {}, cause?: unknown) {
		super(message, { cause });
		this.name = "ApiError";
		this.code = code;
		this.status = status;
		this.details = body.details;
		this.fields = fieldsOf(body);
		this.problems =
			problemsOf(body.problems) ?? problemsOf((body.details as ErrorBody | undefined)?.problems) ?? [];
	}

	/** Creates the error for a request that got no response. */
	static unreachable(path: string, cause: unknown): ApiError {
		const message =
			"The server is not responding. Check that it is running and that this device is online, then try again.";
		return new ApiError("unreachable", 0, message, { details: { path } }, cause);
	}

	/** Creates the error for a non-success response. `text` is the raw body. */
	static fromResponse(status: number, text: string): ApiError {
		const body = parseBody(text);
		const code = typeof body.error === "string" ? body.error : `http_${status}`;
		const [invalid] = fieldsOf(body);
		if (invalid) return new ApiError(code, status, invalidFieldText(...invalid), body);
		const message =
			typeof body.message === "string" ? errorText(code, body.details, body.message) : messageFor(status);
		return new ApiError(code, status, message, body);
	}

	/** Converts any thrown value to an ApiError, so that the UI handles a single error type. */
	static from(thrown: unknown): ApiError {
		if (thrown instanceof ApiError) return thrown;
		// A failed import or a fault of the page has a message of the browser, in English.
		if (thrown instanceof TypeError) {
			const message = "Something went wrong. Check that this device is online, and reload the page.";
			return new ApiError("unexpected", 0, message, {}, thrown);
		}
		const message =
			thrown instanceof SensoctoError
				? errorText(thrown.code, thrown.details, thrown.message)
				: thrown instanceof Error
					? thrown.message
					: String(thrown);
		return new ApiError("unexpected", 0, message, {}, thrown);
	}
}

/** Replaces the schema's messages, which are English and meant for programmers. */
function fieldsOf({ details, error }: ErrorBody): Map<string, string> {
	const issues = error === "invalid_request" && Array.isArray(details) ? details : [];
	return new Map(issues.map((issue: Limits & { field: string }) => [issue.field, limitText(issue)]));
}

function invalidFieldText(field: string, sentence: string): string {
	if (field === "request") return "These values do not work together. Check them and try again.";
	return `Check “${field.replaceAll("/", " › ").replaceAll("_", " ")}”. ${sentence}`;
}

/** Extracts the problems of a rejected scenario, which are either in the response body or in its details. */
function problemsOf(value: unknown): ScenarioProblem[] | undefined {
	return Array.isArray(value) ? (value as ScenarioProblem[]) : undefined;
}

function parseBody(text: string): ErrorBody {
	try {
		const value: unknown = JSON.parse(text);
		return typeof value === "object" && value !== null ? value : {};
	} catch {
		// After a crash or from a proxy, the body is HTML or empty. The message then depends only on the status.
		return {};
	}
}

function messageFor(status: number): string {
	if (status === 401 || status === 403)
		return "You are not signed in or do not have permission. Sign in, then try again.";
	if (status === 404) return "Not found. The item may have been deleted. Go back and reload the list.";
	if (status === 429) return "Too many requests in a short time. Wait a moment, then try again.";
	if (status >= 500)
		return `Server error (status ${status}). Try again, or check the server log for details.`;
	return `The server rejected the request (status ${status}).`;
}
