import type { Threshold } from "@sensocto/protocol/schemas";
import { directory } from "../../../stores/directory.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { AlarmSound } from "./alarm-sound.svelte.ts";
import { alarmText } from "./alarm-text.ts";
import { showNotification } from "./show-notification.ts";

/** The user's active and past alarms, received from the server and listed until they are acknowledged. */
class Alarms {
	readonly sound: AlarmSound = new AlarmSound(() => this.unseen.length > 0);
	#notificationProblem = $state("");
	#all = $state.raw<readonly Threshold[]>([]);
	/** Start time of the last alarm that this tab announced, by threshold id. */
	readonly #announced = new Map<string, string>();

	constructor() {
		// The server sends nothing if there are no alarms, so alarms acknowledged elsewhere in the meantime would never
		// clear.
		session.socket.onState((state) => {
			if (state === "open") this.#all = [];
		});
		session.viewer.channel.on("alarms", (payload) => {
			this.#all = (payload as { alarms: readonly Threshold[] }).alarms;
			for (const threshold of this.#all) this.#notify(threshold);
			if (this.unseen.length === 0) this.#notificationProblem = "";
		});
	}

	/** Why the last alarm's browser notification failed; "" if it did not. */
	get notificationProblem(): string {
		return this.#notificationProblem;
	}

	/** Unacknowledged alarms, newest first. */
	get unseen(): readonly Threshold[] {
		return this.#all
			.filter(({ alarm }) => alarm !== null && !alarm.acknowledged)
			.toSorted((a, b) => (b.alarm?.at ?? "").localeCompare(a.alarm?.at ?? ""));
	}

	#notify(threshold: Threshold): void {
		const { alarm, id, sensor_id, sound } = threshold;
		if (alarm === null || alarm.acknowledged || alarm.silent) return;
		// A late alarm has often ended by the time it arrives.
		if (alarm.ended_at !== null && !alarm.late) return;
		if (this.#announced.get(id) === alarm.at) return;
		this.#announced.set(id, alarm.at);
		if (sound) this.sound.play();
		if (document.hidden || !document.hasFocus())
			void showNotification(alarmText(threshold, directory.get(sensor_id)), id).then((problem) => {
				this.#notificationProblem = problem;
			});
	}
}

/** The current user's alarms. */
export const alarms = new Alarms();
