import type { RoomAudience } from "@sensocto/protocol";
import { untrack } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import { audio } from "../../stores/audio.svelte.ts";
import { callNow, type MeetingRoom } from "../../stores/call-now.svelte.ts";
import { BODY_SOURCES } from "../../stores/source-quality.ts";
import { awakeScreen } from "../../ui/awake-screen.ts";
import type { Call } from "../calls/call.svelte.ts";
import type { LocalMedia } from "../calls/local-media.svelte.ts";
import { acceptAudience } from "../privacy/shown-audience.ts";
import type { deviceSensor } from "../sensing/device-sensor.svelte.ts";
import { remember, remembered } from "../sensing/remembered.ts";
import type { SourceId } from "../sensing/sensing.ts";

/** The keys under which `LocalMedia` remembers whether the microphone and the camera are on. */
const MEDIA_KEYS = ["call:audio", "call:video"];

/** Whether the browser has WebRTC, which Lockdown Mode and some privacy settings turn off. */
export const CAN_CALL: boolean = typeof RTCPeerConnection === "function";

/** Whether a phone that measures this signal cannot film the user's face. */
const blocksCamera = (id: SourceId): boolean => id !== "belt";

/**
 * This tab's participation in a room: the call, the shared signals, sound and the wake lock. It lasts across pages.
 *
 * 1. Browsers grant sound, sensors and the wake lock only during a tap, so {@link begin} requests them all at once.
 * 2. Nothing leaves the device before {@link enter}.
 * 3. The code for devices and calls loads on demand. A user who joins with nothing turned on sees the grid of signals
 *    until a call or a session starts.
 */
