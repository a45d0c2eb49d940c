import type { Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { MailLanguage } from "../../infrastructure/mail/mail-language.ts";
import type { Mail } from "../../infrastructure/mail/mailbox.ts";
import { postJson } from "../../infrastructure/outbound/post-json.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { Ownership } from "../names/ownership.ts";
import { alarmMail } from "./alarm-mail.ts";
import { NoticePacer } from "./notice-pacer.ts";
import { thresholdView } from "./threshold-view.ts";
import type { Threshold, ThresholdListener, Thresholds } from "./thresholds.ts";

/** A person as notices reach them. */
export interface Notified {
	readonly email: string;
	readonly role: "user" | "admin";
	/** The person at this machine, who has no address of their own. */
	readonly is_local: boolean;
	readonly time_zone: string | null;
	readonly language: MailLanguage;
}

/** What {@link AlarmNotices} works with. */
export interface AlarmNoticesContext {
	readonly log: Logger;
	readonly thresholds: Thresholds;
	readonly ownership: Pick<Ownership, "thing">;
	readonly nameOf: (sensorId: string) => string;
	/** The unit of a threshold's signal; empty without one. */
	readonly unitOf: (threshold: Threshold) => string;
	readonly profile: (personId: string) => Promise<Notified | undefined>;
	readonly post: (mail: Mail) => void;
	/** Address that the pages have for people. */
	readonly publicUrl: () => string;
}

/**
 * Tells people of alarms where no page of theirs is open: by mail, and to a program of theirs.
 *
 * What is sent is sent once and not repeated: an alarm of an hour ago that arrives now would be taken for a new one.
 */
export class AlarmNotices implements Worker {
	readonly #context: AlarmNoticesContext;

	constructor(context: AlarmNoticesContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { log, thresholds } = this.#context;
		const pacer = new NoticePacer(scope, thresholds.all(), (threshold, is) => {
			if (!threshold.mail && threshold.webhook === null) return;
			this.#tell(threshold, is).catch((error: Error) =>
				log.warn({ threshold: threshold.id, problem: error.message }, "an alarm could not be told"),
			);
		});
		const listener: ThresholdListener = scope.bind(pacer.take);
		thresholds.listeners.add(listener);
		scope.defer(() => thresholds.listeners.delete(listener));
	}

	async #tell(threshold: Threshold, is: "raised" | "ended"): Promise<void> {
		const { nameOf, ownership, post, profile, publicUrl, unitOf } = this.#context;
		const { mail, owner, sensorId, webhook } = threshold;
		const person = await profile(owner);
		if (person === undefined) return;
		const who: Identity = { kind: "user", id: owner, name: "", role: person.role, sessionId: "" };
		if (!may(who, "see", ownership.thing(sensorId))) return;
		const name = nameOf(sensorId);
		if (mail && is === "raised" && !person.is_local)
			post({
				to: person.email,
				...alarmMail(threshold, { name, unit: unitOf(threshold), url: publicUrl() }, person),
			});
		if (webhook === null) return;
		const json = JSON.stringify({ event: is, threshold: thresholdView(threshold, name) });
		// Whoever runs the platform may address what stands beside it; others reach only what anybody can.
		await postJson(webhook, json, person.role === "admin" || person.is_local ? "anywhere" : "public");
	}
}
