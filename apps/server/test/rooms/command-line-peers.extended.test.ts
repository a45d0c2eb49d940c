import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { SensoctoSocket } from "@sensocto/client";
import { readPeerList } from "@sensocto/peer";
import { loadAutomerge, RoomDoc } from "@sensocto/room-doc";
import { CLI_PROGRAM, type LaunchedProcess, launchProcess, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { LoopbackNetwork, networkProblem } from "../../src/storage/iroh/testing/loopback-network.ts";
import { Caller } from "../harness/access-fixture.ts";
import { RoomCopy } from "../harness/shared-room.ts";

const problem = networkProblem();
const WAIT_MS = 90_000;
const SONG = "a song".repeat(200_000);

let network: LoopbackNetwork;
let home: RoomCopy;
let songUrl: string;
const launched: LaunchedProcess[] = [];

/** A computer that runs `sensocto peer` with one ticket. */
class Machine {
	ticket: string;
	readonly folder: string;

	constructor(name: string, ticket: string) {
		this.ticket = ticket;
		this.folder = path.join(home.rig.dataDir, name);
	}

	async start(...args: string[]): Promise<LaunchedProcess> {
		const command = network.command(process.execPath, CLI_PROGRAM, "peer", this.ticket, ...args);
		launched.push(await launchProcess(...command, { env: { XDG_STATE_HOME: this.folder } }));
		return launched.at(-1)!;
	}

	/** Returns the exit code and the output. */
	async run(...args: string[]): Promise<string> {
		const peer = await this.start(...args);
		return `${(await peer.exited).code} ${peer.output}`;
	}

	/** Number of peers on the stored list. */
	get listed(): number {
		const [file] = globSync(path.join(this.folder, "sensocto/peers/*/1/peer-list"));
		return file === undefined ? 0 : readPeerList(readFileSync(file, "utf8"))!.peers.length;
	}

	get documentFile(): string {
		return globSync(path.join(this.folder, "sensocto/rooms/*-1/document"))[0]!;
	}

	get files(): string[] {
		return globSync(path.join(this.folder, "sensocto/rooms/*/files/??/*"));
	}

	read(): RoomDoc {
		const saved = { snapshot: readFileSync(this.documentFile) };
		return new RoomDoc({ session: crypto.randomUUID().replaceAll("-", ""), now: Date.now, saved });
	}

	/** Changes the stored document while the peer is stopped. */
	edit(change: (doc: RoomDoc) => void): void {
		const doc = this.read();
		change(doc);
		writeFileSync(this.documentFile, doc.snapshot());
	}
}

const prints = (peer: LaunchedProcess, pattern: RegExp) => peer.waitForOutput(pattern, WAIT_MS);
const until = (what: string, condition: () => unknown) => waitUntil(condition, { what, timeoutMs: WAIT_MS });

async function kill(peer: LaunchedProcess): Promise<void> {
	peer.kill("SIGKILL");
	await peer.exited;
}

const annotate = (text: string) => (doc: RoomDoc) =>
	doc.putAnnotation({
		id: crypto.randomUUID(),
		type: "note",
		at: 1_000,
		data: { text },
		sensor_id: null,
		author: { id: "peer:eve", name: "Eve" },
		created_at: new Date().toISOString(),
	});

/** Runs `sensocto token` inside the namespace, where the home server's database listens. */
async function tokenCommand(...args: string[]): Promise<string> {
	const command = network.command(process.execPath, CLI_PROGRAM, "token", ...args);
	const tool = await launchProcess(...command, { env: { DATA_DIR: home.rig.dataDir } });
	expect((await tool.exited).code, tool.output).toBe(0);
	return tool.output;
}

async function control(request: object): Promise<void> {
	const socket = new SensoctoSocket(home.rig.url);
	const channel = socket.channel(`room:${home.id}`, { live: true });
	socket.connect();
	await channel.join();
	await channel.push("media", request);
	socket.close();
}

describe.skipIf(problem !== undefined)(
	`command-line peers${problem ? ` (left out: ${problem})` : ""}`,
	{ timeout: 240_000 },
	() => {
		let [ann, bob, reader, revoked, outdated] = [] as unknown as [
			Machine,
			Machine,
			Machine,
			Machine,
			Machine,
		];
		let follower: LaunchedProcess;
		let watcher: LaunchedProcess;
		/** A run that ends with a timeout, and therefore overlaps with the other tests. */
		let refusedRun: Promise<string>;

		beforeAll(async () => {
			await loadAutomerge();
			network = await LoopbackNetwork.open();
			home = await RoomCopy.create(network, 0);
			await home.rig.start();
			await home.host();
			await home.note("at the start");
			const upload = { method: "POST", body: SONG };
			const sent = await home.rig.server.request(`/api/rooms/${home.id}/files?name=a.mp3`, upload);
			songUrl = (sent.body as { url: string }).url;
			await control({ do: "add", url: songUrl });

			const link = await home.link();
			const created = await tokenCommand("create", "guest");
			const issuer = new Caller(home.rig.server, /sns_\S+/.exec(created)![0]);
			const { web_url } = await issuer.ok("GET", `/api/rooms/${home.id}/ticket?include_secret=true`);
			ann = new Machine("ann", link);
			bob = new Machine("bob", link);
			outdated = new Machine("outdated", link);
			reader = new Machine("reader", await home.link("read"));
			revoked = new Machine("revoked", web_url);
			follower = await ann.start();
			const others = await Promise.all([bob, outdated, reader].map((each) => each.start()));
			const leaving = await revoked.start();
			await until("the admissions", () => revoked.listed === 5);
			await Promise.all([...others, leaving].map((peer) => prints(peer, /at the start/)));
			await leaving.stop();
			await tokenCommand("revoke", /id (\S+),/.exec(created)![1]!);
			await until("the revocation", () => [ann, bob, outdated, reader].every(({ listed }) => listed === 4));
			await Promise.all(others.map((peer) => peer.stop()));
			await prints(follower, /Stored a copy of/);
		}, 240_000);
		afterAll(async () => {
			await Promise.all(launched.map((peer) => peer.stop()));
			await home?.rig.dispose();
			await network?.close();
		});

		it("store each other's annotations and files without a server, also across kills", async () => {
			await home.rig.killServer();
			await prints(follower, /home server is not connected/);
			refusedRun = revoked.run("--note", "by a revoked peer");
			expect(await bob.run("--note", "without a server")).toMatch(/^0 .*Another peer has stored/s);
			await kill(follower);

			// Only Ann's disk now has the annotation and the file.
			rmSync(path.join(bob.folder, "sensocto/rooms"), { recursive: true });
			follower = await ann.start();
			const output = path.join(bob.folder, "output");
			expect(await bob.run("--fetch", "all", "--output", output)).toMatch(/^0 /);
			expect(readFileSync(path.join(output, path.basename(songUrl)), "utf8")).toBe(SONG);
			await prints(follower, /without a server/);
		});

		it("accept no change from a read-only peer, but send it files and changes", async () => {
			const output = path.join(reader.folder, "output");
			expect(await reader.run("--fetch", songUrl, "--output", output)).toMatch(/^0 /);
			reader.edit(annotate("by a reader"));
			watcher = await reader.start();
			await prints(watcher, /by a reader/);
			expect(await bob.run("--note", "after the reader")).toMatch(/^0 /);
			await prints(watcher, /after the reader/);
			expect(follower.output).not.toContain("by a reader");
			expect(reader.files).toEqual([]);
		});

		it("confirm no annotation that they cannot store", async () => {
			const obstacle = `${ann.documentFile}.new`;
			mkdirSync(obstacle);
			const noting = await bob.start("--note", "on a full disk");
			await prints(follower, /Failed to store the room's content/);
			rmSync(obstacle, { recursive: true });
			expect((await noting.exited).code).toBe(0);
			expect(JSON.stringify(ann.read().state.annotations)).toContain("on a full disk");
		});

		it("refuse a revoked peer that has missed its revocation", async () => {
			expect(await refusedRun).toMatch(/^1 .*no other peer with write access has responded/s);
			expect(await refusedRun).not.toContain("without a server");
			expect(follower.output).not.toContain("by a revoked peer");
		});

		it("deliver the annotations to the returning home server, also with a new ticket", async () => {
			await kill(follower);
			await home.rig.start();
			await prints(watcher, /home server is connected/);
			outdated.edit((doc) => {
				doc.closeEpoch();
				annotate("unsaved")(doc);
			});
			const restarting = await outdated.start();

			ann.ticket = (
				await home.api("GET", `/api/rooms/${home.id}/ticket?include_secret=true&expires_in=999`)
			).web_url;
			follower = await ann.start();
			const expected = ["after the reader", "at the start", "on a full disk", "unsaved", "without a server"];
			await expect.poll(() => home.notes(), { timeout: WAIT_MS }).toEqual(expected);

			const [item] = ann.read().items("media");
			expect(ann.files).toHaveLength(1);
			await control({ do: "remove", item_id: item!.id });
			await until("the deletion of the copy", () => ann.files.length === 0);
			await prints(restarting, /cannot be merged/);
			await prints(restarting, /without a server/);
		});
	},
);
