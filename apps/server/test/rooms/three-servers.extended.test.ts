import { readFileSync } from "node:fs";
import path from "node:path";
import { SensoctoSocket } from "@sensocto/client";
import { CLI_PROGRAM, launchProcess, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { LoopbackNetwork, networkProblem } from "../../src/storage/iroh/testing/loopback-network.ts";
import { hasCommit, installRelease, PREVIOUS_RELEASE } from "../harness/previous-release.ts";
import { RoomCopy } from "../harness/shared-room.ts";

const RELEASE_1_2 = "9881cf1c";
const problem = networkProblem();

let network: LoopbackNetwork;
let [home, bob, cy] = [] as unknown as [RoomCopy, RoomCopy, RoomCopy];
let link: string;

/** Opens the room on a server. `seen` returns all events that the client has received. */
async function enter({ id, rig }: RoomCopy) {
	const socket = new SensoctoSocket(rig.url);
	onTestFinished(() => socket.close());
	const channel = socket.channel(`room:${id}`, { live: true });
	const updates: unknown[] = [];
	for (const event of ["media", "object3d", "people"]) channel.on(event, (update) => updates.push(update));
	socket.connect();
	await channel.join();
	const sees = (text: string) => waitUntil(() => JSON.stringify(updates).includes(text), { what: text });
	return { channel, sees };
}

async function upload({ id, rig }: RoomCopy, name: string, body: string) {
	const sent = await rig.server.request(`/api/rooms/${id}/files?name=${name}`, { method: "POST", body });
	return sent.body as { url: string; hash: string };
}

async function peer(args: readonly string[], program = CLI_PROGRAM) {
	const env = { XDG_STATE_HOME: home.rig.dataDir };
	const launched = await launchProcess(...network.command(process.execPath, program, "peer", ...args), {
		env,
	});
	onTestFinished(async () => void (await launched.stop()));
	return launched;
}

/** Runs `sensocto peer --fetch`. `read` returns the content of a downloaded file. */
async function fetchFiles(ticket: string, ...wanted: string[]) {
	const folder = path.join(home.rig.dataDir, crypto.randomUUID());
	const run = await peer([ticket, ...wanted.flatMap((each) => ["--fetch", each]), "--output", folder]);
	const { code } = await run.exited;
	const read = (address: string) => readFileSync(path.join(folder, path.basename(address)), "utf8");
	return { code, output: run.output, read };
}

const has = (copy: RoomCopy, text: string) =>
	waitUntil(async () => (await copy.notes()).includes(text), { what: `the annotation “${text}”` });

describe.skipIf(problem !== undefined)(
	`a room on three servers${problem ? ` (left out: ${problem})` : ""}`,
	() => {
		beforeAll(async () => {
			network = await LoopbackNetwork.open();
			const create = (index: number) => RoomCopy.create(network, index);
			[home, bob, cy] = [await create(0), await create(1), await create(2)];
			await Promise.all([home, bob, cy].map(({ rig }) => rig.start()));
			await home.host();
			link = await home.link();
			for (const copy of [bob, cy]) await copy.join(link);
			await waitUntil(async () => (await bob.peers()) === 1, { what: "a connection between the peers" });
		});
		afterAll(async () => {
			await Promise.all([home, bob, cy].map((copy) => copy?.rig.dispose()));
			await network?.close();
		});

		it("sends its files to a ticket holder by URL or hash, and no file of another room", async () => {
			const own = await upload(home, "a.mp3", "a sound".repeat(200_000));
			const { room } = await home.api("POST", "/api/rooms", { name: "Private" });
			const other = await upload({ ...home, id: room.id } as RoomCopy, "b.mp3", "a secret");
			const wanted = [`${home.rig.url}${own.url}`, own.hash, other.url, other.hash];
			const { code, output, read } = await fetchFiles(await home.link("read"), ...wanted);
			expect([read(own.url), read(own.hash)]).toEqual(Array(2).fill("a sound".repeat(200_000)));
			expect([code, output.match(/Failed to fetch .*file not found/g)?.length], output).toEqual([1, 2]);
			expect((await fetchFiles(link, "../secret")).code).toBe(64);
		});

		// The release has other dependencies, so the test installs them.
		const withRelease = { skip: !hasCommit(RELEASE_1_2), timeout: 300_000 };

		it("synchronises with a peer of the previous release", withRelease, async () => {
			const { cli } = await installRelease(PREVIOUS_RELEASE);
			await bob.note("for the old peer");
			const old = await peer([link, "--note", "from the old peer"], cli);
			expect([(await old.exited).code, old.output]).toEqual([0, expect.stringContaining("for the old peer")]);
			await has(cy, "from the old peer");
		});

		it("refuses a peer of version 1.2, and logs the reason", withRelease, async () => {
			const { cli } = await installRelease(RELEASE_1_2);
			const old = await peer([await home.link()], cli);
			await home.rig.server.process.waitForOutput(/refused a peer whose protocol is too old/);
			expect(old.output).not.toContain("for the old peer");
		});

		it("continues without its home server, also after restarts, and merges when it returns", async () => {
			const follower = await peer([link]);
			await waitUntil(async () => (await bob.peers()) === 2, { what: "the command-line peer" });
			await home.rig.killServer();
			await cy.rig.killServer();
			await bob.note("without the home server");
			await follower.waitForOutput(/without the home server/);
			await follower.stop();
			await cy.rig.start();
			await has(cy, "without the home server");

			const [atBob, atCy] = [await enter(bob), await enter(cy)];
			const { url } = await upload(bob, "c.mp3", "a song");
			await atBob.channel.push("media", { do: "add", url });
			await atBob.channel.push("media", { do: "seek", position_ms: 61_234 });
			await atCy.sees(`"position_ms":61234`);
			await waitUntil(async () => (await (await fetch(`${cy.rig.url}${url}`)).text()) === "a song");
			await atBob.channel.push("object3d", { do: "add", url: (await upload(bob, "d.splat", "a scene")).url });
			await atBob.channel.push("object3d", {
				do: "look",
				camera: { position: [1, 2, 3], target: [0, 0, 0] },
			});
			await atCy.sees(`"position":[1,2,3]`);
			await atBob.channel.push("look", { panel: "bobs-panel" });
			await atCy.sees("bobs-panel");

			const noting = await peer([link, "--note", "by a program"]);
			expect([(await noting.exited).code, noting.output]).toEqual([
				0,
				expect.stringContaining("Another peer"),
			]);
			await has(cy, "by a program");
			const { code, read } = await fetchFiles(link, "all");
			expect([code, read(url)]).toEqual([0, "a song"]);

			await home.rig.start();
			await has(home, "by a program");
			await (await enter(home)).sees(`"position_ms":61234`);
			await waitUntil(async () => (await (await fetch(`${home.rig.url}${url}`)).text()) === "a song");
		});

		it("ends the mesh when all tickets are revoked, also for a peer that cannot reach the home server", async () => {
			network.partition([
				[home.irohPort, bob.irohPort],
				[bob.irohPort, cy.irohPort],
			]);
			await home.note("through Bob");
			await has(cy, "through Bob");
			await home.api("DELETE", `/api/rooms/${home.id}/ticket`);
			await waitUntil(async () => (await bob.peers()) + (await cy.peers()) === 0, {
				what: "the end of the mesh",
			});
		});
	},
);
