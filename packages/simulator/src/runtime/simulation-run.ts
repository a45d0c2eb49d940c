import { type ClientClock, SensoctoSocket, systemClock, type WebSocketConstructor } from "@sensocto/client";
import { disconnections } from "../events/disturbances-of.ts";
import { RecordingStore } from "../recordings/recording-store.ts";
import type { Scenario, ScenarioConnector } from "../scenario/scenario.ts";
import type { ConnectorControl } from "./connector-control.ts";
import { type ConnectorReport, ConnectorServer } from "./connector-server.ts";
import { simulationTime } from "./sample-clock.ts";
import { SensorServer } from "./sensor-server.ts";
import { isSpeed, SignalClock, SPEED_LIMITS } from "./signal-clock.ts";
import { readSnapshot, type SimulationSnapshot } from "./simulation-snapshot.ts";
import { type PacerLookup, SourceFactory } from "./source-factory.ts";
import { WorkSlices } from "./work-slices.ts";

/** Interval at which samples are generated, ms. Half of the shortest batch window that a server requests. */
const TICK_MS = 50;

/**
 * Number of sensors that join in one batch, and the pause between batches in ms, in which the server can serve other
 * clients.
 */
const JOINS_PER_BATCH = 50;
const JOINS_PAUSE_MS = 25;

/** Lifecycle state of a {@link SimulationRun}. */
export type SimulationState = "idle" | "starting" | "running" | "stopping" | "stopped";

/** Options for a {@link SimulationRun}. */
export interface SimulationOptions {
	scenario: Scenario;
	/** URL of the server, e.g. `http://127.0.0.1:4000`. */
	url: string;
	clock?: ClientClock;
	/** Access token of the sensors; none by default. */
	token?: string;
	/** Result of an earlier run's `snapshot()`. Invalid values are ignored. */
	snapshot?: unknown;
	/** Source of uniform random numbers, used to jitter reconnects. It does not affect the signals. */
	random?: () => number;
	WebSocket?: WebSocketConstructor;
	/** Finds the pacer for people with the trait `follows_pacer`. Without it, they breathe freely. */
	pacer?: PacerLookup;
	/** Recording cache to share with other runs. */
	recordings?: RecordingStore;
	/**
	 * Receives errors that occur while running. A sampling error stops sampling, and by default is thrown from a timer.
	 */
	onError?: (error: unknown) => void;
}

/**
 * A running scenario: simulated devices that connect to a server using the device protocol.
 *
 * 1. The states are `idle → starting → running → stopping → stopped`. A run can be started only once.
 * 2. One timer samples all sensors. A sample depends only on the scenario, the wall clock and the speed changes.
 * 3. An unreachable server does not stop the run, because the connections reconnect automatically.
 * 4. Sensors are started and sampled in time slices, because the run may share its process with the server.
 * 5. Pausing the run pauses all its connectors. Each can be resumed individually.
 */
export class SimulationRun {
	readonly #options: SimulationOptions;
	readonly #clock: ClientClock;
	readonly #recordings: RecordingStore;
	readonly #snapshot: SimulationSnapshot | undefined;
	readonly #signal: SignalClock;
	readonly #slices = new WorkSlices();
	#connectors: readonly ConnectorServer[] = [];
	#state: SimulationState = "idle";
	#startedAt: number | undefined;
	#timer: unknown;

	constructor(options: SimulationOptions) {
		this.#options = options;
		this.#clock = options.clock ?? systemClock;
		this.#recordings = options.recordings ?? new RecordingStore();
		this.#snapshot = readSnapshot(options.snapshot);
		this.#signal = new SignalClock(this.#snapshot?.signal);
	}

	get state(): SimulationState {
		return this.#state;
	}

