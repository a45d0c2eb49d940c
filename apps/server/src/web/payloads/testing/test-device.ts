import type { Recipe } from "@sensocto/formats";
import { NEW_SENSOR, readDate, type SensorSetup, timeZones } from "@sensocto/formats/messages";
import {
	type AttributeSummary,
	phraseText,
	readAttributeName,
	SensoctoError,
	typeOfAttribute,
} from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { getOrInsert } from "../../../infrastructure/get-or-insert.ts";
import { OPEN } from "../../../policy/identity.ts";
import { Announcements } from "../announcements.ts";
import { DryRun } from "../dry-run.ts";
import type { Mapping } from "../mappings.ts";
import { type Format, MessageReader } from "../message-reader.ts";
import type { PreviewTimes } from "../preview-times.ts";
import { unitInRecipe } from "../recipe-units.ts";
import { extended } from "../recipes.ts";
import { NOW } from "../testing.ts";
import { UnrecognisedMessages } from "../unrecognised.ts";

/** A stored signal. Its times are in ms since {@link NOW}. */
export type StoredSignal = [
	sensor: string,
	id: string,
	type: string,
	unit: string | null,
	values: unknown[],
	times: number[],
];

/** Leaves dates as the readers have found them, in whole ms, and gives other timestamps the arrival time. */
const AS_READ: Pick<PreviewTimes, "assign"> = {
	assign({ rounds, samples }, arrived) {
		const toWhole = rounds ? Math.round : Math.floor;
		return samples.map((each) => ({ ...each, time: toWhole(readDate(each.time, arrived) ?? arrived) }));
	},
};

/** Sends messages through the real readers, and collects what would be stored. */
export class TestDevice {
	readonly recipes = new Map<string, Recipe>();
	readonly mappings: Mapping[] = [];
	readonly misfits: string[] = [];
	readonly announcements = new Announcements(() => {});
	readonly #runs = new Map<string, DryRun>();
	readonly #reader: MessageReader;
	readonly #given: SensorSetup["given"];

	/** @param existing Signals whose sensor, id, type and unit the server already has. */
	constructor(initial: SensorSetup = NEW_SENSOR, existing: readonly StoredSignal[] = []) {
		this.#given = initial.given;
		for (const [sensor, attribute_id, attribute_type, unit] of existing)
			this.#run(sensor).attributes.set(attribute_id, {
				attribute_id,
				attribute_type,
				unit,
				display_name: null,
				last_value: null,
			} as AttributeSummary);
		const zones = timeZones(() => NOW);
		this.#reader = new MessageReader({
			zonesOf: () => zones,
			clock: Object.assign(new FakeClock(), { now: () => NOW }),
			announcements: this.announcements,
			unrecognised: new UnrecognisedMessages(),
			mappings: { of: () => this.mappings },
			attributesOf: () => (sensor, name) => {
				const found = this.#runs.get(sensor)?.attributes.get(readAttributeName(name)?.id ?? "");
				return found && { type: typeOfAttribute(found), unit: found.unit, last: found.last_value };
			},
			recipesOf: () => ({
				setup: (id) =>
					this.recipes.has(id) ? { recipe: this.recipes.get(id)!, given: initial.given } : initial,
				extend: (id, addition) => this.recipes.set(id, extended(this.recipes.get(id), addition)),
				record: (_id, _message, misfits) =>
					this.misfits.push(
						...misfits.map(({ problem }) => ("pattern" in problem ? phraseText(problem) : problem.message)),
					),
			}),
		});
	}

	get signals(): StoredSignal[] {
		const signals = [...this.#runs].flatMap(([sensor, { attributes, samples }]) =>
			[...samples].map(([id, { times, values }]) => {
				const { attribute_type, unit } = attributes.get(id)!;
				return [sensor, id, attribute_type, unit, values, times.map((time) => time - NOW)];
			}),
		);
		return JSON.parse(JSON.stringify(signals));
	}

	/** Publishes on an MQTT topic, or posts to `/write` or to the sensor whose id follows a leading slash. */
	async send(topic: string, body: string | object): Promise<void> {
		const payload = typeof body === "string" || Buffer.isBuffer(body) ? body : JSON.stringify(body);
		const other: Format = topic.startsWith("/")
			? { kind: "any", sensorId: topic.slice(1) }
			: { kind: "mqtt", retain: false, mayRepeat: false };
		const format: Format = topic === "/write" ? { kind: "lines", precision: undefined } : other;
		try {
			const { deliver, sensors } = await this.#reader.read({ sender: OPEN, topic, payload }, format);
			for (const part of sensors)
				await deliver(part, async () =>
					[...part.events].map((event) =>
						this.#run(part.id).take(event, NOW, part.timeSource, part.keepsTexts),
					),
				);
		} catch (error) {
			if (!(error instanceof SensoctoError)) throw error;
		}
	}

	#run(sensor: string): DryRun {
		const unitsOf = (id: string) => ({
			chosen: this.#given?.get(id)?.unit,
			inRecipe: unitInRecipe(this.recipes.get(sensor), id),
		});
		return getOrInsert(this.#runs, sensor, () => new DryRun([], AS_READ, unitsOf));
	}
}
