import { createSubscriber } from "svelte/reactivity";
import { isIos } from "./is-ios.ts";

interface Lock {
	release(): Promise<void>;
	onrelease?: ((event: Event) => unknown) | null;
}

/** The browser APIs needed to keep the screen on. */
interface ScreenDependencies {
	readonly navigator: Pick<Navigator, "maxTouchPoints" | "userAgent"> & {
		readonly wakeLock?: { request(type: "screen"): Promise<Lock> };
		/** Whether WebKit runs the page as an app. */
		readonly standalone?: boolean;
	};
	readonly document: EventTarget & { readonly visibilityState: string };
}

/** A feature that keeps the screen on. */
type ScreenUser = "call" | "feedback" | "sensor" | "session" | "wall";

/**
 * Holds a screen wake lock while a feature needs it. Browsers release the lock when the tab is hidden, and WebKit
 * grants the first one only within 5 s of a tap, so a missing lock is requested again on both occasions.
 */
export class AwakeScreen {
	readonly #browser: ScreenDependencies;
	readonly #users = new Set<ScreenUser>();
	readonly #subscribe = createSubscriber((update) => {
		this.#update = update;
	});
	#update = (): void => {};
	#lock: Lock | undefined;
	#isDenied = false;

	constructor(browser: ScreenDependencies) {
		this.#browser = browser;
	}

	/** Whether the browser grants locks that have no effect, as a Home Screen app does before iOS 18.4 (WebKit bug 254545). */
	get isIneffective(): boolean {
		const { navigator } = this.#browser;
		if (navigator.standalone !== true || !isIos(navigator)) return false;
		const [, major, minor] = /(?: OS |Version\/)(\d+)[._](\d+)/.exec(navigator.userAgent) ?? [];
		return Number(major) < 18 || (Number(major) === 18 && Number(minor) < 4);
	}

	/** Why the screen may lock although it should stay on; "" if there is no known reason. Reactive. */
	get problem(): string {
		this.#subscribe();
		if (this.isIneffective) return "The screen may lock. Update iOS, or set Auto-Lock to Never in Settings.";
		if (this.#browser.navigator.wakeLock === undefined)
			return "The screen may lock, because this browser cannot keep it on. Tap it occasionally.";
		return this.#isDenied ? "The screen may lock. Tap the page, or turn off power saving." : "";
	}

	/** Adds or removes a feature's request. Call it while handling the tap, before any permission prompt. */
	want(user: ScreenUser, isWanted: boolean): void {
		if (isWanted === this.#users.has(user)) return;
		if (isWanted) this.#users.add(user);
		else this.#users.delete(user);
		// On iOS, a tap on plain text causes no click.
		for (const type of ["visibilitychange", "click", "touchend", "keydown"])
			this.#browser.document.addEventListener(type, this.#request, { capture: true, passive: true });
		if (this.#users.size === 0) this.#set(undefined, false);
		else this.#request();
	}

	readonly #request = (): void => {
		const { document, navigator } = this.#browser;
		if (this.#users.size === 0 || this.#lock !== undefined || document.visibilityState !== "visible") return;
		navigator.wakeLock?.request("screen").then(
			(lock) => {
				if (this.#users.size === 0) return void lock.release();
				lock.onrelease = () =>
					lock === this.#lock && this.#set(undefined, document.visibilityState === "visible");
				this.#set(lock, false);
			},
			() => this.#users.size > 0 && this.#lock === undefined && this.#set(undefined, true),
		);
	};

	#set(lock: Lock | undefined, isDenied: boolean): void {
		const previous = this.#lock;
		this.#lock = lock;
		this.#isDenied = isDenied;
		void previous?.release();
		this.#update();
	}
}

/** The wake lock of this page. */
export const awakeScreen = new AwakeScreen(globalThis);
