import path from "node:path";
import { encodeTicket, signTicket } from "@sensocto/peer";
import { afterAll, beforeAll, expect, it } from "vitest";
import { loadOrCreateIdentity } from "../../src/storage/iroh/node-identity.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { entrances, newGuest, reachesRoom, type Scene } from "../harness/access-model/credentials.ts";
import { type Route, routesOf } from "../harness/access-model/routes.ts";
import { createLink } from "../harness/link-holder.ts";
import { TestServer } from "../launch-server.ts";

/** A kind of credential, and all entrances that accept it. Only those with `room` give access to the room or its signals. */
interface Kind {
	issue(scene: Scene): Promise<string>;
	readonly accepted: Record<string, "room" | "nothing">;
}

const lastSegment = (link: string): string => link.split("?")[0]!.split("/").at(-1)!;
const ticketBy = (issuer: Caller, { room }: Scene, query = "") =>
	issuer.ok("GET", `${room.path}/ticket${query}`);
const memberTicket = (scene: Scene) => ticketBy(scene.host, scene, "?include_secret=true");

const AS_TICKET: Kind["accepted"] = { "POST /api/rooms/verify-ticket": "nothing" };

const KINDS: Record<string, Kind> = {
	"a viewer link": {
		issue: async (scene) => (await ticketBy(scene.ann, scene)).web_url,
		accepted: AS_TICKET,
	},
	"a member ticket": { issue: async (scene) => (await memberTicket(scene)).encoded, accepted: AS_TICKET },
	"a link for a browser": {
		issue: async (scene) => `${scene.server.url}/peer#ticket=${(await memberTicket(scene)).encoded}`,
		accepted: AS_TICKET,
	},
	"a ticket for the room code": {
		issue: async ({ room, server }) =>
			(await Caller.stranger(server).ok("GET", `/api/rooms/by-code/${room.code}/ticket`)).encoded,
		accepted: AS_TICKET,
	},
	"the secret in a ticket": {
		issue: async (scene) => (await memberTicket(scene)).ticket.docs_secret,
		accepted: {},
	},
	"an expired ticket": {
		async issue(scene) {
			const { ticket } = await memberTicket(scene);
			const identity = loadOrCreateIdentity(path.join(scene.server.dataDir, "iroh/identity"), 0, console);
			return encodeTicket(signTicket({ ...ticket, expires_at: ticket.created_at - 1 }, identity));
		},
		accepted: {},
	},
	"a revoked ticket": {
		async issue(scene) {
			const { encoded } = await memberTicket(scene);
			await scene.host.ok("DELETE", `${scene.room.path}/ticket`);
			return encoded;
		},
		accepted: {},
	},
	"a ticket whose issuer has left": {
		async issue(scene) {
			const issuer = await newGuest(scene.server);
			await issuer.ok("POST", "/api/rooms/join", { code: scene.room.code });
			const { encoded } = await ticketBy(issuer, scene);
			await issuer.ok("POST", `${scene.room.path}/leave`);
			return encoded;
		},
		accepted: {},
	},
	"the room code": {
		issue: async ({ room }) => room.code,
		accepted: {
			"GET /api/rooms/by-code/:code": "nothing",
			"GET /api/rooms/by-code/:code/ticket": "nothing",
			"POST /api/auth/guest": "nothing",
			"POST /api/rooms/join": "room",
		},
	},
	"an invitation to the server": {
		issue: async ({ operator }) =>
			lastSegment(
				(await operator.ok("POST", "/api/admin/invitations", { email: `${crypto.randomUUID()}@example.org` }))
					.url,
			),
		accepted: { "POST /api/auth/accept-invitation": "nothing" },
	},
	"a link for a new device": {
		issue: async ({ guest, host, room }) =>
			lastSegment((await host.ok("POST", `${room.path}/members/${guest.id}/device-link`)).path),
		accepted: { "POST /api/auth/device-link": "room" },
	},
	"a phone's code": {
		issue: async ({ ann, room }) => lastSegment((await ann.ok("POST", `${room.path}/phone`)).path),
		accepted: { "POST /api/auth/phone": "nothing" },
	},
	"a phone's key": {
		issue: async ({ ann, room }) => (await ann.pairPhone(room.path)).phone.token,
		accepted: { "POST /api/auth/phone/state": "nothing", socket: "nothing" },
	},
	"a sign-in code for an app": {
		issue: async ({ ann }) => (await ann.ok("POST", "/api/auth/code")).code,
		accepted: { "POST /api/auth/exchange": "room" },
	},
	"a short sign-in code": {
		issue: async ({ ann }) => (await ann.ok("POST", "/api/auth/code")).short_code,
		// A server that admits all guests ignores an unknown room code.
		accepted: { "POST /api/auth/continue": "room", "POST /api/auth/guest": "nothing" },
	},
	"a viewer token": {
		issue: async ({ ann }) => (await ann.ok("POST", "/api/viewer-tokens", {})).token,
		accepted: { "channel viewer:data": "nothing" },
	},
	"the key of a live link": {
		issue: async ({ ann, sensorId }) =>
			(await createLink(ann, { lanes: [{ sensor_id: sensorId, attribute_id: "heartrate" }] })).key,
		// The guest route ignores the key, like the short code.
		accepted: { "channel live": "nothing", "POST /api/auth/guest": "nothing" },
	},
	"an access token": {
		issue: async ({ ann }) => (await ann.ok("POST", "/api/me/tokens", { name: "script" })).token,
		accepted: {
			"POST /api/auth/exchange": "room",
			"POST /api/v2/write": "nothing",
			"POST /write": "nothing",
			"bearer token": "room",
			socket: "room",
		},
	},
};

let server: TestServer;
let operator: Caller;
let routes: Route[];
let host: Caller;
let ann: Caller;

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	operator = await Caller.operator(server);
	routes = await routesOf(operator, { withIngestion: true });
	[host, ann] = [await Caller.user(server, "Host"), await Caller.user(server, "Ann")];
});
afterAll(() => server?.stop());

it.each(Object.entries(KINDS))(
	"accepts %s only where the model does, and gives no more for it",
	async (_name, { accepted, issue }) => {
		const guest = await newGuest(server);
		await guest.ok("POST", "/api/me/remember");
		const room = await host.room(ann, guest);
		const scene = { server, operator, host, ann, guest, room, sensorId: `belt-${room.id}` };
		await ann.feed(scene.sensorId);
		await ann.ok("POST", `${room.path}/sensors/${scene.sensorId}`);
		await ann.feed(scene.sensorId);
		const found: Kind["accepted"] = {};
		let holder = await newGuest(server);
		let credential = await issue(scene);
		for (const { name, present } of entrances(routes)) {
			const tokens = await present(scene, holder, credential);
			const hasAccess = await reachesRoom(scene, [holder.token, ...(tokens ?? [])]);
			if (tokens === undefined && !hasAccess) continue;
			found[name] = hasAccess ? "room" : "nothing";
			// Many credentials work only once.
			[holder, credential] = [await newGuest(server), await issue(scene)];
		}
		expect(found).toEqual(accepted);
	},
	120_000,
);
