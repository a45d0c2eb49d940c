import type { Threshold } from "@sensocto/protocol/schemas";
import { directory } from "../../../stores/directory.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { AlarmSound } from "./alarm-sound.svelte.ts";
import { alarmText } from "./alarm-text.ts";
import { OutageNotifications } from "./outage-notifications.ts";
import { showNotification } from "./show-notification.ts";

/** The user's active and past alarms, received from the server and listed until they are acknowledged. */
class Alarms {
	readonly sound: AlarmSound = new AlarmSound(() => this.unseen.length > 0);
	#notificationProblem = $state("");
	#all = $state.raw<readonly Threshold[]>([]);
	/** Start time of the last alarm that this tab announced, by threshold id. */
	readonly #announced = new Map<string, string>();
	readonly #outages = new OutageNotifications((ids) =>
		this.#show(
			this.unseen.filter(({ alarm, id }) => ids.includes(id) && alarm?.last_alive_at && !alarm.ended_at),
		),
	);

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
		const { alarm, id, sound } = threshold;
		if (alarm === null || alarm.acknowledged || alarm.silent) return;
		// A late alarm has often ended by the time it arrives.
		if (alarm.ended_at !== null && !alarm.late) return;
		if (this.#announced.get(id) === alarm.at) return;
		this.#announced.set(id, alarm.at);
		if (sound) this.sound.play();
		if (alarm.last_alive_at === undefined) this.#show([threshold]);
		else this.#outages.add(id, { at: Date.parse(alarm.at), silentSince: Date.parse(alarm.last_alive_at) });
	}

	/** Shows one browser notification for some alarms, unless the user is viewing this tab. Returns whether it does. */
	#show([first, ...others]: readonly Threshold[]): boolean {
		if (first === undefined || (!document.hidden && document.hasFocus())) return false;
		const text = alarmText(first, directory.get(first.sensor_id));
		void showNotification(others.length > 0 ? `${text} and ${others.length} more` : text, first.id).then(
			(problem) => {
				this.#notificationProblem = problem;
			},
		);
		return true;
	}
}

/** The current user's alarms. */
export const alarms = new Alarms();
