import { rmSync } from "node:fs";
import path from "node:path";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { CLI_PROGRAM, freePort, launchProcess } from "@sensocto/testkit";
import mqtt from "mqtt";
import { expect, it } from "vitest";
import { ClusterRig, LACKS_NATS } from "../harness/cluster-rig.ts";
import { IsolatedProcess, isolationProblem } from "../harness/isolated-process.ts";
import { launchPgBouncer, PGBOUNCER } from "../harness/launch-pgbouncer.ts";
import { launchSeaweedFs, SEAWEEDFS } from "../harness/launch-seaweedfs.ts";
import { Observer } from "../harness/observer.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

it.skipIf(LACKS_NATS || PGBOUNCER === undefined || SEAWEEDFS === undefined)(
	"a cluster on PgBouncer and S3 serves MQTT devices and files, and its backup restores to a single server",
	async ({ onTestFinished }) => {
		const [rig, s3] = await Promise.all([ClusterRig.create(0), launchSeaweedFs()]);
		const url = new URL(rig.settings.DATABASE_URL!);
		const pooler = await launchPgBouncer(Number(url.port), {
			[url.username]: decodeURIComponent(url.password),
		});
		onTestFinished(async () => void (await Promise.all([rig.dispose(), s3.stop(), pooler.stop()])));
		url.port = String(pooler.port);
		const shared = { DATABASE_URL: url.href, FILE_STORAGE_URL: s3.url("cluster") };
		const ports = [await freePort(), await freePort()];
		const [a, b] = await Promise.all(
			ports.map(async (port) => (await rig.add({ ...shared, MQTT_PORT: String(port) })).server),
		);
		await rig.linked();

		// The device reconnects to the other node, as it would behind a balancer.
		const observer = await Observer.open(b!.url, "viewer", ["plug"]);
		for (const [value, port] of [...ports, ...ports].entries()) {
			const device = await mqtt.connectAsync(`mqtt://127.0.0.1:${port}`, { reconnectPeriod: 0 }, false);
			await device.publishAsync("sensocto/plug/power", String(value), { qos: 1 });
			await device.endAsync();
		}
		expect((await observer.until("plug", "power", 4)).map(({ value }) => value)).toEqual([0, 1, 2, 3]);
		await observer.close();

		const upload = await a!.request(`/api/rooms/${LOBBY_ROOM_ID}/files?name=a.mp3`, {
			method: "POST",
			body: "song",
		});
		const download = async (server: TestServer) =>
			(await fetch(server.url + (upload.body as { url: string }).url)).text();
		const exported = async (server: TestServer) =>
			(await (await fetch(`${server.url}/api/export?sensors=plug`)).text()).match(/^[^#\s].*/gm)!;
		const samples = await exported(a!);
		expect(samples.map((line) => line.split(",")[2])).toEqual(["power", "0", "1", "2", "3"]);
		a!.process.kill();
		expect(await download(b!)).toBe("song");

		const folder = temporaryDirectory();
		onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
		const file = path.join(folder, "cluster.backup");
		await b!.cli("backup", file);
		const env = {
			DATA_DIR: path.join(folder, "data"),
			SECRET_KEY_BASE: rig.settings.SECRET_KEY_BASE!,
			PATH: process.env.PATH!,
		};
		const restore = await launchProcess(process.execPath, [CLI_PROGRAM, "restore", file], { env });
		expect((await restore.exited).code, restore.output).toBe(0);
		const single = await TestServer.launch(env);
		onTestFinished(async () => void (await single.stop()));
		expect([await download(single), await exported(single)]).toEqual(["song", samples]);
	},
	300_000,
);

it.skipIf(LACKS_NATS || isolationProblem() !== undefined)(
	"a cluster shares a room with another server over Iroh, also after the node that ran Iroh is replaced",
	async ({ onTestFinished }) => {
		const program = path.join(import.meta.dirname, "../harness/cluster-iroh.ts");
		const { process: run } = await IsolatedProcess.launch(process.execPath, [program], {
			PATH: process.env.PATH!,
		});
		onTestFinished(() => void run.kill());
		expect((await run.exited).code, run.output).toBe(0);
	},
	300_000,
);
