import { generateKeyPairSync, type KeyObject, sign } from "node:crypto";
import { once } from "node:events";
import { blake3 } from "@noble/hashes/blake3.js";
import { FakeClock } from "@sensocto/testkit";
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { CHALLENGE_CONTEXT, RELAY_FRAME, RELAY_VERSIONS } from "./relay-frames.ts";
import { RelayPasses } from "./relay-passes.ts";
import { RelayServer } from "./relay-server.ts";

const TOKEN = "for these nodes";

let clock: FakeClock;
let relay: RelayServer;
let port: number;
beforeEach(async () => {
	clock = new FakeClock();
	relay = new RelayServer({ clock, token: TOKEN, maxClients: 3 });
	port = await relay.listen("127.0.0.1", 0);
});
afterEach(() => relay.close());

/** A minimal endpoint that speaks only the relay protocol. */
class TestClient {
	readonly id: Buffer;
	readonly socket: WebSocket;
	readonly keys: { readonly privateKey: KeyObject; readonly publicKey: KeyObject };
	readonly #frames: Buffer[] = [];
	readonly #waiting: ((frame: Buffer) => void)[] = [];

	constructor({ keys = generateKeyPairSync("ed25519"), path = "/relay", token = TOKEN } = {}) {
		this.keys = keys;
		this.id = keys.publicKey.export({ format: "der", type: "spki" }).subarray(12);
		const headers = { authorization: `Bearer ${token}` };
		this.socket = new WebSocket(`ws://127.0.0.1:${port}${path}`, RELAY_VERSIONS, { headers });
		this.socket.on("message", (frame: Buffer) => {
			const next = this.#waiting.shift();
			if (next === undefined) this.#frames.push(frame);
			else next(frame);
		});
	}

