import { globSync, mkdtempSync, readFileSync } from "node:fs";
import path from "node:path";
import { launchProcess } from "@sensocto/testkit";
import type { LoopbackNetwork } from "../../src/storage/iroh/testing/loopback-network.ts";

/** Downloads a ticket's file below `folder`, and returns its content. @throws Error with the output of `sendme` */
export async function receiveWithSendme(
	network: LoopbackNetwork,
	folder: string,
	ticket: string,
): Promise<Buffer> {
	const cwd = mkdtempSync(path.join(folder, "received-"));
	const command = network.command("sendme", "receive", "--relay", "disabled", ticket);
	const sendme = await launchProcess(...command, { cwd });
	if ((await sendme.exited).code !== 0) throw new Error(`sendme failed: ${sendme.output}`);
	return readFileSync(globSync(path.join(cwd, "sensocto-*/*"))[0]!);
}
