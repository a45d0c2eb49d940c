import { systemClock } from "@sensocto/client";
import { untrack } from "svelte";
import { createSubscriber } from "svelte/reactivity";
import { person } from "../account/me.svelte.ts";
import { roomApi } from "../rooms/room-api.ts";
import { sharingNow } from "../shell/sharing-now.svelte.ts";
import { watchDevice } from "../stores/device-condition.ts";
import { randomId } from "../stores/random-id.ts";
import { session } from "../stores/session.svelte.ts";
import { AwakeScreen, type ScreenGround } from "./awake-screen.ts";
import { deviceKind, sensorName } from "./device-name.ts";
import { Sensing, type SourceId, type SourceView } from "./sensing.ts";
import { SensorShare } from "./sharing/sensor-share.ts";
import { MotionAccess } from "./sources/motion-access.ts";
import { SampleClock } from "./sources/sample-clock.ts";
import { type SensingNavigator, sourcesOf } from "./this-device.ts";

/** How often what is counted is looked at, in milliseconds. */
const LOOK_MS = 500;

/** What sharing costs and whom it reaches. */
export interface ShareFigures {
	readonly sentBytes: number;
	/** Samples that wait for a connection, or for the server to store them. */
	readonly pending: number;
	/** Whether some of them are from an outage. */
	readonly isCatchingUp: boolean;
	readonly lost: number;
	/** How closely somebody looks. */
	readonly attention: "high" | "medium" | "low" | "none";
	readonly isPaused: boolean;
}

