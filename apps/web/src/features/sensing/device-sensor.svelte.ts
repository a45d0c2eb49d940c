import { type RoomAudience, roomSensorId } from "@sensocto/protocol";
import type { PracticeSignal } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { createSubscriber } from "svelte/reactivity";
import { ApiError } from "../../api/api-error.ts";
import { roomApi } from "../../api/room-api.ts";
import { sensorApi } from "../../api/sensor-api.ts";
import { sessionApi } from "../../api/session-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { watchDevice } from "../../stores/device-condition.ts";
import { session } from "../../stores/session.svelte.ts";
import { type RoomShare, sharingNow } from "../../stores/sharing-now.svelte.ts";
import type { StreamBuffer } from "../../stores/streams/stream-buffer.ts";
import { awakeScreen } from "../../ui/awake-screen.ts";
import { privacy } from "../privacy/privacy.svelte.ts";
import { acceptedAudience } from "../privacy/shown-audience.ts";
import { browserSensing } from "./browser-sensing.ts";
import { deviceKind, sensorName } from "./device-name.ts";
import { ownSensorId, remember, remembered } from "./remembered.ts";
import type { Sensing, SourceId, SourceView } from "./sensing.ts";
import { sendOwnBacklogs } from "./sharing/own-backlogs.ts";
import { SensorShare } from "./sharing/sensor-share.ts";
import type { SharedAttribute } from "./sharing/shared-attributes.ts";
import { MotionAccess } from "./sources/motion-access.ts";
import type { SensingNavigator } from "./this-device.ts";

/** Interval for refreshing the statistics, in ms. */
const STATS_INTERVAL_MS = 500;

/** Sharing statistics. */
export interface ShareStats {
	readonly sentBytes: number;
	/** Samples waiting for a connection, or for the server to store them. */
	readonly pending: number;
	/** Whether some pending samples are from an outage. */
	readonly isCatchingUp: boolean;
	readonly lost: number;
	/** The viewers' attention level. */
	readonly attention: "high" | "medium" | "low" | "none";
	readonly isPaused: boolean;
}

/** Receives a sample of a body source, with its age in ms. */
type SampleListener = (
	signal: Omit<PracticeSignal, "steps_ms" | "values">,
	value: PracticeSignal["values"][number],
	ageMs: number,
) => void;

