import { DialledPeers, MAX_LISTED_PEERS, type PeerList, type RoomTicket } from "@sensocto/peer";
import { expect, it } from "vitest";
import { PeerRoster } from "./peer-roster.ts";

it("keeps an absent read-only server on a list that browsers with write access fill", async () => {
	let listed: string[] = [];
	const roster = new PeerRoster(
		"topic",
		{
			clock: { now: () => 0 },
			isUp: () => true,
			mayList: () => true,
			sign: (content) => content as unknown as PeerList,
			load: async () => null,
			save: ({ peers }) => {
				listed = peers.map(({ node_id }) => node_id);
			},
		},
		new DialledPeers({ dial: () => {}, forget: () => {} }),
		() => {},
	);
	roster.enter("server", { rights: "read", expires_at: 60 } as RoomTicket, ["127.0.0.1:7000"]);
	await expect.poll(() => listed).toEqual(["server"]);
	roster.leave("server");
	for (let count = 0; count < 40; count++)
		roster.enter(`browser ${count}`, { rights: "write", expires_at: 60 } as RoomTicket, []);
	roster.beat();
	expect(listed).toHaveLength(MAX_LISTED_PEERS);
	expect(listed).toContain("server");
});
