import type { CommandValue, Control } from "@sensocto/protocol";
import { expect } from "vitest";
import type { TestServer } from "../launch-server.ts";

/** One control on a server without accounts. */
export class Commanded {
	readonly #server: TestServer;
	readonly #sensorId: string;
	readonly #attributeId: string;
	readonly #path: string;

	constructor(server: TestServer, sensorId: string, attributeId: string) {
		this.#server = server;
		this.#sensorId = sensorId;
		this.#attributeId = attributeId;
		this.#path = `/api/sensors/${sensorId}/attributes/${attributeId}`;
	}

	/** Returns the body of a response that must be successful. */
	// biome-ignore lint/suspicious/noExplicitAny: the tests check the bodies
	async request(method: string, path: string, body?: object): Promise<any> {
		const json = body && { headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
		const response = await this.#server.request(path, { method, ...json });
		expect(response.status, JSON.stringify(response.body)).toBeLessThan(300);
		return response.body;
	}

	/** Returns the last sample. */
	async reported(): Promise<unknown> {
		const attributes = (await this.#server.sensor(this.#sensorId))?.attributes;
		return attributes?.find((each) => each.attribute_id === this.#attributeId)?.last_value?.payload;
	}

	async define(control: Control): Promise<void> {
		await this.request("PUT", `${this.#path}/control`, control);
	}

	/** Sends a command, and returns it in its final state. */
	async send(value: CommandValue): Promise<unknown> {
		const { command } = await this.request("POST", `${this.#path}/commands`, { value });
		return (await this.request("GET", `${this.#path}/commands/${command.id}?wait_s=20`)).command;
	}
}
