import { BlobRequest } from "@sensocto/iroh-wasm";
import { PROTOCOLS, requestFrame } from "@sensocto/peer";
import { MemoryNetwork } from "@sensocto/peer/testing";
import { DAY_MS } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { beforeEach, expect, it } from "vitest";
import { BlobTickets } from "./blob-tickets.ts";

const ID = `58${"66".repeat(31)}`;
const FILE_HASH = "ab".repeat(32);
const GRANTED = expect.stringContaining('"path":"/file"');
const ENDED = expect.stringContaining("revoked");
const clock = new FakeClock();
const network = new MemoryNetwork();
let tickets: BlobTickets;
let isAllowed: boolean;
let signOut: () => void;

beforeEach(async () => {
	const home = network.node(ID);
	const state = { kind: "up", id: ID, ticket: "", addresses: ["127.0.0.1:7000"] } as const;
	tickets = new BlobTickets({
		clock,
		node: { state, accept: home.accept.bind(home) },
		relay: async () => undefined,
	});
	isAllowed = true;
	const supervisor = new Supervisor("Test", { strategy: "one_for_one", clock }, [
		{ id: "tickets", create: () => tickets },
	]);
	await supervisor.start();
	return () => supervisor.stop();
});

/** Returns the hash at the end of a new ticket, which is in base32. */
async function issue(issuerId = "ann"): Promise<string> {
	const whileValid = (end: () => void) => {
		signOut = end;
		return () => {};
	};
	const file = { hash: FILE_HASH, fileName: "a.wav", roomIds: ["room"], open: async () => "/file" };
	const ticket = await tickets.issue({ ...file, issuerId, whileValid, isAllowed: async () => isAllowed });
	const letters = [...ticket!.slice(4)];
	const bits = letters.reduce(
		(sum, letter) => 32n * sum + BigInt("abcdefghijklmnopqrstuvwxyz234567".indexOf(letter)),
		0n,
	);
	return (bits >> BigInt((5 * letters.length) % 8)).toString(16).slice(-64);
}

/** Returns the server's responses, to which later ones are added. */
function request(hash: string): Promise<string[]> {
	const events: string[] = [];
	return new Promise((resolve) => {
		const add = (event: unknown) => {
			events.push(String(event));
			resolve(events);
		};
		void network.node("client").connect({ id: ID }, PROTOCOLS.irohBlobs, (link) => {
			link.write(requestFrame({ hash }));
			return { received: add, closed: add };
		});
	});
}

it.each([
	["its expiry", () => {}, DAY_MS - 500],
	["a revocation", () => tickets.revokeAll("room"), 0],
	["a sign-out", () => signOut(), 0],
	["the loss of permission", () => (isAllowed = false), 0],
])("ends a ticket and its running download with %s", async (_, end, ageMs) => {
	const hash = await issue();
	tickets.revokeAll("another room");
	await clock.advance(ageMs);
	const running = await request(hash);
	end();
	await clock.advance(1_000);
	await expect.poll(() => running).toEqual([GRANTED, ENDED]);
	isAllowed = true;
	expect(await request(hash)).toEqual([ENDED]);
});

it("refuses a file's own hash, and an upload", async () => {
	await issue();
	expect(await request(FILE_HASH)).toEqual([ENDED]);
	expect(() => new BlobRequest(Buffer.from(`08${FILE_HASH}00`, "hex"))).toThrow("only downloads");
});

it("limits the tickets of each issuer, and the concurrent downloads", async () => {
	const bobs = await issue("bob");
	const [oldest] = await Promise.all(Array.from({ length: 101 }, () => issue()));
	expect(await request(oldest!)).toEqual([ENDED]);
	for (let count = 0; count < 16; count++) expect(await request(bobs)).toEqual([GRANTED]);
	expect(await request(bobs)).toEqual(["too many concurrent downloads"]);
});
