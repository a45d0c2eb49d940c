import { preferences } from "../account/kept-preferences.ts";
import { session } from "./session.svelte.ts";

/** Lengths of the window a person can choose, in milliseconds. */
export const WINDOWS: readonly number[] = [5000, 10_000, 30_000, 60_000, 300_000];

/** The window of whoever has chosen none, in milliseconds. */
const USUAL_WINDOW_MS = 10_000;

/** How far back the plots' memory reaches, in milliseconds. */
export const MEMORY_MS = 300_000;

/** How far back the server's memory reaches, which live plots are filled from, in milliseconds. */
export const REACH_MS = 3_600_000;

/** Controls that use the space bar themselves. */
const OWN_SPACE = "input, textarea, select, button, summary, [contenteditable], dialog";

/** The one clock of all panels: which instant is at the right edge, and how much time a plot shows. */
class ViewClock {
	#mode = $state<"live" | "frozen">("live");
	#windowMs = $state(USUAL_WINDOW_MS);
	#usualMs = $state(USUAL_WINDOW_MS);
	/** Whether the window is one that an address asked for, which the account's does not replace. */
	#isAsked = false;
	#frozenAt = $state.raw(0);
	/** How fast the held instant moves on, and since when (server time, ms); undefined while it rests. */
	#replay = $state.raw<{ readonly speed: number; readonly since: number }>();
	readonly #keep = preferences.keep("window_ms", (ms) => {
		if (typeof ms === "number" && WINDOWS.includes(ms)) this.#setUsual(ms);
	});

	/** Whether plots follow the newest values or hold an instant. */
	get mode(): "live" | "frozen" {
		return this.#mode;
	}

	/** Time shown by every plot, milliseconds. */
	get windowMs(): number {
		return this.#windowMs;
	}

	/** Whether the window is the one that everybody sees who has chosen none. */
	get isUsual(): boolean {
		return this.#windowMs === USUAL_WINDOW_MS && this.#usualMs === USUAL_WINDOW_MS;
	}

	/** The instant at the right edge: server time, milliseconds since the epoch. Moves with time while live. */
	end(): number {
		const now = session.serverNow();
		if (this.#mode === "live") return now;
		if (this.#replay === undefined) return this.#frozenAt;
		return Math.min(now, this.#frozenAt + (now - this.#replay.since) * this.#replay.speed);
	}

	/** How many times as fast as it was the past is being played; 0 while it is not. */
	get replaySpeed(): number {
		return this.#replay?.speed ?? 0;
	}

	/** Plays on from the held instant; 0 holds where that has come to. */
	replay(speed: number): void {
		this.freeze();
		this.#frozenAt = this.end();
		this.#replay = speed === 0 ? undefined : { speed, since: session.serverNow() };
	}

	/** The held instant, server time in ms since the epoch; undefined while live. */
	get heldAt(): number | undefined {
		return this.#mode === "live" ? undefined : this.#frozenAt;
	}

	/** How far the right edge is behind now, milliseconds; 0 while live. */
	behindMs(): number {
		return this.#mode === "live" ? 0 : Math.max(0, session.serverNow() - this.end());
	}

	/** Holds every panel at this instant. */
	freeze(): void {
		if (this.#mode === "frozen") return;
		this.#frozenAt = session.serverNow();
		this.#mode = "frozen";
	}

	/** Every panel follows the newest values again. */
	goLive(): void {
		this.#mode = "live";
		this.#replay = undefined;
	}

	/** Moves the held instant by some milliseconds, freezing first; stops at now. */
	scroll(deltaMs: number): void {
		this.freeze();
		this.seek(this.end() + deltaMs);
	}

	/** Holds every panel at an instant (server time) between 1970 and now. */
	seek(instant: number): void {
		this.hold(Math.min(session.serverNow(), Math.max(1, instant)));
	}

	/** Holds every panel at the instant an address names, however long ago (server time); what is played goes on from there. */
	hold(instant: number): void {
		this.#frozenAt = instant;
		if (this.#replay !== undefined) this.#replay = { ...this.#replay, since: session.serverNow() };
		this.#mode = "frozen";
	}

	/** Sets the time shown by every plot, milliseconds. */
	setWindow(ms: number): void {
		if (Number.isFinite(ms) && ms > 0) this.#windowMs = ms;
	}

	/** Shows the window that an address asks for, until a person chooses another. */
	showWindow(ms: number): void {
		this.setWindow(ms);
		this.#isAsked = true;
	}

	/** A person chooses the window of all pages that have none of their own; it is kept with the account. */
	chooseWindow(ms: number): void {
		this.#isAsked = false;
		this.setWindow(ms);
		this.#setUsual(ms);
		this.#keep(ms);
	}

	/** The window is the usual one again, after a page that had its own. */
	resetWindow(): void {
		this.#isAsked = false;
		this.setWindow(this.#usualMs);
	}

	#setUsual(ms: number): void {
		if (!this.#isAsked && this.#windowMs === this.#usualMs) this.setWindow(ms);
		this.#usualMs = ms;
	}

	/** Key handler of the whole page: the space bar goes live, unless a control has the focus. */
	onKey = (event: KeyboardEvent): void => {
		if (event.key !== " " || this.#mode === "live" || event.defaultPrevented) return;
		const target = event.target;
		if (target instanceof Element && target.closest(OWN_SPACE)) return;
		event.preventDefault();
		this.goLive();
	};
}

/** The one clock of the app. */
export const viewClock = new ViewClock();
