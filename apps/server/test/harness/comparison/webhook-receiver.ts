import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

/** A request of the server. */
export interface Notification {
	readonly query: string;
	readonly type: string | undefined;
	readonly body: unknown;
}

/** Collects the requests to webhooks on loopback, by path. */
export class WebhookReceiver {
	readonly #server: Server;
	readonly #received = new Map<string, Notification[]>();

	private constructor() {
		this.#server = createServer(async (request, response) => {
			const { pathname, search } = new URL(request.url!, "http://localhost");
			const type = request.headers["content-type"];
			const content = await text(request);
			const body = type?.includes("json") ? JSON.parse(content) : content;
			this.#received.set(pathname, [
				...this.#at(pathname),
				{ query: decodeURIComponent(search), type, body },
			]);
			response.end();
		});
	}

	static async start(): Promise<WebhookReceiver> {
		const receiver = new WebhookReceiver();
		await once(receiver.#server.listen(0, "127.0.0.1"), "listening");
		return receiver;
	}

	urlOf(name: string): string {
		return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/${name}`;
	}

	/** Removes and returns a webhook's next notification, or null if none arrives in time. */
	async next(name: string, timeoutMs: number): Promise<Notification | null> {
		const end = Date.now() + timeoutMs;
		while (this.#at(`/${name}`).length === 0 && Date.now() < end) await sleep(50);
		return this.#at(`/${name}`).shift() ?? null;
	}

	stop(): void {
		this.#server.close();
		this.#server.closeAllConnections();
	}

	#at(path: string): Notification[] {
		return this.#received.get(path) ?? [];
	}
}
