import { pacerAt, type SharedPacer } from "@sensocto/protocol";
import type { Disturbance } from "../events/disturbance.ts";
import { disturbancesOf } from "../events/disturbances-of.ts";
import type { PacerView } from "../physiology/pacer-follower.ts";
import { Person } from "../physiology/person.ts";
import { deriveSeed, uniformAt } from "../random/hash.ts";
import type { RecordingStore } from "../recordings/recording-store.ts";
import type { Scenario, ScenarioConnector, ScenarioSensor } from "../scenario/scenario.ts";
import { Subject } from "../subject/subject.ts";
import { AttributeSource } from "./attribute-source.ts";
import { createGenerator } from "./create-generator.ts";
import { SampleClock, SIMULATION_EPOCH_MS, simulationTime } from "./sample-clock.ts";
import type { SignalClock } from "./signal-clock.ts";
import type { SimulationSnapshot } from "./simulation-snapshot.ts";

/** Returns the pacer that the wearer of a sensor sees at a time in ms since 1970, or undefined if there is none. */
export type PacerLookup = (sensorId: string, timeMs: number) => SharedPacer | undefined;

/** Options shared by all attribute sources of a run. */
export interface SourceOptions {
	scenario: Scenario;
	recordings: RecordingStore;
	signal: SignalClock;
	/** Time at which sampling starts, ms since 1970. */
	nowMs: number;
	/** Start of the run's timeline, ms since 1970. */
	startedAtMs: number;
	snapshot?: SimulationSnapshot | undefined;
	pacer?: PacerLookup | undefined;
}

/** Creates the attribute sources of a scenario's sensors. Sensors on the same person share one `Person`. */
export class SourceFactory {
	readonly #options: SourceOptions;
	readonly #people = new Map<string, Person>();

	constructor(options: SourceOptions) {
		this.#options = options;
	}

	/** @throws Error (as rejection) when a recording cannot be read. */
	create(connector: ScenarioConnector, sensor: ScenarioSensor): Promise<AttributeSource[]> {
		const { nowMs, recordings, scenario, signal, snapshot, startedAtMs } = this.#options;
		const sensorSeed = deriveSeed(scenario.seed, `sensor ${sensor.id}`);
		const { activity, glasses, sea } = sensor;
		const person = this.#personOf(sensor);
		const subject = new Subject({ seed: sensorSeed, person, activity, glasses, sea });
		return Promise.all(
			sensor.attributes.map(async (attribute) => {
				const seed = deriveSeed(sensorSeed, attribute.id);
				// A random offset staggers the slow attributes of many sensors, so that they are not all due together.
				const clock = new SampleClock(attribute.rateHz, uniformAt(seed, 0));
				const generator = await createGenerator(attribute.generator, {
					seed,
					subject,
					recordings,
					startS: signal.at(simulationTime(nowMs)),
					originS: clock.timeS(0),
					saved: snapshot?.states[sensor.id]?.[attribute.id],
				});
				const disturbances: Disturbance[] = disturbancesOf(scenario.events, {
					connectorId: connector.id,
					sensorId: sensor.id,
					attribute,
					seed,
					startedAtMs,
				});
				return new AttributeSource({ id: attribute.id, clock, signal, generator, disturbances, nowMs });
			}),
		);
	}

	#personOf(sensor: ScenarioSensor): Person {
		const known = this.#people.get(sensor.personId);
		if (known) return known;
		const group = this.#options.scenario.groups.find(({ id }) => id === sensor.groupId);
		const person = new Person(
			deriveSeed(this.#options.scenario.seed, `person ${sensor.personId}`),
			sensor.traits,
			group && {
				seed: deriveSeed(this.#options.scenario.seed, `group ${group.id}`),
				ratePerMinute: group.rate,
				coupling: group.coupling,
			},
			this.#pacerViewOf(sensor.id),
		);
		this.#people.set(sensor.personId, person);
		return person;
	}

	#pacerViewOf(sensorId: string): PacerView | undefined {
		const { pacer, signal } = this.#options;
		if (pacer === undefined) return undefined;
		return (timeS) => {
			const timeMs = SIMULATION_EPOCH_MS + 1_000 * signal.wallAt(timeS);
			const state = pacer(sensorId, timeMs);
			return state && pacerAt(state, timeMs);
		};
	}
}