	get #isRunning(): boolean {
		return this.#state === "running";
	}

	/** Original start time of the run, preserved across restarts, ms since 1970. */
	get startedAt(): number | undefined {
		return this.#startedAt;
	}

	/** Signal speed as a multiple of wall-clock time. */
	get speed(): number {
		return this.#signal.speed;
	}

	/** Whether all connectors that were not stopped are paused. */
	get paused(): boolean {
		const controls = new Set(this.#connectors.map((connector) => connector.control));
		return controls.has("paused") && !controls.has("running");
	}

	/** Number of samples passed to the connections so far. */
	get sentSamples(): number {
		return this.#connectors.reduce((sum, connector) => sum + connector.sentSamples, 0);
	}

	/**
	 * Starts the devices. Resolves when they are running, without waiting for the server.
	 *
	 * @throws (as rejection) Error if a recording cannot be read or the run was already started; SensoctoError
	 * `invalid_url`.
	 */
	async start(): Promise<void> {
		if (this.#state !== "idle") throw new Error(`a run can be started only once; this one is ${this.#state}`);
		this.#state = "starting";
		const nowMs = this.#clock.now();
		const startedAtMs = this.#snapshot?.started_at ?? nowMs;
		this.#startedAt = startedAtMs;
		const { scenario } = this.#options;
		const sources = new SourceFactory({
			scenario,
			recordings: this.#recordings,
			signal: this.#signal,
			nowMs,
			startedAtMs,
			snapshot: this.#snapshot,
			pacer: this.#options.pacer,
		});
		const connectors: ConnectorServer[] = [];
		this.#slices.begin();
		for (const connector of scenario.connectors) {
			connectors.push(await this.#prepare(connector, sources, startedAtMs));
			await this.#slices.pause();
		}
		// The run may have been stopped while recordings were loading.
		if (this.#state !== "starting") return;
		this.#connectors = connectors;
		this.#state = "running";
		this.#timer = this.#clock.setTimeout(() => this.#tick(), TICK_MS);
		let started = 0;
		for (const connector of connectors) {
			connector.start(this.#clock.now());
			started += connector.size;
			if (started < JOINS_PER_BATCH) continue;
			started = 0;
			await new Promise((resolve) => setTimeout(resolve, JOINS_PAUSE_MS));
			if (!this.#isRunning) return;
		}
	}

	/** Sends the buffered samples, leaves all sensor channels and closes the connections. */
	async stop(): Promise<void> {
		if (this.#state === "stopped" || this.#state === "stopping") return;
		this.#state = "stopping";
		this.#clock.clearTimeout(this.#timer);
		await Promise.all(this.#connectors.map((connector) => connector.stop(this.#clock.now())));
		this.#state = "stopped";
	}

	/** Pauses all running connectors. They stay connected and their signals keep advancing. */
	pause(): void {
		this.#changeAll("running", "paused");
	}

	/** Resumes all paused connectors from the current time. */
	resume(): void {
		this.#changeAll("paused", "running");
	}

	/**
	 * Sets the signal speed relative to the wall clock, from now on. Sampling rates do not change.
	 *
	 * @throws RangeError unless the speed is between 0.25 and 16.
	 */
	setSpeed(speed: number): void {
		if (!isSpeed(speed)) {
			throw new RangeError(
				`a speed must be between ${SPEED_LIMITS.slowest} and ${SPEED_LIMITS.fastest}, got ${speed}`,
			);
		}
		const now = this.#clock.now();
		// Generate the samples that are already due at the old speed.
		for (const connector of this.#connectors) connector.tick(now);
		this.#signal.setSpeed(speed, simulationTime(now));
	}

	/**
	 * Starts, pauses or stops one connector.
	 *
	 * Resolves once the connector has been switched on or off accordingly, or with false if the ID is unknown.
	 */
	async control(connectorId: string, control: ConnectorControl): Promise<boolean> {
		const connector = this.#connectors.find(({ id }) => id === connectorId);
		await connector?.setControl(control, this.#clock.now());
		return connector !== undefined;
	}

	/** Returns the state from which a later run of the same scenario can resume. */
	snapshot(): SimulationSnapshot {
		const now = this.#clock.now();
		const running = Object.assign({}, ...this.#connectors.map((connector) => connector.states(now)));
		return {
			version: 1,
			taken_at: now,
			states: running,
			...(this.#startedAt === undefined ? {} : { started_at: this.#startedAt }),
			signal: this.#signal.anchor,
			connectors: Object.fromEntries(this.#connectors.map(({ control, id }) => [id, control])),
		};
	}

	connectors(): ConnectorReport[] {
		return this.#connectors.map((connector) => connector.report());
	}

	#changeAll(from: ConnectorControl, to: ConnectorControl): void {
		const now = this.#clock.now();
		for (const connector of this.#connectors) {
			if (connector.control === from) void connector.setControl(to, now);
		}
	}

	async #prepare(
		connector: ScenarioConnector,
		sources: SourceFactory,
		startedAtMs: number,
	): Promise<ConnectorServer> {
		const { onError, random, scenario, token = "", url, WebSocket } = this.#options;
		const socket = new SensoctoSocket(url, {
			clock: this.#clock,
			...(random ? { random } : {}),
			...(WebSocket ? { WebSocket } : {}),
			...(onError ? { onError } : {}),
		});
		const dropoutsOf = (kind: "connectorIds" | "sensorIds", id: string) =>
			disconnections(scenario.events, kind, id, startedAtMs);
		const sensors = await Promise.all(
			connector.sensors.map(async (sensor) => {
				const own = await sources.create(connector, sensor);
				const disconnections = dropoutsOf("sensorIds", sensor.id);
				return new SensorServer({ socket, connector, sensor, sources: own, disconnections, token });
			}),
		);
		return new ConnectorServer({
			connector,
			socket,
			sensors,
			disconnections: dropoutsOf("connectorIds", connector.id),
			control: this.#snapshot?.connectors?.[connector.id] ?? "running",
			token,
		});
	}

	/** Samples as many sensors as fit in one time slice, and schedules the rest to follow immediately. */
	#tick(steps = this.#ticks(this.#clock.now())): void {
		let isDone = false;
		try {
			this.#slices.begin();
			do isDone = steps.next().done === true;
			while (!isDone && !this.#slices.isOver);
		} catch (error) {
			if (!this.#options.onError) throw error;
			this.#options.onError(error);
			return;
		}
		this.#timer = isDone
			? this.#clock.setTimeout(() => this.#tick(), TICK_MS)
			: this.#clock.setTimeout(() => this.#tick(steps), 0);
	}

	*#ticks(nowMs: number): Generator<void> {
		for (const connector of this.#connectors) yield* connector.ticks(nowMs);
	}
}
