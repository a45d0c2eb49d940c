// Shares a room between a cluster and a single server. Iroh contacts the local router, so `cluster-services.extended.test.ts` starts
// this program in an empty network namespace.
import assert from "node:assert/strict";
import { writeSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { format } from "node:util";
import { waitUntil } from "@sensocto/testkit";
import { TestServer } from "../launch-server.ts";
import { ClusterRig } from "./cluster-rig.ts";

assert.deepEqual(
	Object.keys(networkInterfaces()),
	["lo"],
	"this program must run in an empty network namespace",
);

const WITHIN = { timeoutMs: 60_000 };
// With one address for all nodes, the other server finds whichever node runs Iroh.
const [rig, other] = await Promise.all([
	ClusterRig.create(2, { IROH: "on", IROH_PORT: "7000" }),
	TestServer.launch({ IROH: "on" }),
]);

// biome-ignore lint/suspicious/noExplicitAny: tests access arbitrary response fields
async function api(server: TestServer, path: string, body?: object): Promise<any> {
	const init = body && {
		method: "POST",
		body: JSON.stringify(body),
		headers: { "content-type": "application/json" },
	};
	const response = await server.request(path, init);
	assert.ok(response.status < 300, `${path}: ${JSON.stringify(response.body)}`);
	return response.body;
}

/** Returns the node that runs Iroh, and then the other one. */
async function byIroh(): Promise<TestServer[]> {
	const { nodes } = await api(rig.servers[0]!, "/api/admin/nodes");
	const { address } = nodes.find(({ status }: { status?: { singletons: string[] } }) =>
		status?.singletons.includes("iroh"),
	);
	return rig.servers.toSorted((_, second) => (address.endsWith(`:${second.port}`) ? 1 : -1));
}

try {
	const [owner, plain] = (await waitUntil(byIroh, WITHIN)) as [TestServer, TestServer];
	const { room } = await api(plain, "/api/rooms", { name: "Shared" });
	const note = (server: TestServer, id: string, text: string) =>
		api(server, `/api/rooms/${id}/annotations`, { at: 1_000, data: { text } });
	await note(plain, room.id, "before");
	const ticket = await waitUntil(async () => {
		const issued = await api(plain, `/api/rooms/${room.id}/ticket?include_secret=true`);
		return issued.ticket.bootstrap_peers[0].addrs.length > 0 && issued.web_url;
	}, WITHIN);
	const { room: copy } = await api(other, "/api/rooms/join-ticket", { ticket });
	const count = async (server: TestServer, id: string) =>
		(await api(server, `/api/rooms/${id}/annotations`)).annotations.length;
	const bothHave = (total: number) =>
		waitUntil(
			async () => (await count(plain, room.id)) === total && (await count(other, copy.id)) === total,
			{
				...WITHIN,
				what: `${total} annotations on both sides`,
			},
		);
	await bothHave(1);
	await note(other, copy.id, "from the other server");
	await note(plain, room.id, "from the cluster");
	await bothHave(3);

	await owner.process.stop();
	await note(other, copy.id, "after the takeover");
	await bothHave(4);
} catch (error) {
	writeSync(2, format(error, ...[other, ...rig.servers].map((server) => server.process.output)));
	process.exitCode = 1;
}
await Promise.all([rig.dispose(), other.stop()]);
process.exit();
