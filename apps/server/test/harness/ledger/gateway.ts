import type { ScaleConversion } from "@sensocto/protocol/schemas";
import { SeededRng } from "@sensocto/testkit";
import { expect } from "vitest";
import type { Device } from "./device.ts";

const READING = 230;

/** Powers of two convert without rounding. */
const FACTORS = [0.25, 0.5, 1, 2, 4];

/** The server can undo this many rescalings of a signal, and refuses further ones. */
const MAX_CONVERSIONS = 5;

/**
 * A seed's gateway, whose room inherits its factor. The owner changes the factor, and accepts, ignores or undoes the room's
 * conversions. An accepted offer must give each of its samples the present scale.
 */
export class Gateway {
	readonly #device: Device;
	readonly #id: string;
	readonly #rng: SeededRng;
	/** The values that the room must have. They are a second apart. */
	#values: number[] = [];
	#factor = 1;
	readonly #conversions: { readonly id: string; readonly before: readonly number[] }[] = [];

	constructor(device: Device) {
		this.#device = device;
		this.#id = `${device.sensorId}-gateway`;
		this.#rng = new SeededRng(device.rng.seed);
	}

	async step(): Promise<void> {
		if (this.#values.length === 0) {
			await this.#device.rig.owner.feed(this.#id, { room: "attic", level: READING });
			await this.#save();
		}
		if (this.#values.length === 0 || this.#rng.chance(0.5)) await this.#send();
		while (this.#conversions.length > 0 && this.#rng.chance(0.5)) await this.#undo();
		this.#factor = this.#rng.pick(FACTORS.filter((factor) => factor !== this.#factor));
		const offer = (await this.#save()).find(({ sensor_id }) => sensor_id.includes("/hall"));
		if (offer === undefined)
			expect(this.#values.at(-1), "the room got no offer").toBe(READING * this.#factor);
		else if (this.#conversions.length < MAX_CONVERSIONS && this.#rng.chance(0.75)) await this.#accept(offer);
	}

	async check(): Promise<void> {
		if (this.#values.length === 0) return;
		const url = `/api/export?format=ndjson&from=0&attributes=level&sensors=${this.#id}%2Fhall`;
		const text: string = await this.#device.rig.owner.ok("GET", url);
		const values = text
			.trim()
			.split("\n")
			.flatMap((line) => JSON.parse(line).payload ?? []);
		expect(values, "the values of the gateway's room").toEqual(this.#values);
	}

	#timeOf(index: number): number {
		return this.#device.startMs + index * 1_000;
	}

	async #send(): Promise<void> {
		const time = this.#timeOf(this.#values.length);
		await this.#device.rig.owner.feed(this.#id, { room: "hall", time, level: READING });
		this.#values.push(READING * this.#factor);
	}

	async #save(): Promise<ScaleConversion[]> {
		const recipe = { version: 1, sensor: { field: "room" }, columns: { level: { factor: this.#factor } } };
		return (await this.#device.rig.owner.ok("PUT", `/api/sensors/${this.#id}/recipe`, { recipe }))
			.inherited_conversions;
	}

	async #accept({ factor, from, offset, to }: ScaleConversion): Promise<void> {
		const request = { attribute: "level", factor, from, offset, to };
		const { edit } = await this.#device.rig.owner.ok(
			"POST",
			`/api/sensors/${this.#id}%2Fhall/samples/rescale`,
			request,
		);
		this.#conversions.push({ id: edit.id, before: this.#values });
		const fromMs = from === undefined ? 0 : Date.parse(from);
		this.#values = this.#values.map((value, index) =>
			this.#timeOf(index) < fromMs ? value : READING * this.#factor,
		);
	}

	async #undo(): Promise<void> {
		const { before, id } = this.#conversions.pop()!;
		await this.#device.rig.owner.ok("POST", `/api/sensors/${this.#id}%2Fhall/edits/${id}/undo`);
		this.#values = this.#values.map((value, index) => before[index] ?? value);
	}
}