class Meeting {
	/** The room that the user has joined. */
	roomId = $state<string>();
	media = $state.raw<LocalMedia>();
	sensor = $state.raw<typeof deviceSensor>();
	call = $state.raw<Call>();
	readonly connecting = new Attempt();
	#chosen = $state.raw<readonly SourceId[]>(
		BODY_SOURCES.filter((id) => remembered("sources").split(",").includes(id)),
	);
	#useful = $state.raw<readonly SourceId[]>(BODY_SOURCES);
	readonly #sources: readonly SourceId[] = $derived(this.#chosen.filter((id) => this.#useful.includes(id)));
	#hasSelfView = $state(remembered("call:self-view") !== "off");
	/** The audience that the user saw when joining, until the room's id is known. */
	#shown: RoomAudience | undefined;
	#measuring: Promise<unknown> = Promise.resolve();
	/** Counts the ends of calls, so that a call whose code was still loading does not start afterwards. */
	#hangUps = 0;
	/** Whether {@link media} is open or loading. */
	#usesMedia = false;

	/** The signals that the user has chosen to share. This browser remembers them. */
	get sources(): readonly SourceId[] {
		return this.#sources;
	}

	set sources(sources: readonly SourceId[]) {
		this.#chosen = sources;
		this.#useful = BODY_SOURCES;
		remember("sources", sources.join());
		if (!this.isCameraBlocked) return;
		remember("call:video", "off");
		this.media?.setCamera(false);
	}

	/** Leaves out the sources that a room or a practice does not use, until it ends. The browser still remembers them. */
	limitSources(useful: readonly SourceId[]): void {
		this.#useful = useful;
	}

	/** Whether the user sees their own video. This browser remembers it. */
	get hasSelfView(): boolean {
		return this.#hasSelfView;
	}

	set hasSelfView(isOn: boolean) {
		this.#hasSelfView = isOn;
		remember("call:self-view", isOn ? "on" : "off");
	}

	get isCameraBlocked(): boolean {
		return this.#sources.some(blocksCamera);
	}

	/** Whether the user has chosen the state of the microphone or the camera before. */
	get wantsMedia(): boolean {
		return MEDIA_KEYS.some((key) => remembered(key) !== "");
	}

	/** Whether sound, the call or sharing has stopped, and needs {@link restore}. Sound is not reactive. */
	get isInterrupted(): boolean {
		const isStopped = (id: SourceId): boolean => {
			const view = this.sensor?.view(id);
			if (view?.isSuspended) return view.reason === "interrupted";
			return view?.phase === "off" && view.missing === "";
		};
		return (
			audio.isBlocked ||
			this.call?.isBlocked === true ||
			this.connecting.problem !== "" ||
			this.#sources.some(isStopped)
		);
	}

	/** Opens the microphone and the camera if the user has left them on. */
	async loadMedia(): Promise<void> {
		this.#usesMedia = true;
		const { LocalMedia } = await import("../calls/local-media.svelte.ts");
		if (!this.#usesMedia || this.media !== undefined) return;
		this.media = new LocalMedia();
		void this.media.start();
	}

	/** Turns on the microphone, and the camera unless a measurement prevents it. */
	turnOnMedia(): Promise<void> {
		remember("call:audio", "on");
		remember("call:video", this.isCameraBlocked ? "off" : "on");
		return this.loadMedia();
	}

	closeMedia(): void {
		this.#usesMedia = false;
		this.media?.close();
		this.media = undefined;
	}

	async loadSensor(): Promise<void> {
		this.sensor = (await import("../sensing/device-sensor.svelte.ts")).deviceSensor;
	}

	/**
	 * Turns on sound and starts measuring, without sharing. Call it while handling the tap.
	 *
	 * @param shown The room's settings that the user sees at the tap.
	 */
	begin(shown?: RoomAudience): void {
		this.#shown = shown ?? this.#shown;
		audio.unlock();
		const sources = this.#sources;
		if (sources.length === 0) return;
		awakeScreen.want("session", true);
		const start = () => Promise.all(sources.map((id) => this.sensor!.start(id)));
		this.#measuring = this.sensor ? start() : this.loadSensor().then(start);
	}

	/** Undoes {@link begin} and the preview, unless the user is in a meeting. */
	cancel(): void {
		this.#shown = undefined;
		if (callNow.room !== undefined) return;
		this.closeMedia();
		for (const id of this.#sources) if (!this.sensor?.view(id).isShared) this.sensor?.end(id);
		if (this.roomId === undefined) this.#useful = BODY_SOURCES;
		awakeScreen.want("session", false);
	}

	/** Joins a room of which the user is a member, and shares what {@link begin} has started. */
	enter(room: MeetingRoom): void {
		if (room.id !== this.roomId) {
			this.hangUp();
			callNow.setRoom(undefined);
		}
		this.roomId = room.id;
		if (this.#shown !== undefined) acceptAudience(room.id, this.#shown);
		this.#shown = undefined;
		const isSending = this.#usesMedia && MEDIA_KEYS.some((key) => remembered(key) === "on");
		if (isSending || this.#sources.length > 0) this.open(room);
		void this.#measuring.then(() => {
			const sources = this.#sources.filter((id) => this.sensor?.view(id).phase === "on");
			if (this.roomId === room.id && sources.length > 0) this.sensor!.shareIn({ roomId: room.id, sources });
		});
	}

	/** Shows the joined room as a stage. */
	open({ id, name }: MeetingRoom): void {
		callNow.setRoom({ id, name });
		remember(`meeting:${id}`, "on");
		awakeScreen.want("session", true);
	}

	/** Follows the room's call, which this tab joins while there is something to send or play. */
	connect(): Promise<void> {
		const hangUps = this.#hangUps;
		return this.connecting.load(async () => {
			const { Call } = await import("../calls/call.svelte.ts");
			if (hangUps !== this.#hangUps) return;
			// A call that starts later must not turn on a device that the user has not seen on the join form.
			if (!this.#usesMedia) for (const key of MEDIA_KEYS) if (remembered(key) === "on") remember(key, "off");
			await this.loadMedia();
			if (this.call !== undefined || this.roomId === undefined || this.media === undefined) return;
			const call = new Call(this.roomId, this.media);
			this.call = call;
			await call.join().catch((error: unknown) => {
				if (this.call !== call) return;
				this.hangUp();
				throw error;
			});
		});
	}

	hangUp(): void {
		this.#hangUps++;
		this.call?.leave();
		this.call = undefined;
	}

	/** Restarts whatever has stopped. Call it while handling a tap. */
	readonly restore = (): void => {
		this.call?.resume();
		if (this.connecting.problem !== "") void this.connect();
		this.begin();
		if (callNow.room !== undefined) this.enter(callNow.room);
	};

	/** Reopens the call's devices, which a phone closes while it is locked. */
	wake(): void {
		void this.media?.reopen();
	}

	/** Ends the call and sharing. */
	readonly leave = (): void =>
		untrack(() => {
			if (this.sensor?.roomId === this.roomId) this.sensor?.stop();
			this.suspend();
			callNow.setRoom(undefined);
		});

	/** Ends the call because the page is closing. After a reload, the user is offered to rejoin. */
	readonly suspend = (): void => {
		this.hangUp();
		this.closeMedia();
		this.roomId = undefined;
		this.#useful = BODY_SOURCES;
		callNow.interrupt();
		awakeScreen.want("session", false);
	};
}

/** This tab's meeting. */
export const meeting = new Meeting();
