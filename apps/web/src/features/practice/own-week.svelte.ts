import type { HostedPerson } from "@sensocto/protocol/schemas";
import { person } from "../../stores/account/me.svelte.ts";
import { ownCache } from "../../stores/account/own-cache.ts";
import { session } from "../../stores/session.svelte.ts";
import { staleness } from "../../stores/staleness.svelte.ts";
import { outbox } from "../outbox/outbox.svelte.ts";
import { startOf } from "../outbox/stored-practice.ts";
import { practiceApi } from "./practice-api.ts";
import { type PracticeDay, practiceDays } from "./practice-week.ts";

type RecentSessions = HostedPerson["recent_sessions"];

/** Returns the practice that has ended on this device and counts, whether or not the server has it. */
export function practiceOnDevice(): RecentSessions {
	return (outbox.all ?? [])
		.filter(({ state }) => state.kind === "waiting" || state.kind === "arrived")
		.map((practice) => ({
			id: practice.id,
			name: practice.name,
			from: new Date(startOf(practice)).toISOString(),
			is_practice: true,
		}));
}

/** The user's last 7 days, counted as on People. Create it during component initialization. */
export class OwnWeek {
	readonly #personId = $derived(person.me?.id ?? "");
	#recent = $derived(ownCache.get<RecentSessions>(this.#personId, "week"));
	#nowMs = $state(session.calendarNow());

	constructor() {
		$effect(() => {
			staleness.ticks;
			outbox.arrivals;
			const stop = new AbortController();
			// The cached days remain, and the connection banner reports the server's absence.
			this.#load(this.#personId, stop.signal).catch(() => {});
			return () => stop.abort();
		});
	}

	/** Undefined while this device knows nothing about them. */
	get days(): PracticeDay[] | undefined {
		const onDevice = practiceOnDevice();
		if (this.#recent === undefined && onDevice.length === 0) return undefined;
		return practiceDays({ recent_sessions: [...(this.#recent ?? []), ...onDevice] }, this.#nowMs);
	}

	get count(): number {
		return this.days?.filter(({ hasPractice }) => hasPractice).length ?? 0;
	}

	async #load(personId: string, signal: AbortSignal): Promise<void> {
		this.#nowMs = session.calendarNow();
		const { recent_sessions } = await practiceApi.recentSessions();
		if (signal.aborted) return;
		this.#recent = recent_sessions;
		ownCache.set(personId, "week", recent_sessions);
	}
}
