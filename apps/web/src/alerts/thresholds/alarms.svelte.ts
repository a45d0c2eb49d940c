import type { Threshold } from "@sensocto/protocol/schemas";
import { directory } from "../../stores/directory.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { alarmWords } from "./alarm-words.ts";
import { showNotification } from "./show-notification.ts";
import { soundAlarm } from "./sound-alarm.ts";

/** What is or was beyond one's own thresholds, as the server tells it, until one has seen it. */
class Alarms {
	#all = $state.raw<readonly Threshold[]>([]);
	/** When the alarm began that this page announced last, by the id of its threshold. */
	readonly #told = new Map<string, string>();

	constructor() {
		// The server sends nothing where there is no alarm: those that were seen elsewhere meanwhile would stay for good.
		session.socket.onState((state) => {
			if (state === "open") this.#all = [];
		});
		session.viewer.channel.on("alarms", (payload) => {
			this.#all = (payload as { alarms: readonly Threshold[] }).alarms;
			for (const threshold of this.#all) this.#tell(threshold);
		});
	}

	/** Those nobody has looked at yet, newest first. */
	get unseen(): readonly Threshold[] {
		return this.#all
			.filter(({ alarm }) => alarm !== null && !alarm.acknowledged)
			.toSorted((a, b) => (b.alarm?.at ?? "").localeCompare(a.alarm?.at ?? ""));
	}

	#tell(threshold: Threshold): void {
		const { alarm, id, sensor_id, sound } = threshold;
		if (alarm === null || alarm.acknowledged || alarm.silent || alarm.ended_at !== null) return;
		if (this.#told.get(id) === alarm.at) return;
		this.#told.set(id, alarm.at);
		if (sound) soundAlarm();
		if (document.hidden || !document.hasFocus())
			void showNotification(alarmWords(threshold, directory.get(sensor_id)), id);
	}
}

/** The alarms of the person at this page. */
export const alarms = new Alarms();
