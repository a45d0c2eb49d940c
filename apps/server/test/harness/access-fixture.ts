import { expect } from "vitest";
import type { TestServer } from "../launch-server.ts";
import { type Answer, BrowserSession, register } from "./browser-session.ts";
import { readMailbox } from "./mailbox.ts";
import { outcome, RawSocket } from "./raw-socket.ts";

/** Settings of a server on which every caller must authenticate and has an IP address of their own. Tests can still read its metrics. */
export const AUTH_REQUIRED = { AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1", METRICS_LOCAL: "true" };

/** Like {@link AUTH_REQUIRED}, but a caller on this machine without a token is the local user. */
export const DEFAULT_MODE = { ...AUTH_REQUIRED, AUTH_MODE: "", METRICS_LOCAL: "" };

/** The header that makes a request foreign. */
export const THROUGH_PROXY = { "x-forwarded-for": "198.51.100.9" };

let serial = 0;

/** An API client that authenticates with a bearer token. */
export class Caller {
	server: TestServer;
	readonly token: string;
	id = "";
	email = "";
	/** Whether requests arrive as through a proxy. In the default mode, a local request without a valid token is the local user's. */
	isRemote = false;
	/** Whether probes arrive as directly from another machine of the local network. */
	isInNetwork = false;

	constructor(server: TestServer, token: string) {
		this.server = server;
		this.token = token;
	}

	/** Registers an account and returns a client with its session token. */
	static async user(server: TestServer, name = "Ann"): Promise<Caller> {
		const email = `user${++serial}@example.org`;
		const browser = await register(server, email, undefined, name);
		const caller = new Caller(server, decodeURIComponent(browser.cookies.get("sensocto.session_token")!));
		return Object.assign(caller, { email, id: (await caller.ok("GET", "/api/me")).user.id });
	}

	static async guest(server: TestServer, name = "Gil"): Promise<Caller> {
		const { token, user } = (await new BrowserSession(server).post("/api/auth/guest", { name })).body;
		return Object.assign(new Caller(server, token), { id: user.id });
	}

	/** Returns the local user of the default mode, who has no token. */
	static async local(server: TestServer): Promise<Caller> {
		const caller = new Caller(server, "");
		return Object.assign(caller, { id: (await caller.ok("GET", "/api/me")).user.id });
	}

	/** Returns a caller on another machine, who has no credentials. */
	static stranger(server: TestServer): Caller {
		return Object.assign(new Caller(server, ""), { isRemote: true });
	}

	/** Returns a device in the local network, which has no credentials. */
	static device(server: TestServer): Caller {
		return Object.assign(new Caller(server, ""), { isInNetwork: true });
	}

	static async operator(server: TestServer): Promise<Caller> {
		return new Caller(server, /sns_\S+/.exec(await server.cli("token", "create", "lab"))![0]);
	}

	/** Sends a request. A string body is sent as it is, any other body as JSON. */
	async send(method: string, path: string, body?: unknown): Promise<Answer> {
		const isText = typeof body === "string";
		const response = await fetch(this.server.url + path, {
			method,
			headers: {
				authorization: `Bearer ${this.token}`,
				...(this.isRemote && THROUGH_PROXY),
				...(body !== undefined && { "content-type": isText ? "text/csv" : "application/json" }),
			},
			...(body !== undefined && { body: isText ? body : JSON.stringify(body) }),
		});
		const { headers, status } = response;
		const isJson = headers.get("content-type")?.startsWith("application/json");
		return { status, headers, body: isJson ? await response.json() : await response.text() };
	}

	/** Sends a request that must succeed and returns its body. */
	async ok(method: string, path: string, body?: unknown): Promise<Answer["body"]> {
		const answer = await this.send(method, path, body);
		expect(answer.status, `${method} ${path}: ${JSON.stringify(answer.body)}`).toBeLessThan(300);
		return answer.body;
	}

	async status(path: string): Promise<number> {
		return (await this.send("GET", path)).status;
	}

	async feed(sensorId: string, values: object | string = { heartrate: 70 }, query = ""): Promise<void> {
		await this.ok("POST", `/api/sensors/${sensorId}/data${query}`, values);
	}

	/** Creates a private room that these callers join as members. */
	async room(...members: Caller[]): Promise<{ id: string; code: string; path: string }> {
		const { id, join_code: code } = (await this.ok("POST", "/api/rooms", { name: "Room" })).room;
		for (const member of members) await member.ok("POST", "/api/rooms/join", { code });
		return { id, code, path: `/api/rooms/${id}` };
	}

	/** Pairs a phone in a room. Returns a client with the phone's key, and the id of its sensor. */
	async pairPhone(roomPath: string): Promise<{ phone: Caller; sensorId: string }> {
		const { path } = await this.ok("POST", `${roomPath}/phone`);
		const { body } = await new BrowserSession(this.server).post("/api/auth/phone", {
			code: path.split("/").at(-1),
		});
		return { phone: new Caller(this.server, body.key), sensorId: body.sensor_id };
	}

	socket(): Promise<RawSocket> {
		return RawSocket.open(this.server.socketUrl(`vsn=2.0.0&token=${encodeURIComponent(this.token)}`), 2);
	}
}

/** Sends a channel event and returns `{ok}` or `{error}`. The topic doubles as the join reference. */
export async function push(
	socket: RawSocket,
	topic: string,
	event: string,
	payload: object = {},
): Promise<Answer["body"]> {
	return outcome(
		await socket.ask({ topic, event, payload, ref: String(++serial), joinRef: topic.slice(0, 20) }),
	);
}

/** Returns the texts of the development mailbox for one address, newest first. */
export async function mailsTo(server: TestServer, to: string): Promise<string[]> {
	const mails = await readMailbox(server);
	return mails.filter((mail) => mail.to === to).map(({ subject, text }) => `${subject}\n${text}`);
}
