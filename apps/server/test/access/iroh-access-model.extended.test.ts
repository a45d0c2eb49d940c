import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { AttachedRecording } from "@sensocto/protocol/schemas";
import { loadAutomerge } from "@sensocto/room-doc";
import { findProgram } from "@sensocto/testkit";
import { afterEach, expect, it } from "vitest";
import { PeerLab } from "../../../../e2e/fixtures/peer-lab.ts";
import { readPostmaster } from "../../src/infrastructure/database/embedded/postmaster-pid.ts";
import { networkProblem } from "../../src/storage/iroh/testing/loopback-network.ts";
import { Caller, DEFAULT_MODE } from "../harness/access-fixture.ts";
import { attachPast } from "../harness/access-model/attached-recordings.ts";
import type { ScriptedStep } from "../harness/access-model/opening.ts";
import { Runner } from "../harness/access-model/runner.ts";
import { GUEST, World } from "../harness/access-model/world.ts";
import { deploy } from "../harness/deployments.ts";
import { receiveWithSendme } from "../harness/sendme.ts";

/** The tickets are used after each group of steps. */
const SCRIPT: readonly (readonly ScriptedStep[])[] = [
	[
		["join", { name: "ann" }],
		["join", { name: "bob" }],
		["join", { name: GUEST }],
		["share", { sensor: "ann" }],
		["write a note", { name: "host" }],
		["write a note for hosts", { name: "host" }],
		["write a private note", { name: "ann" }],
		["get a ticket for the code", {}],
	],
	[
		["pause", { sensor: "ann" }],
		["resume", { sensor: "ann" }],
	],
	[["withdraw", { sensor: "ann" }]],
	[
		["share", { sensor: "ann" }],
		["issue a ticket", { name: GUEST }],
	],
	[["leave", { name: GUEST }]],
	[
		["get a ticket for the code", {}],
		["renew the code", {}],
	],
	[
		["issue a ticket", { name: "ann" }],
		["remove", { name: "bob" }],
	],
];

const lab = new PeerLab();
let world: World;
afterEach(() => lab.close());

async function hashesFor(name: string): Promise<string[]> {
	const { recordings = [] } = (await world.as(name).send("GET", `${world.rooms[0]!.path}/recordings`)).body;
	return (recordings as AttachedRecording[]).map(({ hash }) => hash);
}

/** Fails if a ticket has given more than its issuer may read. Returns whether it has given samples. */
function checkContent(source: string, issuer: string, text: string): boolean {
	const { markers } = world;
	expect(markers.leaks(source, text, markers.allowedFor(issuer, false, true))).toEqual([]);
	return markers.find(text).some(([, { kind }]) => kind === "sample");
}

async function issueFileTickets(): Promise<void> {
	for (const issuer of ["bob", GUEST])
		for (const hash of await hashesFor(issuer)) {
			const { ticket } = await world.as(issuer).ok("GET", `/api/blobs/${hash}/ticket`);
			world.model.rooms[0]!.fileTickets.push({ issuer, hash, text: ticket, isValid: true });
		}
}

/** Uses each file ticket once. Returns the number of downloads with samples. */
async function useFileTickets(): Promise<number> {
	let downloads = 0;
	for (const { hash, issuer, isValid, text } of world.model.rooms[0]!.fileTickets.splice(0)) {
		const isAllowed = isValid && (await hashesFor(issuer)).includes(hash);
		const received = receiveWithSendme(lab.network, lab.home.rig.dataDir, text);
		if (!isAllowed) await expect(received).rejects.toThrow("sendme failed");
		else if (checkContent("a file ticket", issuer, gunzipSync(await received).toString())) downloads++;
	}
	return downloads;
}

/** Opens the room's latest link in a new browser profile. Returns the number of downloads with samples. */
async function useLink(): Promise<number> {
	const { issuer, isValid, peerUrl } = world.model.rooms[0]!.tickets.at(-1)!;
	const page = await lab.visit(peerUrl!);
	await page
		.getByText(isValid ? "Connected to the room's server" : "has been revoked")
		.waitFor({ timeout: 90_000 });
	if (isValid) await page.getByTestId("marked").first().waitFor();
	const text = await page.locator("main").innerText();
	if (isValid) checkContent("a peer's page", issuer, text);
	else expect(world.markers.find(text), "page of a revoked link").toEqual([]);
	let downloads = 0;
	for (const button of await page.getByTestId("file").getByRole("button").all()) {
		const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
		const content = gunzipSync(readFileSync(await download.path())).toString();
		if (checkContent("a peer's download", issuer, content)) downloads++;
	}
	await page.context().close();
	return downloads;
}

/** Without guests, the holder of a room's code gets no samples. */
async function checkWithoutGuests(): Promise<void> {
	const { rig } = lab.home;
	await rig.server.process.stop();
	const stranger = Caller.stranger(await rig.start({ ...DEFAULT_MODE, GUESTS: "off" }));
	const { peer_url } = await stranger.ok("GET", `/api/rooms/by-code/${world.rooms[0]!.code}/ticket`);
	const file = (await lab.visit(peer_url)).getByTestId("file").first();
	await file.getByRole("button").click({ timeout: 90_000 });
	expect(await file.getByRole("alert").innerText()).toContain("admits no guests");
}

it.skipIf(networkProblem() !== undefined || !findProgram("sendme"))(
	"gives a browser with a link, and `sendme` with a file ticket, only what the reference model allows their issuer",
	async () => {
		await loadAutomerge();
		await lab.open();
		const deployment = await deploy(lab.home.rig, { ...DEFAULT_MODE, MQTT_PORT: "0" });
		// The command that creates the operator's token runs outside the namespace.
		await lab.network.forward(readPostmaster(lab.home.rig.cluster)!.port);
		world = await World.create(deployment);
		const runner = new Runner(world);
		const gotSamples: [browser: boolean, sendme: boolean][] = [];
		for (const steps of SCRIPT) {
			for (const [operation, options] of steps) {
				const choice = { name: "host", sensor: "ann", index: 0, ...options };
				expect(await runner.step(operation, choice), `${operation} applies`).toBe(true);
			}
			await world.flush();
			await attachPast(world, "ann");
			gotSamples.push([(await useLink()) > 0, (await useFileTickets()) > 0]);
			await issueFileTickets();
		}
		await runner.close();
		await checkWithoutGuests();
		// The checks prove nothing unless the valid tickets have reached samples.
		expect(gotSamples.map(([browser]) => browser)).toEqual([true, true, false, true, false, false, false]);
		expect(gotSamples.map(([, sendme]) => sendme)).toEqual([false, true, false, false, true, false, false]);
	},
	900_000,
);
