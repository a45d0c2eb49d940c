import { randomBytes } from "node:crypto";
import { globSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { findProgram } from "@sensocto/testkit";
import { networkProblem } from "../apps/server/src/storage/iroh/testing/loopback-network.ts";
import { PeerLab } from "../e2e/fixtures/peer-lab.ts";
import { type BenchContext, type Metric, type Result, Unavailable } from "./benchmark.ts";
import { requireWebUi } from "./load/browser.ts";
import { significant, spreadOf } from "./statistics.ts";

export const name = "iroh-peer";
export const description =
	"Opens a room's browser link in headless Chromium with an empty cache, on loopback, and measures the time until the page shows an annotation. Then times `sendme receive` for a file of 20 MB, in turn from the server and from `sendme send`";

const FILE_MB = 20;

async function joinMs(lab: PeerLab, link: string): Promise<number> {
	const page = await lab.visit("about:blank");
	await page.goto(link, { waitUntil: "commit" });
	// A locator polls only every 500 ms.
	await page.waitForFunction(() => document.querySelector('[data-testid="marked"]'));
	const ms = await page.evaluate(() => performance.now());
	await page.context().close();
	return ms;
}

/** Returns the speed in MB/s, including the start of the receiver. */
async function receive(lab: PeerLab, ticket: string, content: Buffer): Promise<number> {
	const folder = mkdtempSync(join(lab.home.rig.dataDir, "received-"));
	const started = performance.now();
	const receiver = await lab.run(["env", "-C", folder, "sendme", "receive", "--relay", "disabled", ticket]);
	await receiver.exited;
	const seconds = (performance.now() - started) / 1_000;
	const [file] = globSync(join(folder, "**/*.wav"));
	if (file === undefined || !readFileSync(file).equals(content))
		throw new Error(`sendme did not receive the file: ${receiver.output}`);
	return FILE_MB / seconds;
}

export async function run({ repeats, root }: BenchContext): Promise<Result> {
	const problem = findProgram("sendme") ? networkProblem() : "sendme is not installed";
	if (problem !== undefined) throw new Unavailable(problem);
	requireWebUi(root);
	const lab = new PeerLab();
	try {
		await lab.open();
		const { home } = lab;
		await home.rig.start();
		await home.host();
		await home.note("first");
		const link = await home.peerLink();
		const content = randomBytes(FILE_MB * 1e6);
		const { hash } = await home.addFile("talk.wav", content);
		const { ticket } = await home.api("GET", `/api/blobs/${hash}/ticket`);
		writeFileSync(join(home.rig.dataDir, "talk.wav"), content);
		const send = ["sendme", "send", "--relay", "disabled", "--magic-ipv4-addr", "127.0.0.1:7100", "talk.wav"];
		const sender = await lab.run(["env", "-C", home.rig.dataDir, ...send]);
		const [, theirTicket] = await sender.waitForOutput(/receive (blob\w+)\s/);
		const turns: { join: number; ours: number; theirs: number }[] = [];
		for (let turn = 0; turn < repeats; turn++)
			turns.push({
				join: await joinMs(lab, link),
				ours: await receive(lab, ticket, content),
				theirs: await receive(lab, theirTicket!, content),
			});
		const of = (measure: (turn: (typeof turns)[number]) => number, unit: string): Metric =>
			spreadOf(turns.map(measure), unit);
		const module = gzipSync(readFileSync(join(root, "packages/iroh-wasm/built/iroh_bg.wasm")));
		return {
			metrics: {
				"browser joins": of((turn) => turn.join, "ms"),
				module: { value: significant(module.length / 1e6, 3), unit: "MB gzip" },
				"file to sendme": of((turn) => turn.ours, "MB/s"),
				"file to sendme, from sendme send": of((turn) => turn.theirs, "MB/s"),
				"file to sendme, ratio": of((turn) => turn.ours / turn.theirs, ""),
			},
		};
	} finally {
		await lab.close();
	}
}
