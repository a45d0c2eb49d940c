import { rmSync } from "node:fs";
import { type LaunchedProcess, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { SERVER_COMMAND, serverSettings, temporaryDirectory } from "../launch-server.ts";

const OPEN_FILES = 256;

const dataDir = temporaryDirectory();
let server: LaunchedProcess;
let address: string;
beforeAll(async () => {
	const [program, args] = SERVER_COMMAND;
	const limited = ["-c", `ulimit -n ${OPEN_FILES} && exec "$0" "$@"`, program, ...args];
	server = await launchProcess("sh", limited, { env: serverSettings({ DATA_DIR: dataDir }) });
	const [, port] = await server.waitForOutput(/ready at http:\/\/[^:]+:(\d+)/, 90_000);
	address = `127.0.0.1:${port}`;
});
afterAll(async () => {
	await server?.stop(60_000);
	rmSync(dataDir, { recursive: true, force: true });
});

/** Opens a socket; resolves with it, or with the server's refusal. */
function connect(): Promise<WebSocket | { status: number | undefined; body: string }> {
	return new Promise((resolve, reject) => {
		const socket = new WebSocket(`ws://${address}/socket/websocket`, { perMessageDeflate: false });
		socket.on("open", () => resolve(socket));
		socket.on("error", reject);
		socket.on("unexpected-response", (_request, response) => {
			let body = "";
			response.on("data", (chunk) => {
				body += chunk;
			});
			response.on("end", () => resolve({ status: response.statusCode, body }));
		});
	});
}

describe.skipIf(process.platform === "win32")("a process with a low open file limit", () => {
	it("rejects and reports connections that would exhaust it, and keeps serving others", async () => {
		const sockets: WebSocket[] = [];
		let refusal: { status: number | undefined; body: string } | undefined;
		while (refusal === undefined && sockets.length < OPEN_FILES) {
			const answer = await connect();
			if (answer instanceof WebSocket) sockets.push(answer);
			else refusal = answer;
		}
		expect(sockets.length).toBe(OPEN_FILES * 0.75);
		expect(refusal?.status).toBe(503);
		expect(JSON.parse(refusal!.body)).toMatchObject({
			error: "too_many_connections",
			details: { limit: sockets.length },
		});
		await server.waitForOutput(/ulimit -n/);
		// The status of this route also depends on how busy the machine is.
		const { checks } = await (await fetch(`http://${address}/health/ready`)).json();
		expect(checks.database.healthy).toBe(true);
		expect((await fetch(`http://${address}/api/sensors`)).status).toBe(200);
		const closed = new Promise((resolve) => sockets[0]!.on("close", resolve));
		sockets[0]!.close();
		await closed;
		expect(await connect()).toBeInstanceOf(WebSocket);
		expect(server.output).not.toMatch(/EMFILE|"event":"(restart|crash)"/);
	});
});
