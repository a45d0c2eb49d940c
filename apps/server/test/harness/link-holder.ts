import { LIVE_LINK_TOPIC } from "@sensocto/protocol";
import type { TestServer } from "../launch-server.ts";
import { type Caller, push, THROUGH_PROXY } from "./access-fixture.ts";
import type { Answer } from "./browser-session.ts";
import { RawSocket } from "./raw-socket.ts";

/** Saves a view and creates a live link for it. */
export async function createLink(owner: Caller, view: object, body: object = {}) {
	const saved = (await owner.ok("POST", "/api/views", { name: "View", window_ms: 600_000, ...view })).view;
	const viewPath = `/api/views/${saved.id}`;
	const { link } = await owner.ok("POST", `${viewPath}/links`, body);
	const key = new URL(link.url).hash.slice(1);
	return { key, link, view: saved, viewPath, path: `${viewPath}/links/${link.id}` };
}

/** A visitor from another machine, who has nothing but a link's key. */
export class LinkHolder {
	readonly socket: RawSocket;
	readonly reply: Answer["body"];

	private constructor(socket: RawSocket, reply: Answer["body"]) {
		this.socket = socket;
		this.reply = reply;
	}

	static async open(server: TestServer, key: string): Promise<LinkHolder> {
		const socket = await RawSocket.open(server.socketUrl("vsn=2.0.0"), 2, { headers: THROUGH_PROXY });
		const timer = setInterval(() => socket.ws.ping(), 20_000).unref();
		void socket.closed.then(() => clearInterval(timer));
		return new LinkHolder(socket, await push(socket, LIVE_LINK_TOPIC, "phx_join", { key }));
	}

	/** Everything that the holder has received. */
	get text(): string {
		return JSON.stringify(this.socket.received.all.map(({ frame }) => frame));
	}

	/** The latest `view` event. */
	get view(): Answer["body"] {
		return this.events("view").at(-1);
	}

	get isExpelled(): boolean {
		return this.events("phx_error").length > 0;
	}

	events(name: string): Answer["body"][] {
		return this.socket.received.all.filter(({ event }) => event === name).map(({ payload }) => payload);
	}

	/** Returns the values of a track that the page would show, or undefined until it is loaded. */
	values(track = 0): unknown[] | undefined {
		let values: unknown[] | undefined;
		for (const { event, payload } of this.socket.received.all as Answer["body"][]) {
			if (event === "view") values = undefined;
			if (event === "track" && payload.track === track) values = [...payload.stored.v, ...payload.live.v];
			if (event === "samples") values?.push(...(payload.tracks[track]?.v ?? []));
		}
		return values;
	}

	close(): Promise<unknown> {
		return this.socket.close();
	}
}
