import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { RoomTicket } from "@sensocto/peer";
import { expect, it, onTestFinished } from "vitest";
import { PeerLinks } from "./peer-links.ts";
import { RelayList } from "./relay-list.ts";

const OWN = "https://home.example";
const TICKET = { room_id: "room", expires_at: 1 } as RoomTicket;

/** Starts a host that responds like a relay with a page (200), one without (404), or the proxy of a stopped one (502). */
async function relay(status: number): Promise<{ status: number; url: string }> {
	const server = createServer((_request, response) => response.writeHead(state.status).end());
	await once(server.listen(0, "127.0.0.1"), "listening");
	onTestFinished(() => void server.close());
	const state = { status, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
	return state;
}

const originOf = async (links: PeerLinks) => URL.parse((await links.create(TICKET, OWN)) ?? "")?.origin;

it("names the first relay that responds, and the first one while none does", async () => {
	const [first, second] = [await relay(200), await relay(200)];
	const list = new RelayList([first.url, second.url]);
	const links = new PeerLinks(list, () => undefined);
	const named = async () => [await originOf(links), await links.relayUrl(), await list.preferredUrl()];
	expect(await named()).toEqual(Array(3).fill(first.url));
	first.status = 502;
	expect(await named()).toEqual(Array(3).fill(second.url));
	second.status = 502;
	expect(await named()).toEqual(Array(3).fill(first.url));
});

it("skips a relay that needs its token and knows no passes", async () => {
	const [plain, withPage] = [(await relay(404)).url, (await relay(200)).url];
	expect(await originOf(new PeerLinks(new RelayList([plain, withPage]), () => "token"))).toBe(withPage);
	expect(await originOf(new PeerLinks(new RelayList([plain]), () => "token"))).toBeUndefined();
	expect(await originOf(new PeerLinks(new RelayList([plain]), () => undefined))).toBe(OWN);
});
