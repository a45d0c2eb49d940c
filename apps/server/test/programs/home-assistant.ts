import { writeFileSync } from "node:fs";
import path from "node:path";
import { type LaunchedProcess, launchProcess } from "@sensocto/testkit";
import type { LoopbackNetwork } from "../../src/storage/iroh/testing/loopback-network.ts";

/** The real Home Assistant. It searches the local network, so it runs only in a namespace. */
export class HomeAssistant {
	readonly #command: [string, string[]];
	readonly #port: number;
	readonly #runs: LaunchedProcess[] = [];
	#token = "";

	constructor(python: string, network: LoopbackNetwork, folder: string, port: number, yaml = "") {
		const launcher = path.join(import.meta.dirname, "home-assistant.py");
		this.#command = network.command(python, launcher, "-c", folder, "--skip-pip", "--log-no-color");
		this.#port = port;
		writeFileSync(
			path.join(folder, "configuration.yaml"),
			`http:\n  server_port: ${port}\napi:\nconfig:\n${yaml}`,
		);
	}

	/** The output of all runs. */
	get log(): string {
		return this.#runs.map(({ output }) => output).join("");
	}

	async start(): Promise<void> {
		const run = await launchProcess(...this.#command);
		this.#runs.push(run);
		this.#token = (await run.waitForOutput(/started with the token (\S+)\n/, 240_000))[1]!;
	}

	async stop(): Promise<void> {
		await this.#runs.at(-1)?.stop(60_000);
	}

	/** Calls the REST API, with POST if there is a body. */
	async call(route: string, body?: object) {
		const response = await fetch(`http://127.0.0.1:${this.#port}/api/${route}`, {
			headers: { authorization: `Bearer ${this.#token}` },
			...(body && { method: "POST", body: JSON.stringify(body) }),
		});
		return response.json();
	}

	/** Fills in the forms that add an integration. This runs its connection test. */
	async add(handler: string, ...forms: object[]): Promise<void> {
		let step = await this.call("config/config_entries/flow", { handler });
		for (const form of forms) step = await this.call(`config/config_entries/flow/${step.flow_id}`, form);
		if (step.type !== "create_entry") throw new Error(`${handler} was not added: ${JSON.stringify(step)}`);
	}
}