/** This device as a sensor. It keeps measuring while the user navigates to other pages. */
class DeviceSensor {
	readonly #subscribe = createSubscriber((update) => {
		this.#update = update;
	});
	#update = (): void => {};
	readonly #share: SensorShare;
	readonly #sensing: Sensing;
	#problem = $state("");
	#stats = $state.raw<ShareStats>();
	#kind = $state("");
	#isFreeToMove = $state(false);
	#chosenName = $state(remembered("name"));
	#roomId = $state<string>();
	/** Whether the user has chosen to share, and the server has not learned of it yet. */
	#isConsentPending = false;
	/** Each stream's sample count at the end of its last outage. */
	readonly #backlogEnds = new WeakMap<object, number>();
	/** The session that is running in the room, as far as this device knows. */
	#sessionId: string | undefined;
	#timer: ReturnType<typeof setInterval> | undefined;

	constructor() {
		this.#share = new SensorShare(
			session.socket,
			() => ({
				id: this.sensorId,
				name: this.name,
				roomId: this.#roomId,
				audience: this.#audience,
				owner: person.me?.id,
			}),
			(text) => {
				this.#problem = text;
				if (text === "") this.#sendConsent();
			},
		);
		const access = new MotionAccess(window, () => {
			this.#isFreeToMove = true;
		});
		this.#sensing = browserSensing(this.#share, {
			access,
			now: () => (session.hasServerTime ? session.serverNow() : undefined),
			onChange: () => this.#changed(),
		});
		watchDevice(
			navigator as unknown as SensingNavigator,
			({ batteryCharging: charging, batteryLevel: level }) => {
				if (level !== undefined && charging !== undefined) this.#share.setCharge({ level, charging });
			},
		);
		// Stop measuring on sign-out, because the sign-in page has no button to stop the camera and microphone.
		$effect.root(() => {
			$effect(() => {
				if (person.isUnknown) untrack(this.stop);
			});
			// The shell does this too, but in a room only after half a minute.
			const personId = $derived(person.me?.id);
			$effect(() => {
				if (personId !== undefined && session.state === "open") untrack(() => void sendOwnBacklogs());
			});
			$effect(() => this.#sensing.setCondition("offline", session.announced && this.isSharing));
			$effect(() => {
				const isPaused = privacy.notices.paused?.some(
					({ room_id, sensor_id }) => room_id === this.#roomId && sensor_id === this.sensorId,
				);
				this.#sensing.setCondition("paused", isPaused === true && this.isSharing);
			});
			// The notice changes with the room's session, also while the user is on another page than the room's.
			const recordings = $derived(privacy.notices.recorded.length);
			const sharesPulse = $derived(this.view("pulse").isShared);
			$effect(() => {
				const isRelevant = recordings > 0 || this.#sessionId !== undefined;
				if (isRelevant && sharesPulse && this.#roomId !== undefined) void this.#checkSession(this.#roomId);
			});
		});
		void deviceKind(navigator).then((kind) => {
			this.#kind = kind;
		});
	}

	/** Whether motion events arrive without a permission prompt, so that they can be shown immediately. */
	get isFreeToMove(): boolean {
		return this.#isFreeToMove;
	}

	/** Why the server rejects the sensor; "" if it is accepted. */
	get problem(): string {
		return this.#problem;
	}

	/** Undefined while nothing is shared. */
	get stats(): ShareStats | undefined {
		return this.#stats;
	}

	get isSharing(): boolean {
		return this.sharedSources.length > 0;
	}

	get sharedSources(): SourceId[] {
		return SOURCES.filter((id) => this.view(id).isShared);
	}

	/** The sensor name that other users see. */
	get name(): string {
		const me = person.me;
		// Use the display name only for accounts and guests. On a server without accounts, all users share one identity.
		return (
			this.#chosenName || sensorName(me?.email || me?.is_guest ? me.display_name : undefined, this.#kind)
		);
	}

	/**
	 * The sensor id. Each user of this browser has a separate one. A sensor stays in its room, so it is used only for that
	 * room, which would otherwise see everything that this device measures later.
	 */
	get sensorId(): string {
		return this.#roomId === undefined ? ownSensorId() : roomSensorId(ownSensorId(), this.#roomId);
	}

	/** The room that this device shares with. */
	get roomId(): string | undefined {
		return this.#roomId;
	}

	view(id: SourceId): SourceView {
		this.#subscribe();
		return this.#sensing.view(id);
	}

	/** Returns the samples of the first of these attributes that a source measures. */
	firstBuffer(id: SourceId, attributes: readonly string[]): StreamBuffer | undefined {
		const { buffers } = this.view(id);
		return attributes.flatMap((name) => buffers.find(({ attributeId }) => attributeId === name) ?? [])[0];
	}

	/** Returns the type, rate and unit of an attribute that a source measures. */
	describe(attributeId: string): ReturnType<SensorShare["describe"]> {
		return this.#share.describe(attributeId as SharedAttribute);
	}

	/** Passes on what the body sources measure, without sharing it. Returns a function that stops. */
	follow(listener: SampleListener): () => void {
		return this.#sensing.bodySamples.add((attribute_id, payload, ageMs) => {
			const signal = { attribute_id, ...this.#share.describe(attribute_id) };
			listener(signal, payload as Parameters<SampleListener>[1], ageMs);
		});
	}

	/** Measures sources and shares them with a room. Call it while handling a tap, which permission prompts require. */
	shareIn({ roomId, sources }: RoomShare): void {
		// The user has not agreed to share the other signals with this room.
		if (roomId !== this.#roomId) for (const id of this.sharedSources) this.unshare(id);
		this.moveTo(roomId);
		for (const id of SOURCES)
			if (sources.includes(id)) void this.#sensing.start(id).then(() => this.share(id));
	}

	start(id: SourceId): Promise<void> {
		return this.#sensing.start(id);
	}

	end(id: SourceId): void {
		this.#sensing.end(id);
	}

	share(id: SourceId): void {
		this.#isConsentPending = true;
		this.#sensing.share(id);
	}

	/** Adds the results of a feedback on a signal that this device already shares. That is no new consent, so it ends no pause. */
	async addFeedback(): Promise<void> {
		await this.#sensing.start("feedback");
		if (this.isSharing) this.#sensing.share("feedback");
	}

	unshare(id: SourceId): void {
		this.#sensing.unshare(id);
	}

	turn(id: SourceId): void {
		this.#sensing.turn(id);
	}

	/** See {@link Sensing.followSession}. Ignores rooms other than the sensor's. */
	followSession(roomId: string, runningId: string | undefined): void {
		if (roomId !== this.#roomId) return;
		this.#sessionId = runningId;
		this.#sensing.followSession(runningId !== undefined);
	}

	/** Stops measuring and sharing. */
	readonly stop = (): void => this.#sensing.stop();

	/** Stops measuring, and pauses sharing with the room, which keeps the earlier times. */
	async pause(): Promise<void> {
		const { roomId, sensorId } = this;
		this.stop();
		if (roomId !== undefined) await sensorApi.changeSharing(sensorId, roomId, { paused: true });
	}

	/** Renames the sensor. An empty name restores the default. */
	rename(name: string): void {
		if (name.trim() === this.name) return;
		this.#chosenName = name.trim();
		remember("name", this.#chosenName);
		this.#share.renew();
	}

	/** Continues as the sensor of another room, or of none. The previous room keeps what it has received, for its reports. */
	moveTo(roomId: string | undefined): void {
		if (roomId === this.#roomId) return;
		this.#roomId = roomId;
		this.#isConsentPending = true;
		this.#share.renew();
		this.#reportRoom();
	}

	get #audience(): RoomAudience | undefined {
		return this.#roomId === undefined ? undefined : acceptedAudience(this.#roomId);
	}

	/**
	 * Adds the sensor to the room or resumes its sharing, which is possible only after it has joined. A join without a tap
	 * must not undo a pause from another device.
	 */
	#sendConsent(): void {
		const { roomId, sensorId } = this;
		if (!this.#isConsentPending || !this.isSharing || roomId === undefined) return;
		this.#isConsentPending = false;
		roomApi.bring(roomId, sensorId, this.#audience).catch((error: unknown) => {
			this.#isConsentPending = true;
			this.#problem = ApiError.from(error).message;
		});
	}

	async #checkSession(roomId: string): Promise<void> {
		// Without a connection, the notice changes again after the reconnect.
		const sessions = await sessionApi.inRoom(roomId).catch(() => undefined);
		const running = sessions?.find(({ to }) => to === null);
		// A list without the known session is older than its start.
		const hasEnded = sessions?.some(({ id }) => id === this.#sessionId);
		if (running || hasEnded) this.followSession(roomId, running?.id);
	}

	#reportRoom(): void {
		const roomId = this.#roomId;
		const sources = untrack(() => this.sharedSources);
		if (sources.length > 0) sharingNow.setRoom(roomId === undefined ? undefined : { roomId, sources });
		// Keep the offer to resume while the user only previews signals.
		else if (sharingNow.roomId !== undefined) sharingNow.setRoom(undefined);
	}

	#changed(): void {
		this.#update();
		// A source that is starting counts, because the tap may have expired once the user has answered its prompt.
		const isMeasuring = SOURCES.some((id) => this.#sensing.view(id).phase !== "off");
		awakeScreen.want("sensor", isMeasuring);
		const isSharing = SOURCES.some((id) => this.#sensing.view(id).isShared);
		sharingNow.stop = isSharing ? this.stop : undefined;
		this.#reportRoom();
		if (isSharing) this.#timer ??= setInterval(() => this.#look(), STATS_INTERVAL_MS);
		else {
			clearInterval(this.#timer);
			this.#timer = undefined;
			this.#stats = undefined;
			this.#problem = "";
		}
	}

	#look(): void {
		const { stream } = this.#share;
		if (stream === undefined) return;
		const { attention_level, paused } = stream.config;
		sharingNow.pending = stream.pendingSamples;
		const settled = stream.storedSamples + stream.liveOnlySamples + stream.lostSamples;
		if (session.announced) this.#backlogEnds.set(stream, settled + stream.pendingSamples);
		this.#stats = {
			isCatchingUp: settled < (this.#backlogEnds.get(stream) ?? 0),
			sentBytes: stream.channel.sentLength,
			pending: stream.pendingSamples,
			lost: stream.lostSamples,
			attention: attention_level,
			isPaused: paused,
		};
	}
}

/** The sources that the user turns on, in display order. */
export const IDS: readonly SourceId[] = [
	...(["breath", "pulse", "belt", "motion", "attitude", "position", "loudness", "battery"] as const),
];

/** A feedback starts with its phase. */
const SOURCES: readonly SourceId[] = [...IDS, "feedback"];

export const deviceSensor = new DeviceSensor();
