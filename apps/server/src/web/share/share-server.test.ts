import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect as connectPlain } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { connect, type PeerCertificate } from "node:tls";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { Ref, Supervisor } from "@sensocto/supervision";
import { FakeClock, waitUntil } from "@sensocto/testkit";
import { pino } from "pino";
import { afterEach, beforeEach, expect, it } from "vitest";
import { Listeners } from "../../infrastructure/listeners.ts";
import { worker } from "../../part.ts";
import type { HttpServer } from "../http/http-server.ts";
import { OpenRequests } from "../http/open-requests.ts";
import { loadOrCreateCertificate } from "./certificates/stored-certificate.ts";
import { ShareServer, type ShareServerContext } from "./share-server.ts";

let dataDir: string;
let root: Supervisor;
beforeEach(() => {
	dataDir = mkdtempSync(path.join(tmpdir(), "sensocto-share-"));
});
afterEach(async () => {
	await root.stop();
	rmSync(dataDir, { recursive: true, force: true });
});

/** Starts a server on loopback that believes its machine has the given addresses. */
async function launch(addresses: string[], given?: ShareServerContext["given"]) {
	const clock = new FakeClock({ startMs: Date.now() });
	const ref = new Ref<ShareServer>("the server");
	const context: ShareServerContext = {
		clock,
		dataDir,
		given,
		host: "127.0.0.1",
		listeners: new Listeners(),
		maxConnections: 10,
		port: 0,
		log: pino({ level: "silent" }),
		hosts: () => ({ addresses, names: ["studio.local"] }),
		http: new Ref<HttpServer>("the web server"),
		requests: new OpenRequests(clock),
	};
	const create = () => new ShareServer(context);
	root = new Supervisor("root", { strategy: "one_for_one", clock }, [worker("ShareServer", create, ref)]);
	await root.start();
	/** Returns the certificate that a newly connecting phone receives. */
	const shown = () =>
		new Promise<PeerCertificate>((resolve, reject) => {
			const socket = connect({ port: ref.get().port, host: "127.0.0.1", rejectUnauthorized: false }, () => {
				resolve(socket.getPeerCertificate());
				socket.destroy();
			}).on("error", reject);
		});
	/** Triggers the server's network check. */
	const look = async () => {
		await clock.advance(5_000);
		await new Promise(setImmediate);
	};
	return { clock, look, ref, shown };
}

it("renews its certificate without a restart, and only when the address that phones use changes", async () => {
	const addresses = ["192.168.1.20"];
	const { look, shown } = await launch(addresses);
	const first = await shown();
	expect(first.subjectaltname).toContain("192.168.1.20");

	addresses.push("10.8.0.2"); // a tunnel
	await look();
	expect((await shown()).serialNumber).toBe(first.serialNumber);
	addresses.length = 0; // the laptop sleeps
	await look();
	expect((await shown()).serialNumber).toBe(first.serialNumber);

	addresses.push("192.168.7.5"); // another network
	await look();
	const second = await shown();
	expect(second.subjectaltname).toContain("192.168.7.5");

	addresses[0] = "192.168.1.20"; // home again
	await look();
	expect((await shown()).serialNumber).toBe(second.serialNumber);
});

it("renews its certificate before it expires, without a restart", async () => {
	const { clock, shown } = await launch(["192.168.1.20"]);
	const expiry = Date.parse((await shown()).valid_to);
	clock.stepWall(expiry - clock.now() - DAY_MS);
	await clock.advance(HOUR_MS);
	await waitUntil(async () => Date.parse((await shown()).valid_to) > expiry, { what: "a new certificate" });
});

it("drops silent clients, and stops even while a handshake is in progress", async () => {
	const { clock, ref } = await launch([]);
	const open = (request: string) => {
		const socket = connectPlain(ref.get().port, "127.0.0.1").on("error", () => {});
		socket.write(request);
		return new Promise((resolve) => socket.on("close", resolve));
	};
	let isDropped = false;
	void open("").then(() => {
		isDropped = true;
	});
	const drops = async () => {
		await clock.advance(10_000);
		return isDropped;
	};
	await waitUntil(drops, { what: "the end of a silent connection" });
	const busy = open("\x16");
	await new Promise(setImmediate);
	await root.stop();
	await busy;
});

it("starts without any network", async () => {
	const { shown } = await launch([]);
	expect((await shown()).subjectaltname).toContain("DNS:studio.local");
});

it("serves the operator's certificate and then offers no root", async () => {
	const other = loadOrCreateCertificate(
		path.join(dataDir, "other"),
		{ needed: ["own.local"], others: [] },
		Date.now(),
	);
	const certificate = path.join(dataDir, "given.pem");
	writeFileSync(certificate, other.cert);
	const { ref, shown } = await launch(["192.168.1.20"], { certificate, key: certificate });
	expect((await shown()).subjectaltname).toBe("DNS:own.local");
	expect(ref.get().root).toBeNull();
});
