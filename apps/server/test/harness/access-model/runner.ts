import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { Caller } from "../access-fixture.ts";
import type { Answer } from "../browser-session.ts";
import { attachPast, checkAttachedRecordings, checkTicketHolder } from "./attached-recordings.ts";
import {
	checkFullAccess,
	checkMail,
	checkMessages,
	checkPeople,
	checkPlans,
	checkPractice,
	checkReplay,
	checkRooms,
	checkSensors,
	checkSession,
	checkTickets,
} from "./expected-access.ts";
import { checkFormula } from "./formula-probes.ts";
import { sendAfterGuessLimit } from "./guess-limit.ts";
import { LinkProbe } from "./link-probes.ts";
import { Listener } from "./listener.ts";
import { LOCAL } from "./model.ts";
import { type Choice, type Operation, operations, type Plan } from "./operations.ts";
import { checkPhonePractice, checkPracticePauses, QUIET_MS } from "./phone-practice.ts";
import { probeFromNetwork, probeRoutes } from "./route-probes.ts";
import { checkPhoneStates } from "./scenes.ts";
import { checkRoomView } from "./view-probes.ts";
import { GUEST, NAMES, READERS, WITHIN, type World } from "./world.ts";

/** An event that accompanies an operation, and must not change who sees what. */
export type Fault = "outage" | "restart" | "kill" | "revocation";

/** Performs operations on the server and on the model, and compares the two. */
export class Runner {
	readonly #world: World;
	/** Subscriptions that stay open across steps. */
	readonly #listeners = new Map<string, { caller: Caller; isAdmin: boolean; listener: Listener }>();
	#link: LinkProbe | undefined;
	readonly log: string[] = [];

	constructor(world: World) {
		this.#world = world;
	}

