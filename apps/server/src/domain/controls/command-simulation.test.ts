import { CONTROL_LIMITS, type CommandState, type Control, NUMERIC } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { chosenSeed, FakeClock, type SeededRng, withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { Retries } from "../../infrastructure/retries.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import { type Command, type CommandEvent, type Step, step } from "./command.ts";
import type { CommandStore } from "./command-store.ts";
import { Commands, type Outlet } from "./commands.ts";

const SEEDS = Number(process.env.COMMAND_SEEDS ?? 10);
const STEPS = 150;
const MAX_QUERY_MS = 8;
const SENSOR = "fan";
const CONTROLS: Record<string, Control> = {
	speed: { kind: "number", min: 0, max: 3 },
	bell: { kind: "button" },
};
const log = { info: () => {}, warn: () => {} };

/** One life of a server process. After a kill, nothing that it does has an effect. */
interface Node {
	readonly commands: Commands;
	readonly watchers: Map<string, readonly SensorWatcher[]>;
	readonly supervisor: Supervisor;
	isAlive: boolean;
}

/** Two nodes with the real {@link Commands}, a slow and failing database, and a device on a bad network. */
class World {
	readonly clock = new FakeClock();
	readonly rows = new Map<string, Command>();
	readonly violations: string[] = [];
	readonly #rng: SeededRng;
	readonly #nodes: Node[] = [];
	/** The final states that a reader has seen, by command id. */
	readonly #seen = new Map<string, CommandState>();
	/** The time at which each final state was stored. */
	readonly #storedAt = new Map<string, number>();
	readonly #deliveries = new Map<string, number>();
	/** The values that the device has reported, with the times at which it had them. */
	readonly #reports: { attributeId: string; value: number; at: number }[] = [];
	/** The device's connection, or undefined while it sleeps. */
	#link: (Outlet & { readonly node: Node }) | undefined;
	#speed = 0;
	#newestAt = 0;
	#serial = 0;
	#isDatabaseDown = false;

	constructor(rng: SeededRng) {
		this.#rng = rng;
	}

	async run(): Promise<void> {
		const rng = this.#rng;
		for (const index of [0, 1]) await this.#start(index);
		const actions = [
			...Array.from({ length: 4 }, () => () => this.#command()),
			...Array.from({ length: 3 }, () => () => this.#connect()),
			() => this.#read(),
			() => this.#read(),
			() => this.#report("speed", this.#speed),
			() => this.#turnKnob(),
			// A backlog has the value of a command by chance.
			() => this.#report("speed", rng.int(0, 3), rng.int(200_000, 900_000)),
			() => (this.#link = undefined),
			() => (this.#isDatabaseDown = rng.chance(0.3)),
			() => this.#start(rng.int(0, 1)),
		];
		for (let count = 0; count < STEPS; count++) {
			const action = rng.pick(actions)();
			// Only a request may fail, and only because of the database.
			if (action instanceof Promise)
				action.catch(({ message }) => message === "outage" || this.violations.push(message));
			await this.clock.advance(rng.pick([0, 1, 5, 20, 200, 3_000]));
		}
		this.#isDatabaseDown = false;
		await this.clock.advance(70_000);
		for (const { supervisor } of this.#nodes) void supervisor.stop();
		await this.clock.advance(1_000);
		this.#checkEnd();
	}

	#checkEnd(): void {
		for (const { attributeId, createdAt, id, isSpent, state, value } of this.rows.values()) {
			this.#require(state !== "waiting", `${id} has no final state`);
			this.#require((this.#seen.get(id) ?? state) === state, `the final state of ${id} has changed`);
			if (state !== "confirmed") continue;
			// A sample names no command, so the report of an earlier one can confirm it within the clocks' tolerance.
			const reports = this.#reports.filter(
				(each) => each.attributeId === attributeId && each.value === Number(value),
			);
			this.#require(
				reports.some(({ at }) => at >= createdAt - 2_000),
				`${id} is wrongly confirmed`,
			);
			this.#require(attributeId !== "bell" || isSpent, `${id} is confirmed before its delivery`);
		}
		for (const { watchers } of this.#nodes) this.#require(watchers.size === 0, "a watcher remains");
	}

	#require(isTrue: boolean, violation: string): void {
		if (!isTrue) this.violations.push(violation);
	}

	/** Starts a node, and kills the one that it replaces. */
	async #start(index: number): Promise<void> {
		const { clock } = this;
		const old = this.#nodes[index];
		if (old !== undefined) old.isAlive = false;
		const retries = new Retries(log);
		const watchers = new Map<string, readonly SensorWatcher[]>();
		let isStarting = true;
		const commands = new Commands({
			...{ clock, log, retries, watchers },
			store: this.#store(
				() => node.isAlive,
				() => isStarting,
			),
			outletsOf: () => (this.#link?.node === node && node.isAlive ? [this.#link] : []),
			isAccepted: () => true,
			newestTime: () => this.#newestAt,
			ended: () => {},
		});
		const workers = [retries, commands].map((each, id) => ({ id: String(id), create: () => each }));
		const supervisor = new Supervisor("node", { strategy: "one_for_one", clock }, workers);
		const node: Node = { commands, watchers, supervisor, isAlive: true };
		this.#nodes[index] = node;
		await supervisor.start();
		isStarting = false;
	}

	/** Each query takes effect at once, and its result arrives late or not at all. Every node reloads a change later. */
	#store(isAlive: () => boolean, isStarting: () => boolean): CommandStore {
		const { clock, rows } = this;
		const query = async <Result>(run: () => Result): Promise<Result> => {
			if (isStarting()) return run();
			if (isAlive() && this.#isDatabaseDown) throw new Error("outage");
			const result = isAlive() ? run() : undefined;
			await new Promise<void>((resolve) => clock.setTimeout(resolve, this.#rng.int(0, MAX_QUERY_MS)));
			if (!isAlive()) return new Promise(() => {});
			if (this.#isDatabaseDown) throw new Error("outage");
			return result as Result;
		};
		const put = (command: Command): void => {
			rows.set(command.id, command);
			if (command.state !== "waiting") this.#storedAt.set(command.id, clock.now());
			for (const index of [0, 1]) this.#reloadLater(index);
		};
		const apply = (id: string, event: CommandEvent): Step | undefined => {
			const result = rows.has(id) ? step(rows.get(id)!, event) : undefined;
			if (result !== undefined && result.command !== rows.get(id)) put(result.command);
			return result;
		};
		const waiting = (): Command[] => [...rows.values()].filter(({ state }) => state === "waiting");
		return {
			apply: (id, event) => query(() => apply(id, event)),
			waiting: () => query(waiting),
			add: (command) =>
				query(() => {
					for (const { attributeId, id } of waiting())
						if (attributeId === command.attributeId) apply(id, { type: "newer command", now: clock.now() });
					put(command);
				}),
		};
	}

	#reloadLater(index: number): void {
		const reload = () => this.#nodes[index]!.commands.reload(SENSOR).catch(() => this.#reloadLater(index));
		this.clock.setTimeout(reload, this.#rng.int(50, 500));
	}

	#command(): Promise<void> {
		const rng = this.#rng;
		const attributeId = rng.pick(Object.keys(CONTROLS));
		const isButton = attributeId === "bell";
		const createdAt = this.clock.now();
		return rng.pick(this.#nodes).commands.add({
			...{ id: `${attributeId} ${++this.#serial}`, sensorId: SENSOR, attributeId, createdAt },
			control: CONTROLS[attributeId]!,
			value: isButton || rng.int(0, 3),
			expiresAt: createdAt + (isButton ? CONTROL_LIMITS.buttonMs : rng.pick([5, 2_000, 60_000])),
			...{ state: "waiting", isSpent: false, endedAt: null, reason: null },
		});
	}

	async #read(): Promise<void> {
		const id = [...this.rows.keys()].at(-this.#rng.int(1, 2)) ?? "";
		const state = (await this.#rng.pick(this.#nodes).commands.read(SENSOR, id))?.state ?? "waiting";
		if (state === "waiting") return;
		this.#require((this.#seen.get(id) ?? state) === state, `${id} was read with two final states`);
		this.#seen.set(id, state);
	}

	#turnKnob(): void {
		this.#speed = this.#rng.int(0, 3);
		this.#report("speed", this.#speed);
	}

	#connect(): void {
		const node = this.#rng.pick(this.#nodes);
		this.#link = { node, reaches: () => true, send: (command) => this.#transmit(command) };
		node.commands.offer(SENSOR);
	}

	#transmit({ attributeId, expiresAt, id, value }: Command): void {
		const now = this.clock.now();
		const count = (this.#deliveries.get(id) ?? 0) + 1;
		this.#deliveries.set(id, count);
		this.#require(attributeId !== "bell" || count === 1, `${id} was sent twice`);
		this.#require(now < expiresAt, `${id} was sent after its expiry`);
		// Another node can end a command while the database's last response is on its way.
		this.#require(now <= (this.#storedAt.get(id) ?? now) + MAX_QUERY_MS, `${id} was sent after its end`);
		const link = this.#link!;
		if (this.#rng.chance(0.2)) return;
		this.clock.setTimeout(
			() => {
				if (this.#link !== link || !link.node.isAlive) return;
				if (this.#rng.chance(0.1)) return link.node.commands.refuse(SENSOR, (each) => each.id === id, "busy");
				if (attributeId === "speed") this.#speed = Number(value);
				this.#report(attributeId, Number(value));
			},
			this.#rng.int(0, 30),
		);
	}

	/** Sends a sample, which may be lost, late or repeated. */
	#report(attributeId: string, value: number, ageMs = 0): void {
		const node = this.#link?.node;
		const at = this.clock.now() - ageMs;
		this.#reports.push({ attributeId, value, at });
		const arrive = (): void => {
			if (!node?.isAlive) return;
			if (attributeId === "speed") this.#newestAt = Math.max(this.#newestAt, at);
			for (const watcher of node.watchers.get(SENSOR) ?? []) watcher.sample(attributeId, at, NUMERIC, value);
		};
		for (let copies = this.#rng.pick([0, 1, 1, 1, 2]); copies > 0; copies--)
			this.clock.setTimeout(arrive, this.#rng.pick([0, 10, 400, 5_000]));
	}
}

it("ends every command, sends none after its end, and presses no button twice", {
	timeout: 600_000,
}, async () => {
	const outcomes = new Set<string>();
	const first = chosenSeed();
	for (let seed = first; seed < first + SEEDS; seed++)
		await withSeed(async (rng) => {
			const world = new World(rng);
			await world.run();
			expect(world.violations).toEqual([]);
			for (const { state } of world.rows.values()) outcomes.add(state);
		}, seed);
	expect([...outcomes].sort()).toEqual(["confirmed", "expired", "refused", "replaced"]);
});
