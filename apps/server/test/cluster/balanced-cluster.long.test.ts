import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { setDefaultCACertificates } from "node:tls";
import {
	findProgram,
	freePort,
	type LaunchedService,
	launchNats,
	launchPostgres,
	waitUntil,
} from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { embeddedBinaries } from "../../src/infrastructure/database/embedded/embedded-binaries.ts";
import { runAs } from "../../src/infrastructure/database/embedded/run-as.ts";
import { metric } from "../harness/cluster-rig.ts";
import { DEPLOY, launchProxy, localhostCertificate, type ReverseProxy } from "../harness/launch-proxy.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const isInstalled = ["haproxy", "nats-server"].every((program) => findProgram(program) !== undefined);

describe.skipIf(!isInstalled && !process.env.CI)(
	"a cluster, if haproxy and nats-server are installed",
	() => {
		let directory: string;
		let postgres: LaunchedService;
		let nats: LaunchedService;
		let nodes: TestServer[] = [];
		beforeAll(async () => {
			directory = temporaryDirectory();
			postgres = await launchPostgres({
				binaries: path.dirname(embeddedBinaries(directory, runAs()).postgres),
			});
			nats = (await launchNats())!;
			const settings = {
				NODE_ENV: "production",
				HOST: "127.0.0.1",
				SECRET_KEY_BASE: "x".repeat(32),
				TRUSTED_PROXIES: "127.0.0.1",
				METRICS_LOCAL: "true",
				DATABASE_URL: postgres.url,
				// The replica's metrics exist as soon as one is configured.
				DATABASE_REPLICA_URL: `postgres://postgres@127.0.0.1:${await freePort()}/postgres`,
				NATS_URL: nats.url,
				FILE_STORAGE_URL: directory,
			};
			nodes = await Promise.all([TestServer.launch(settings), TestServer.launch(settings)]);
		});
		afterAll(async () => {
			await Promise.all(nodes.map((node) => node.stop()));
			await Promise.all([nats?.stop(), postgres?.stop()]);
			rmSync(directory, { recursive: true, force: true });
		});

		it("exports every metric that the alert rules and the monitoring page name", async () => {
			const scrape = async () => (await fetch(`${nodes[0]!.url}/metrics`)).text();
			// The load signals have no values until the load monitor has taken its first reading.
			await expect.poll(scrape, { timeout: 30_000 }).toMatch(/^sensocto_load_signal_ratio\{/m);
			const metrics = await scrape();
			const names = ["alerts.yml", "../docs/monitoring.md"].flatMap(
				(file) => readFileSync(path.join(DEPLOY, file), "utf8").match(/\b(sensocto|process)_\w+/g)!,
			);
			expect(names.filter((name) => !new RegExp(`^${name}[ {]`, "m").test(metrics))).toEqual([]);
			expect(metrics).toMatch(/^sensocto_circuit_breaker_state\{.*dependency="database"/m);
		});

		/** Starts HAProxy for the nodes. */
		async function balance(): Promise<ReverseProxy> {
			const certificate = localhostCertificate();
			setDefaultCACertificates([certificate.cert]);
			const proxy = await launchProxy(
				"haproxy",
				nodes.map(({ port }) => port),
				certificate,
			);
			onTestFinished(() => proxy.stop());
			return proxy;
		}

		/** Opens one socket to each node, and returns the close codes as they arrive. */
		async function connectToEach({ url }: ReverseProxy): Promise<number[]> {
			const codes: number[] = [];
			const { token } = await (
				await fetch(`${url}/api/auth/guest`, {
					method: "POST",
					headers: { "content-type": "application/json" },
					body: "{}",
				})
			).json();
			const counts = () => Promise.all(nodes.map((node) => metric(node, "sensocto_connections")));
			await expect.poll(counts).toEqual([0, 0]);
			for (const _node of nodes) {
				const socket = new WebSocket(`${url.replace("https", "wss")}/socket/websocket?token=${token}`);
				socket.onclose = ({ code }) => codes.push(code);
				await once(socket, "open");
			}
			await expect.poll(counts).toEqual([1, 1]);
			return codes;
		}

		it("closes the sockets of a frozen node", async () => {
			const codes = await connectToEach(await balance());
			nodes[0]!.process.kill("SIGSTOP");
			try {
				await waitUntil(() => codes.length > 0, { what: "a closed socket" });
				expect(codes).toEqual([1006]);
			} finally {
				nodes[0]!.process.kill("SIGCONT");
			}
			await expect
				.poll(() => Promise.all(nodes.map((node) => metric(node, "sensocto_cluster_links"))))
				.toEqual([1, 1]);
		});

		it("serves every request through HAProxy while a node shuts down, and lets the node close its sockets", async () => {
			const proxy = await balance();
			const codes = await connectToEach(proxy);
			const leaving = nodes[0]!.process;
			// A request for /health/serving returns 503 for as long as HAProxy still uses the draining node.
			const statuses: number[] = [];
			leaving.kill("SIGTERM");
			while (leaving.running) {
				const response = await fetch(`${proxy.url}/health/serving`);
				const body = await response.text();
				expect(response.headers.has("x-request-id"), `HAProxy itself responded: ${body}`).toBe(true);
				statuses.push(response.status);
			}
			expect(codes).toEqual([1012]);
			expect(statuses.slice(-10)).toEqual(Array(10).fill(200));
			expect((await leaving.exited).code).toBe(0);
		});
	},
);