	next(): Promise<Buffer> {
		const frame = this.#frames.shift();
		return frame === undefined
			? new Promise((resolve) => this.#waiting.push(resolve))
			: Promise.resolve(frame);
	}

	send(type: number, ...body: readonly Uint8Array[]): void {
		this.socket.send(Buffer.concat([Buffer.from([type]), ...body]));
	}

	/** Responds to the challenge, claiming the given id. @returns the type of the relay's response */
	async prove(id = this.id): Promise<number | undefined> {
		const challenge = (await this.next()).subarray(1);
		const signature = sign(null, blake3(challenge, { context: CHALLENGE_CONTEXT }), this.keys.privateKey);
		this.send(RELAY_FRAME.authenticate, id, Buffer.from([signature.length]), signature);
		return (await this.next())[0];
	}
}

it("forwards datagrams between authenticated clients, with the sender's id", async () => {
	const [a, b] = [new TestClient(), new TestClient()];
	expect([await a.prove(), await b.prove()]).toEqual([RELAY_FRAME.confirmed, RELAY_FRAME.confirmed]);
	a.send(RELAY_FRAME.datagram, b.id, Buffer.from("hello"));
	expect(await b.next()).toEqual(
		Buffer.concat([Buffer.from([RELAY_FRAME.received]), a.id, Buffer.from("hello")]),
	);
	a.send(RELAY_FRAME.ping, Buffer.from("12345678"));
	expect((await a.next()).toString()).toBe("\n12345678");
	expect(relay.size).toBe(2);
});

it("rejects another client's id, a wrong token, a wrong path and clients above the limit", async () => {
	const [a, thief] = [new TestClient(), new TestClient()];
	await a.prove();
	expect(await thief.prove(a.id)).toBe(RELAY_FRAME.denied);
	await once(thief.socket, "close");
	expect(relay.size).toBe(1);
	const refused = async (client: TestClient) => ((await once(client.socket, "error"))[0] as Error).message;
	expect(await refused(new TestClient({ token: "guessed" }))).toMatch(/401/);
	expect(await refused(new TestClient({ path: "/elsewhere" }))).toMatch(/404/);
	for (const more of [new TestClient(), new TestClient()]) await more.next();
	expect(await refused(new TestClient())).toMatch(/503/);
});

it("lets an endpoint reconnect with the same id, and disconnects a silent one", async () => {
	const before = new TestClient();
	await before.prove();
	const replaced = once(before.socket, "close");
	const a = new TestClient({ keys: before.keys });
	await a.prove();
	await replaced;
	expect(relay.size).toBe(1);
	const closed = once(a.socket, "close");
	await clock.advance(15_000);
	expect((await a.next())[0]).toBe(RELAY_FRAME.ping);
	await clock.advance(15_000);
	await closed;
	expect(relay.size).toBe(0);
});

it("keeps working whatever a client sends", async () => {
	const [a, b] = [new TestClient(), new TestClient()];
	await a.prove();
	await b.prove();
	await fc.assert(
		fc.property(fc.uint8Array({ minLength: 0, maxLength: 120 }), fc.boolean(), async (bytes, isProven) => {
			const hostile = isProven ? a : new TestClient();
			if (!isProven) await hostile.next();
			hostile.socket.send(bytes);
			hostile.socket.send(Buffer.concat([Buffer.from([1]), bytes, Buffer.alloc(97)]));
			if (!isProven) await once(hostile.socket, "close");
			a.send(RELAY_FRAME.datagram, b.id, Buffer.from("still here"));
			while (!(await b.next()).toString().endsWith("still here"));
		}),
		{ numRuns: 100 },
	);
});

describe("a pass", () => {
	const passes = new RelayPasses(TOKEN);
	const revoked = new Set<string>();
	const passFor = (room_id: string, seconds = 10) =>
		passes.sign({ room_id, expires_at: Math.floor(clock.now() / 1_000) + seconds });
	const browser = (pass: string) =>
		new TestClient({ path: `/relay?token=${encodeURIComponent(pass)}`, token: "" });
	const refusal = async (client: TestClient) => ((await once(client.socket, "error"))[0] as Error).message;

	beforeEach(async () => {
		await relay.close();
		relay = new RelayServer({
			clock,
			token: TOKEN,
			maxClients: 10,
			isAdmitted: (_room, id) => !revoked.has(id),
		});
		port = await relay.listen("127.0.0.1", 0);
	});

	it("reaches only servers and the admitted holders of its room", async () => {
		const clients = {
			server: new TestClient(),
			browser: browser(passFor("a")),
			terminal: new TestClient({ token: passFor("a") }),
			revoked: browser(passFor("a")),
			stranger: browser(passFor("b")),
		};
		revoked.add(clients.revoked.id.toString("hex"));
		const all = Object.entries(clients);
		for (const [, client] of all) await client.prove();
		const senders = Object.fromEntries(all.map(([name]) => [name, [] as string[]]));
		for (const [name, from] of all)
			for (const [, to] of all) if (to !== from) from.send(RELAY_FRAME.datagram, to.id, Buffer.from(name));
		// The first round of pongs follows all datagrams that were sent, and the second all that were forwarded.
		for (const [name, client] of [...all, ...all]) {
			client.send(RELAY_FRAME.ping, Buffer.alloc(8));
			for (let frame = await client.next(); frame[0] !== RELAY_FRAME.pong; frame = await client.next())
				senders[name]!.push(frame.toString("utf8", 33));
			senders[name]!.sort();
		}
		expect(senders).toEqual({
			server: ["browser", "revoked", "stranger", "terminal"],
			browser: ["server", "terminal"],
			terminal: ["browser", "server"],
			revoked: ["server"],
			stranger: ["server"],
		});
	});

	it("is refused if it is altered or has expired, and the token is no pass", async () => {
		for (const text of ["", TOKEN, passFor("a", 0), `9${passFor("a")}`, passFor("a").replace(".a.", ".b.")])
			expect(await refusal(browser(text))).toMatch(/401/);
	});

	it("ends its connection when it expires", async () => {
		const client = browser(passFor("a"));
		await client.prove();
		const closed = once(client.socket, "close");
		await clock.advance(15_000);
		await closed;
		await expect.poll(() => relay.size).toBe(0);
	});

	it("leaves connections for servers", async () => {
		for (let count = 0; count < 5; count++) await browser(passFor("a")).prove();
		expect(await refusal(browser(passFor("b")))).toMatch(/503/);
		expect(await new TestClient().prove()).toBe(RELAY_FRAME.confirmed);
	});
});