/** This device as a sensor; goes on measuring while its person looks at other pages. */
class DeviceSensor {
	readonly #subscribe = createSubscriber((update) => {
		this.#update = update;
	});
	#update = (): void => {};
	readonly #screen = new AwakeScreen({ wakeLock: navigator.wakeLock, document } as ScreenGround);
	readonly #share: SensorShare;
	readonly #sensing: Sensing;
	#problem = $state("");
	#figures = $state.raw<ShareFigures>();
	#kind = $state("");
	#isFreeToMove = $state(false);
	#chosenName = $state(remembered("name"));
	#roomId = $state<string>();
	/** Of each stream, the samples it had taken by the end of its last outage. */
	readonly #backlogEnds = new WeakMap<object, number>();
	#timer: ReturnType<typeof setInterval> | undefined;

	constructor() {
		this.#share = new SensorShare(
			session.socket,
			() => ({ id: this.sensorId, name: this.name, roomId: this.#roomId }),
			(text) => {
				this.#problem = text;
			},
		);
		const time = new SampleClock(
			() => performance.now(),
			() => session.serverNow(),
		);
		const access = new MotionAccess(window, () => {
			this.#isFreeToMove = true;
		});
		const browser = { window, access, navigator: navigator as unknown as SensingNavigator };
		const sources = sourcesOf(browser, systemClock, time);
		this.#sensing = new Sensing(sources, this.#share, () => this.#changed());
		watchDevice(browser.navigator, ({ batteryCharging: charging, batteryLevel: level }) => {
			if (level !== undefined && charging !== undefined) this.#share.setCharge({ level, charging });
		});
		// The sign-in page has no button that stops camera and microphone.
		$effect.root(() => {
			$effect(() => {
				if (person.isUnknown) untrack(this.stop);
			});
		});
		void deviceKind(navigator).then((kind) => {
			this.#kind = kind;
		});
	}

	/** Whether the browser keeps the screen on meanwhile. */
	get keepsAwake(): boolean {
		return this.#screen.isPossible;
	}

	/** Whether motion comes without a question: then it can be shown at once. */
	get isFreeToMove(): boolean {
		return this.#isFreeToMove;
	}

	/** Why the server does not take the sensor; "" when it does. */
	get problem(): string {
		return this.#problem;
	}

	/** Undefined while nothing is shared. */
	get figures(): ShareFigures | undefined {
		return this.#figures;
	}

	get isSharing(): boolean {
		this.#subscribe();
		return IDS.some((id) => this.#sensing.view(id).isShared);
	}

	/** Name of the sensor for others. */
	get name(): string {
		const me = person.me;
		// On a server without accounts everybody is the same person.
		return (
			this.#chosenName || sensorName(me?.email || me?.is_guest ? me.display_name : undefined, this.#kind)
		);
	}

	/** Id of the sensor: one for each person who uses this browser. */
	get sensorId(): string {
		const key = `id:${person.me?.id ?? ""}`;
		const known = remembered(key);
		if (known !== "") return known;
		const made = `phone-${randomId()}`;
		remember(key, made);
		return made;
	}

	/** Room that the sensor is in while it is connected. */
	get roomId(): string | undefined {
		return this.#roomId;
	}

	view(id: SourceId): SourceView {
		this.#subscribe();
		return this.#sensing.view(id);
	}

	start(id: SourceId): void {
		void this.#sensing.start(id);
	}

	end(id: SourceId): void {
		this.#sensing.end(id);
	}

	share(id: SourceId): void {
		this.#sensing.share(id);
	}

	unshare(id: SourceId): void {
		this.#sensing.unshare(id);
	}

	turn(id: SourceId): void {
		this.#sensing.turn(id);
	}

	/** Stops everything. */
	readonly stop = (): void => this.#sensing.stop();

	/** Gives the sensor another name; an empty one is the usual name again. */
	rename(name: string): void {
		if (name.trim() === this.name) return;
		this.#chosenName = name.trim();
		remember("name", this.#chosenName);
		this.#share.renew();
	}

	/** Brings the sensor into a room for as long as it is connected, or into none. */
	visit(roomId: string | undefined): void {
		const left = this.#roomId;
		if (roomId === left) return;
		this.#roomId = roomId;
		this.#share.renew();
		if (left === undefined || !this.isSharing) return;
		roomApi.takeOut(left, this.sensorId).catch(() => {
			// By itself the room lets go of it half a minute later.
		});
	}

	#changed(): void {
		this.#update();
		this.#screen.want(IDS.some((id) => this.#sensing.view(id).phase === "on"));
		const isSharing = IDS.some((id) => this.#sensing.view(id).isShared);
		sharingNow.stop = isSharing ? this.stop : undefined;
		if (isSharing) this.#timer ??= setInterval(() => this.#look(), LOOK_MS);
		else {
			clearInterval(this.#timer);
			this.#timer = undefined;
			this.#figures = undefined;
			this.#problem = "";
		}
	}

	#look(): void {
		const { stream } = this.#share;
		if (stream === undefined) return;
		const { attention_level, paused } = stream.config;
		sharingNow.pending = stream.pendingSamples;
		const settled = stream.storedSamples + stream.lostSamples;
		if (session.announced) this.#backlogEnds.set(stream, settled + stream.pendingSamples);
		this.#figures = {
			isCatchingUp: settled < (this.#backlogEnds.get(stream) ?? 0),
			sentBytes: stream.channel.sentLength,
			pending: stream.pendingSamples,
			lost: stream.lostSamples,
			attention: attention_level,
			isPaused: paused,
		};
	}
}

/** Every source in the order of the page. */
export const IDS: readonly SourceId[] = [
	...(["breath", "pulse", "belt", "motion", "attitude", "position", "loudness", "battery"] as const),
];

const PREFIX = "sensocto:sense:";

function remembered(key: string): string {
	try {
		return localStorage.getItem(PREFIX + key) ?? "";
	} catch {
		// Storage can be forbidden; the sensor is then a new one each time.
		return "";
	}
}

function remember(key: string, value: string): void {
	try {
		localStorage.setItem(PREFIX + key, value);
	} catch {
		// As above.
	}
}

/** The one sensor that this device is. */
export const deviceSensor = new DeviceSensor();
