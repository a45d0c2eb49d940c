import type { PlannedPhase } from "@sensocto/protocol/schemas";
import { Attempt } from "../../api/attempt.svelte.ts";
import { callNow } from "../../stores/call-now.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { sharingNow } from "../../stores/sharing-now.svelte.ts";
import { meeting } from "../meeting/meeting.svelte.ts";
import { sourcesOfPlan } from "./plan-sources.ts";

/** A practice that is about to start. */
export interface PreparedPractice {
	readonly name: string;
	readonly plan: readonly PlannedPhase[];
	/** Whether the practice waited for a signal, which is when the user is asked how they feel. */
	readonly hasWaited: boolean;
	readonly feelingBefore?: number | undefined;
}

let started: PreparedPractice | undefined;

/** Returns the practice that the user has just started, once. Undefined after a reload. */
export function takeStartedPractice(): PreparedPractice | undefined {
	const practice = started;
	started = undefined;
	return practice;
}

/** Stops whatever this device shares, and withdraws the offers to resume after a reload, because practice is private. */
export function stopAllSharing(): void {
	if (callNow.room !== undefined) meeting.leave();
	sharingNow.stop?.();
	callNow.setRoom(undefined);
	sharingNow.setRoom(undefined);
}

/** The steps from the tap on Start to the stage. Create it during component initialization. */
export class PracticeStart {
	/** The answer to "How do you feel?", from 1 to 5. */
	feeling = $state<number>();
	readonly #loading = new Attempt();
	/** The practice whose sensors are running, and whose clock waits for their signal. */
	#waiting = $state.raw<PreparedPractice>();

	constructor() {
		// The sensors must start during the tap, so their code has to be here by then.
		$effect(() => {
			if (meeting.sources.length > 0) void this.#loading.load(() => meeting.loadSensor());
		});
		// A teardown function still sees the state from before the start.
		$effect(() => () => queueMicrotask(() => this.#waiting && this.cancel()));
	}

	/** Whether {@link prepare} cannot be called yet. */
	get isBusy(): boolean {
		return meeting.sources.length > 0 && meeting.sensor === undefined && this.#loading.problem === "";
	}

	get isWaitingForSignal(): boolean {
		return this.#waiting !== undefined;
	}

	get problem(): string {
		return this.#loading.problem;
	}

	/** Starts the chosen sources, and then the practice. Call it while handling the tap. */
	prepare(name: string, plan: PreparedPractice["plan"]): void {
		stopAllSharing();
		meeting.limitSources(sourcesOfPlan(plan));
		meeting.begin();
		const hasWaited = meeting.sources.some((id) => meeting.sensor?.view(id).missing === "");
		this.feeling = undefined;
		this.#waiting = { name, plan: $state.snapshot(plan), hasWaited };
		if (!hasWaited) this.start();
	}

	readonly cancel = (): void => {
		this.#waiting = undefined;
		meeting.cancel();
	};

	/** Starts the prepared practice, with or without a signal. */
	readonly start = (): void => {
		if (this.#waiting === undefined) return;
		started = { ...this.#waiting, feelingBefore: this.feeling };
		this.#waiting = undefined;
		router.navigate("/practice");
	};
}
