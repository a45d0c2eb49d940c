import { reader } from "../text/reader.ts";
import { accessToken, tokenHeaders } from "./access-token.ts";
import { withAdminAccess } from "./admin-access.ts";
import { ApiError } from "./api-error.ts";
import { isLiveLinkPage, linkRequests } from "./live-link-page.ts";

/** The subset of `fetch` that the client uses. Tests inject their own. */
export type Fetch = (input: string, init?: RequestInit) => Promise<Response>;

/** Request options. `body` is sent as JSON. */
export interface RequestOptions {
	readonly method?: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
	readonly body?: unknown;
	readonly signal?: AbortSignal | undefined;
}

/**
 * Small JSON client for the server's REST API.
 *
 * Resolves with the parsed body (`undefined` if it is empty). Every failure rejects with {@link ApiError}, except an
 * abort by the caller, which rejects with the abort reason so that the caller can ignore it.
 */
export class RestClient {
	readonly #fetch: Fetch;
	readonly #token: () => string | null;

	/** @param token the access token to send, or null for none */
	constructor(
		fetchLike: Fetch = (input, init) => fetch(input, init),
		token: () => string | null = () => null,
	) {
		this.#fetch = fetchLike;
		this.#token = token;
	}

	/** Sends a request to a path on this server and parses the JSON response. */
	async request<T>(path: string, options: RequestOptions = {}): Promise<T> {
		const { response, text } = await this.#send(path, options);
		if (!response.ok) throw ApiError.fromResponse(response.status, text);
		if (text === "") return undefined as T;
		try {
			return JSON.parse(text) as T;
		} catch (cause) {
			const message = "The server's response was not JSON. It may be restarting; try again.";
			throw new ApiError("malformed_answer", response.status, message, {}, cause);
		}
	}

	async #send(path: string, options: RequestOptions): Promise<{ response: Response; text: string }> {
		const hasBody = options.body !== undefined;
		// The server uses this language for the emails that the request triggers.
		const headers: Record<string, string> = {
			accept: "application/json",
			"accept-language": reader().locale,
			...tokenHeaders(this.#token()),
		};
		if (hasBody) headers["content-type"] = "application/json";
		try {
			const response = await this.#fetch(withAdminAccess(path), {
				method: options.method ?? "GET",
				headers,
				...(hasBody ? { body: JSON.stringify(options.body) } : {}),
				...(options.signal ? { signal: options.signal } : {}),
			});
			return { response, text: await response.text() };
		} catch (cause) {
			if (options.signal?.aborted) throw options.signal.reason;
			throw ApiError.unreachable(path, cause);
		}
	}
}

/** The app's default client, which uses the same origin and the browser's `fetch`. */
export const rest = isLiveLinkPage
	? new RestClient((path) => linkRequests.respond(path))
	: new RestClient(undefined, accessToken);