	/**
	 * Performs an operation, feeds the sensors and checks the open subscriptions.
	 *
	 * @returns false if the operation does not apply to the current state
	 */
	async step(operation: Operation, choice: Choice, fault?: Fault): Promise<boolean> {
		const world = this.#world;
		const { model } = world;
		await world.feedStaleSignal();
		this.#allow();
		if (!(await this.#operate(operation, choice, fault))) return false;
		if (fault === "restart" || fault === "kill") {
			await this.close();
			// A kill may lose the last second of samples that were sent without a durable acknowledgement.
			await world.flush();
			await world.rig.restart(fault === "kill");
		}
		world.pickNodes();
		if (fault === "revocation") await this.#revokeToken(choice.name);
		await world.reconnectDevices();
		model.settle();
		await checkPhoneStates(world);
		await this.#reopenListeners();
		await this.#link?.follow();
		await world.feed();
		this.#allow();
		await this.#forEachListener((listener, name) => this.#receives(listener, name));
		// A rename comes last, because it could refresh a cached permission that the operation has missed.
		await world.rename();
		this.#allow();
		await this.#forEachListener(expectNoLeaks);
		this.#link?.expectNoLeaks();
		return true;
	}

	/** Like {@link step}, but checks only the practice of the person's phone, so that many more orders can be tried. */
	async briefStep(operation: Operation, choice: Choice, reader: string): Promise<boolean> {
		const world = this.#world;
		if (!(await this.#operate(operation, choice))) return false;
		world.pickNodes();
		world.model.settle();
		for (const name of ["host", reader])
			await labelled(name, () => checkPhonePractice(world, name, choice.name));
		await checkPracticePauses(world, choice.name);
		return true;
	}

	async #operate(operation: Operation, choice: Choice, fault?: Fault): Promise<boolean> {
		const { model, stepTimes } = this.#world;
		model.step++;
		stepTimes.push(Date.now());
		const plan: Plan | false | undefined = operations(this.#world, choice)[operation]();
		if (!plan) {
			model.step--;
			stepTimes.pop();
			return false;
		}
		this.log.push(`${model.step}: ${operation} ${JSON.stringify(choice)} ${fault ?? ""}`);
		await this.#perform(plan, fault === "outage" && !plan.needsResponse);
		await sleep(QUIET_MS);
		return true;
	}

	/** Tries every way of reading, as each of these people. The first one also replays a sensor. */
	async check(names: readonly string[], sensor: string): Promise<void> {
		const world = this.#world;
		const replayer = names[0]!;
		world.pickNodes();
		await world.raiseAlarms();
		await world.flush();
		// The creator's own lists would name a sensor that they have passed on.
		if (await this.#link?.remove()) this.#link = undefined;
		// These recordings stay, so that later checks show whether they end with their grants.
		await attachPast(world, sensor);
		this.#allow();
		await Promise.all([
			...names.map((name) => labelled(name, () => this.#checkPerson(name))),
			checkMail(world),
		]);
		await checkRoomView(world, names);
		if (replayer !== GUEST && world.model.isActive(replayer)) await checkReplay(world, replayer, sensor);
		if (replayer === GUEST) expect(await probeFromNetwork(world)).toEqual([]);
		await checkTickets(world);
		await this.checkTicketHolder();
		await this.#forEachListener(expectNoLeaks);
		this.#link ??= await LinkProbe.create(world);
	}

	/** Checks what the tickets for room codes reach, and returns it. */
	checkTicketHolder(): Promise<string[]> {
		return checkTicketHolder(this.#world, this.#listeners.get(LOCAL)!.listener);
	}

	async close(): Promise<void> {
		await this.#forEachListener((listener) => listener.close());
		this.#listeners.clear();
		await this.#link?.disconnect();
	}

	async #checkPerson(name: string): Promise<void> {
		const world = this.#world;
		if (!world.model.isActive(name)) return expect(await world.as(name).status("/api/sensors")).toBe(401);
		const listener = await Listener.open(world, world.as(name));
		listener.allow(name);
		await listener.subscribe();
		expect(await probeRoutes(world, name)).toEqual([]);
		if (world.model.isAdmin(name)) await checkFullAccess(world, name);
		await checkSensors(world, name);
		await checkFormula(world, name);
		await checkSession(world, name);
		await checkPractice(world, name);
		for (const person of NAMES) await checkPhonePractice(world, name, person);
		await checkPlans(world, name);
		await checkAttachedRecordings(world, name);
		await checkPeople(world, name);
		// The local user's messages are those of the server.
		if (name !== LOCAL) await checkMessages(world, name);
		await checkRooms(world, name, listener);
		await this.#receives(listener, name);
		await listener.close();
		expectNoLeaks(listener);
	}

	async #perform(
		{ allowed = true, apply, isUnlogged, prepare, request }: Plan,
		isOutage: boolean,
	): Promise<void> {
		const { operator, rig } = this.#world;
		if (request === undefined) return void (await apply(undefined));
		await prepare?.();
		const [by, method, path, payload] = request;
		const began = Date.now();
		const recover = isOutage ? await rig.killDatabase() : undefined;
		const { body, status } = await sendAfterGuessLimit(by, method, path, payload);
		if (recover !== undefined) {
			await recover();
			await expect.poll(() => operator.status("/api/admin/resources/rooms"), WITHIN).toBe(200);
		}
		if (!isOutage || status !== 503) expect(status < 300, `${status} ${JSON.stringify(body)}`).toBe(allowed);
		if (status >= 300) return;
		const isLogged = async () => {
			const { rows } = await operator.ok("GET", "/api/admin/resources/audit_log?sort=-at&limit=20");
			return rows.some(
				({ values: { action, at } }: Answer["body"]) => Date.parse(at) >= began && action !== "read history",
			);
		};
		if (!isUnlogged && !isOutage)
			await expect.poll(isLogged, { ...WITHIN, message: "entry in the audit log" }).toBe(true);
		await apply(body);
	}

	/** A revoked token must lose both REST access and its open socket. */
	async #revokeToken(name: string): Promise<void> {
		const world = this.#world;
		if (name === GUEST || !world.model.isActive(name)) return;
		const { id, token } = await world.as(name).ok("POST", "/api/me/tokens", { name: "device" });
		const device = Object.assign(new Caller(world.rig.server, token), { isRemote: true });
		const socket = await device.socket();
		await world.as(name).ok("DELETE", `/api/me/tokens/${id}`);
		expect(await device.status("/api/sensors")).toBe(401);
		await socket.closed;
	}

	/** Waits until the server closes the subscriptions of an invalid sign-in, and opens those that are missing. */
	async #reopenListeners(): Promise<void> {
		const world = this.#world;
		for (const name of READERS) {
			const [caller, open] = [world.as(name), this.#listeners.get(name)];
			const isAdmin = world.model.isAdmin(name);
			if (
				open !== undefined &&
				(!world.model.isActive(name) || open.caller !== caller || open.isAdmin !== isAdmin)
			) {
				// A promotion applies only to new connections.
				if (open.isAdmin || !isAdmin) await open.listener.ended();
				await open.listener.close();
				this.#listeners.delete(name);
			}
			if (world.model.isActive(name) && !this.#listeners.has(name))
				this.#listeners.set(name, { caller, isAdmin, listener: await Listener.open(world, caller) });
		}
		this.#allow();
		await this.#forEachListener((listener) => listener.subscribe());
	}

	#receives(listener: Listener, name: string): Promise<void> {
		return listener.receivesLatest(this.#world.fed.filter((sensor) => this.#world.model.sees(name, sensor)));
	}

	/** Call after each change of the model or the markers. */
	#allow(): void {
		for (const [name, { listener }] of this.#listeners) listener.allow(name);
	}

	async #forEachListener(action: (listener: Listener, name: string) => unknown): Promise<void> {
		await Promise.all(
			[...this.#listeners].map(([name, { listener }]) =>
				labelled(`${name}, on open subscriptions`, () => action(listener, name)),
			),
		);
	}
}

/** The message lists the leaks, because a run's summary omits the diff. */
function expectNoLeaks(listener: Listener): void {
	const leaks = listener.leaks();
	expect(leaks, leaks.join("\n")).toEqual([]);
}

async function labelled(name: string, action: () => unknown): Promise<void> {
	try {
		await action();
	} catch (error) {
		(error as Error).message = `as ${name}: ${(error as Error).message}`;
		throw error;
	}
}
