import type { MyPlans, PracticePlan, Resonance, Rhythm, StoredPlan } from "@sensocto/protocol/schemas";
import { ApiError } from "../../api/api-error.ts";
import { deviceStorage } from "../../api/browser-storage.ts";
import { planApi } from "../../api/plan-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { staleness } from "../../stores/staleness.svelte.ts";
import { planKey, sendPlan, type UnsentPlan } from "../outbox/unsent-plan.ts";
import { PRESETS } from "../rooms/surfaces/pacer/rhythms.ts";
import { practiceApi } from "./practice-api.ts";

const DEFAULT_PLAN: PracticePlan = { minutes: 10, rhythm: null, days_per_week: null };
const DEFAULT_RHYTHM = PRESETS["Longer exhale"];

/** Leaves out the other fields of a stored plan. */
function planOf({ days_per_week, feedback, minutes, rhythm }: PracticePlan): PracticePlan {
	return { days_per_week, minutes, rhythm, ...(feedback && { feedback }) };
}

/** One person's data in the browser's storage. */
interface Saved extends MyPlans {
	readonly resonance: Resonance;
	readonly unsent?: UnsentPlan | undefined;
}

/** A person's plan and resonance rate. The browser stores both, so starting and changing need no connection. */
export class MyPlan {
	readonly #key: string;
	#saved = $state.raw<Saved>({ plan: null, host_plans: [], resonance: { rate: null } });
	#problem = $state("");
	#isLoading = $state(true);
	/** Requests run in order, so that the last change is stored last. */
	#requests = Promise.resolve();

	constructor(personId: string) {
		this.#key = planKey(personId);
		this.#saved = { ...this.#saved, ...deviceStorage.getJson<Saved>(this.#key) };
	}

	/** The plan that applies, or else the default. */
	get plan(): PracticePlan {
		return planOf(this.#applying ?? DEFAULT_PLAN);
	}

	get goals(): MyPlans["goals"] {
		return this.#saved.goals;
	}

	/** The room whose host has set the plan that applies. */
	get roomId(): string | null {
		return this.#applying?.room_id ?? null;
	}

	/** One plan for each room that has one, newest first. */
	get hostPlans(): readonly StoredPlan[] {
		return this.#saved.host_plans;
	}

	/** The rhythm of the pacer. Until a test has found the resonance rate, it uses the default. */
	get rhythm(): Rhythm {
		const { rate, ratio } = this.#saved.resonance;
		return this.plan.rhythm ?? { rate: rate ?? DEFAULT_RHYTHM.rate, ratio: ratio ?? DEFAULT_RHYTHM.ratio };
	}

	/** Whether {@link rhythm} has a rate that a test has found. */
	get isAtResonance(): boolean {
		return this.plan.rhythm === null && this.#saved.resonance.rate !== null;
	}

	/** Why the server has not stored the last change; empty if it has. */
	get problem(): string {
		return this.#problem;
	}

	/** Whether the first request for the plan has yet to succeed or fail. */
	get isLoading(): boolean {
		return this.#isLoading;
	}

	/** Sets the person's own plan. It applies immediately. */
	change(plan: PracticePlan): void {
		this.#save({ unsent: { plan: planOf(plan), atMs: Date.now() } });
		this.#synchronise();
	}

	/** Returns to a host's plan. The newest applies by itself, and another one is copied. */
	follow(plan: StoredPlan): void {
		this.#save({ unsent: { plan: plan === this.hostPlans[0] ? null : plan, atMs: Date.now() } });
		this.#synchronise();
	}

	/** Sends an unconfirmed change, and loads the plans and the resonance rate, until the calling effect ends. */
	keepCurrent(): void {
		$effect(() => {
			staleness.ticks;
			this.#synchronise();
		});
		$effect(() => {
			staleness.returns;
			this.#loadResonance();
		});
	}

	#loadResonance(): void {
		practiceApi.resonance().then(
			(resonance) => this.#save({ resonance }),
			// The stored rate still applies.
			() => {},
		);
	}

	get #applying(): (PracticePlan & Pick<StoredPlan, "room_id">) | null {
		const { host_plans, plan, unsent } = this.#saved;
		if (unsent === undefined) return plan;
		return unsent.plan === null ? (host_plans[0] ?? null) : { ...unsent.plan, room_id: null };
	}

	#synchronise(): void {
		this.#requests = this.#requests.then(async () => {
			const { unsent } = this.#saved;
			try {
				if (person.me?.restricted_to) return await this.#loadHostPlans();
				const plans = await (unsent === undefined ? planApi.mine() : sendPlan(unsent));
				// The server dates a slow request too late, which must not make the next change look older.
				const next = this.#saved.unsent === unsent ? undefined : this.#saved.unsent;
				this.#save({ ...plans, unsent: next && { ...next, atMs: Date.now() } });
				this.#problem = "";
			} catch (error) {
				// A change is sent again with the next refresh, so a missing connection needs no message.
				const { message, status } = ApiError.from(error);
				this.#problem = unsent !== undefined && status >= 400 && status < 500 ? message : "";
			} finally {
				this.#isLoading = false;
			}
		});
	}

	/** A host's link cannot replace the person's stored plan. A change stays in this browser until a host sets a new plan. */
	async #loadHostPlans(): Promise<void> {
		const plans = await planApi.mine();
		const isNew = plans.plan?.set_at !== this.hostPlans[0]?.set_at;
		this.#save(isNew ? { ...plans, unsent: undefined } : plans);
	}

	#save(change: Partial<Saved>): void {
		// A response omits `goals` if there are none.
		const goals = "plan" in change ? change.goals : this.#saved.goals;
		this.#saved = { ...this.#saved, ...change, goals };
		deviceStorage.setJson(this.#key, this.#saved);
	}
}
