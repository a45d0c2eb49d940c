import { request } from "node:https";
import { freePort, temporaryDataDirectory } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { RawSocket } from "../harness/raw-socket.ts";
import { spawnServer, TestServer } from "../launch-server.ts";

const SHARED = { SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0" };

interface HttpResult {
	readonly status: number;
	readonly headers: Readonly<Record<string, string | string[] | undefined>>;
	readonly body: Buffer;
}

/** Sends a request like a phone that has accepted the certificate warning or trusts the root certificate. */
function ask(
	url: string,
	{
		body,
		ca,
		headers = {},
		method = "GET",
	}: { method?: string; headers?: object; body?: string; ca?: string } = {},
): Promise<HttpResult> {
	return new Promise((resolve, reject) => {
		const trust = ca === undefined ? { rejectUnauthorized: false } : { ca };
		const options = { method, headers: { ...headers }, agent: false, ...trust };
		request(url, options, async (response) => {
			const chunks: Buffer[] = [];
			for await (const chunk of response) chunks.push(chunk);
			resolve({ status: response.statusCode!, headers: response.headers, body: Buffer.concat(chunks) });
		})
			.on("error", reject)
			.end(body);
	});
}

const json = ({ body }: HttpResult): Record<string, unknown> => JSON.parse(body.toString());

describe("a shared server in open mode", () => {
	let server: TestServer;
	let phones: string;
	beforeAll(async () => {
		server = await TestServer.launch(SHARED);
		const { body } = await server.request("/api/share");
		phones = (body as { address: string }).address;
	});
	afterAll(() => server?.stop());

	it("trusts the local user and requires all others to authenticate", async () => {
		expect(await server.request("/api/me")).toMatchObject({ status: 200, body: { user: { role: "admin" } } });
		expect((await ask(`${phones}/api/me`)).status).toBe(401);
		expect((await ask(`${phones}/api/sensors`)).status).toBe(401);
		const data = { method: "POST", body: "temp=20" };
		expect((await ask(`${phones}/api/sensors/sh1/data`, data)).status).toBe(401);
		expect((await server.request("/api/sensors/sh1/data", data)).status).toBe(200);
		const session = json(await ask(`${phones}/socket/longpoll?vsn=2.0.0`)).token;
		const join = JSON.stringify(["1", "1", "viewer:sh1", "phx_join", {}]);
		const poll = `${phones}/socket/longpoll?vsn=2.0.0&token=${session}`;
		await ask(poll, { method: "POST", body: join });
		expect(String(json(await ask(poll)).messages)).toContain("unauthorized");
	});

	it("admits a phone as a guest, with a secure cookie and on a socket", async () => {
		const welcome = await ask(`${phones}/api/auth/guest`, { method: "POST", headers: { origin: phones } });
		const [cookie] = welcome.headers["set-cookie"] as string[];
		expect(cookie).toMatch(/; Secure/);
		const headers = { cookie: cookie!.split(";")[0]! };
		expect((await ask(`${phones}/api/sensors`, { headers })).status).toBe(200);
		expect(json(await ask(`${phones}/api/share`, { headers }))).toMatchObject({
			address: phones,
			others: [],
			mqtt: { needs_token: true },
		});
		expect((await ask(`${phones}/api/admin/load`, { headers, method: "POST", body: "{}" })).status).toBe(403);
		const join = { topic: "viewer:sh2", event: "phx_join", ref: "1" };
		const url = `${phones.replace("http", "ws")}/socket/websocket?vsn=2.0.0`;
		const trust = { rejectUnauthorized: false };
		const guest = await RawSocket.open(url, 2, { headers, ...trust });
		expect((await guest.ask(join)).payload).toMatchObject({ status: "ok" });
		await guest.close();
		const nobody = await RawSocket.open(url, 2, trust);
		expect((await nobody.ask(join)).payload).toMatchObject({ status: "error" });
		await nobody.close();
	});

	it("treats a DNS rebinding request as anonymous", async () => {
		const url = server.socketUrl("vsn=2.0.0");
		const headers = { host: "evil.example", origin: "http://evil.example" };
		const socket = await RawSocket.open(url, 2, { headers });
		const reply = await socket.ask({ topic: "viewer:sh3", event: "phx_join", ref: "1" });
		expect(reply.payload).toMatchObject({ status: "error" });
		await socket.close();
	});

	it("redirects HTTP requests to HTTPS", async () => {
		const plain = phones.replace("https", "http");
		const { headers, status } = await fetch(`${plain}/R?from=hand`, { redirect: "manual" });
		expect([status, headers.get("location")]).toEqual([307, `${phones}/R?from=hand`]);
	});

	it("offers its root certificate, with which no warning appears", async () => {
		const { body, headers, status } = await ask(`${phones}/sensocto-root.crt`);
		expect([status, headers["content-type"]]).toEqual([200, "application/x-x509-ca-cert"]);
		const ca = `-----BEGIN CERTIFICATE-----\n${body.toString("base64")}\n-----END CERTIFICATE-----\n`;
		expect((await ask(`${phones}/health/live`, { ca })).status).toBe(200);
	});
});

it("reports which port is in use and what to do", async () => {
	const first = await TestServer.launch({ ...SHARED, SHARE_PORT: String(await freePort()) });
	const { body } = await first.request("/api/share");
	const { port } = new URL((body as { address: string }).address);
	const second = await spawnServer({
		...SHARED,
		SHARE_PORT: port,
		DATA_DIR: temporaryDataDirectory("sensocto-server-"),
	});
	await second.exited;
	expect(second.output).toContain(`Port ${port} is in use`);
	expect(second.output).toContain("SHARE_PORT=4444 npm start");
	await first.stop();
});

it("uses the operator's public URL if there is one, and otherwise reports that it is not shared", async () => {
	const server = await TestServer.launch({ PUBLIC_URL: "https://sensors.example.org/" });
	const mqtt = { port: null, tls_port: null, is_local: true, needs_token: false };
	const nothing = { names: [], others: [], root: null, mqtt };
	expect((await server.request("/api/share")).body).toEqual({
		...nothing,
		shared: true,
		address: "https://sensors.example.org",
	});
	const { dataDir } = server;
	await server.process.stop(60_000);
	const plain = await TestServer.launch({ DATA_DIR: dataDir });
	expect((await plain.request("/api/share")).body).toEqual({ ...nothing, shared: false, address: null });
	await plain.stop();
});
