import { expect } from "vitest";
import type { TestServer } from "../../launch-server.ts";
import { Caller, push } from "../access-fixture.ts";
import type { Answer } from "../browser-session.ts";
import type { Route } from "./routes.ts";

/** The names of the parameters and fields that carry a credential. */
const CREDENTIAL_FIELD = /^(code|ticket|token|key|secret|p)$/;

/** Values for the other required fields of the routes that accept a credential. */
const OTHER_FIELDS: Record<string, unknown> = {
	name: "Holder",
	password: "long-enough-password",
	newPassword: "long-enough-password",
	account: { name: "Holder", email: "holder@example.org", password: "long-enough-password" },
};

/** A private room in which Ann shares a sensor. Her account, and a member who is a guest, issue credentials too. */
export interface Scene {
	readonly server: TestServer;
	readonly operator: Caller;
	readonly host: Caller;
	readonly ann: Caller;
	readonly guest: Caller;
	readonly room: { readonly id: string; readonly code: string; readonly path: string };
	readonly sensorId: string;
}

/** One way of presenting a credential. */
export interface Entrance {
	readonly name: string;
	/** Returns undefined if the credential is refused, and otherwise the tokens that the holder has gained. */
	present(scene: Scene, holder: Caller, credential: string): Promise<string[] | undefined>;
}

let addresses = 0;

/** Each request has its own IP address, so that no limit on guesses refuses a credential in place of the route. */
async function send(
	server: TestServer,
	token: string,
	method: string,
	path: string,
	body?: object,
): Promise<Answer> {
	addresses++;
	const response = await fetch(server.url + path, {
		method,
		redirect: "manual",
		headers: {
			"x-forwarded-for": `198.18.${addresses >> 8}.${addresses & 255}`,
			...(token !== "" && { authorization: `Bearer ${token}` }),
			...(body && { "content-type": "application/json" }),
		},
		...(body && { body: JSON.stringify(body) }),
	});
	const { headers, status } = response;
	const isJson = headers.get("content-type")?.startsWith("application/json");
	return { status, headers, body: isJson ? await response.json() : await response.text() };
}

export async function newGuest(server: TestServer): Promise<Caller> {
	const { token, user } = (await send(server, "", "POST", "/api/auth/guest", { name: "Holder" })).body;
	return Object.assign(new Caller(server, token), { id: user.id, isRemote: true });
}

/** Returns the tokens in a successful response's body and cookies. */
function tokensOf({ body, headers, status }: Answer): string[] | undefined {
	expect(status, JSON.stringify(body)).toBeLessThan(500);
	if (status >= 300 || body.valid === false) return undefined;
	const cookies = headers.getSetCookie().map((cookie) => {
		const [, name, value] = /^([^=]+)=([^;]*)/.exec(cookie)!;
		return name === "sensocto_guest" ? `guest:${value!.replace(".", ":")}` : decodeURIComponent(value!);
	});
	return [body.token, body.key, ...cookies].filter(Boolean);
}

function entrancesOf({ method, parameters = [], permission, requestBody, url }: Route): Entrance[] {
	const schema = requestBody?.content?.["application/json"]?.schema ?? {};
	const { properties = {}, required = [] } = schema.anyOf?.find((each) => each.properties) ?? schema;
	const others = Object.fromEntries(required.map((name) => [name, OTHER_FIELDS[name]]));
	const fields = [...parameters, ...Object.keys(properties).map((name) => ({ name, in: "body" }))];
	return fields
		.filter(({ name }) => CREDENTIAL_FIELD.test(name))
		.map((field) => ({
			name: `${method} ${url}`,
			async present({ server }, holder, credential) {
				const encoded = encodeURIComponent(credential);
				const path =
					field.in === "query" ? `${url}?${field.name}=${encoded}` : url.replace(`:${field.name}`, encoded);
				const body = field.in === "body" ? { ...others, [field.name]: credential } : undefined;
				// A route that signs a caller in refuses one who is signed in already.
				const token = permission === "in handler" ? "" : holder.token;
				return tokensOf(await send(server, token, method, path, body));
			},
		}));
}

const bearer: Entrance = {
	name: "bearer token",
	present: async ({ server }, _holder, credential) =>
		(await send(server, credential, "GET", "/api/rooms")).status === 200 ? [credential] : undefined,
};

const socket: Entrance = {
	name: "socket",
	async present({ server }, _holder, credential) {
		const opened = await new Caller(server, credential).socket().catch(() => undefined);
		await opened?.close();
		return opened && [credential];
	},
};

const channel = (name: string, topicOf: (scene: Scene, credential: string) => string): Entrance => ({
	name: `channel ${name}`,
	async present(scene, holder, credential) {
		const opened = await holder.socket();
		const params = { code: credential, key: credential, ticket: credential, token: credential };
		const reply = await push(opened, topicOf(scene, credential), "phx_join", params);
		await opened.close();
		return "ok" in reply ? [] : undefined;
	},
});

/** Returns every way of presenting a credential. The routes come from the router, so a new one is tried automatically. */
export const entrances = (routes: readonly Route[]): Entrance[] => [
	...routes.filter(({ method }) => method !== "HEAD").flatMap(entrancesOf),
	bearer,
	socket,
	...["room", "doc", "call"].map((name) => channel(name, ({ room }) => `${name}:${room.id}`)),
	channel("live", () => "live:link"),
	channel("viewer:data", (_scene, credential) => `viewer:data:${credential}`),
];

/** Whether any of these tokens gets the room or Ann's samples. */
export async function reachesRoom({ room, sensorId, server }: Scene, tokens: string[]): Promise<boolean> {
	for (const token of tokens)
		for (const path of [room.path, `/api/export?sensors=${sensorId}`])
			if ((await send(server, token, "GET", path)).status === 200) return true;
	return false;
}
