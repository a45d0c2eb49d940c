import {
	isChatWebhook,
	type Phrase,
	phraseText,
	webhookBodyProblem,
	webhookHeadersProblem,
} from "@sensocto/protocol";
import type { WebhookFormat } from "@sensocto/protocol/schemas";
import type { Threshold, ThresholdChange } from "../../../api/threshold-api.ts";
import { word } from "../../../text/word.ts";
import { CUSTOM_BODY, PRESET_BLANK, WEBHOOK_PRESETS } from "./webhook-presets.ts";

/** The webhook that the user is entering in the alarm form. */
export class WebhookDraft {
	url = $state("");
	/** Null while a built-in format applies. */
	body = $state<string | null>(null);
	/** One header per line. */
	headers = $state("");
	#format = $state<WebhookFormat>("auto");
	#choice = $state("");
	/** Undefined until the user has chosen. */
	#isGrouped = $state<boolean>();

	constructor(saved: Threshold | undefined) {
		this.url = saved?.webhook ?? "";
		this.body = saved?.webhook_body ?? null;
		this.headers = Object.entries(saved?.webhook_headers ?? {})
			.map((header) => header.join(": "))
			.join("\n");
		this.#format = saved?.webhook_format ?? "auto";
		this.#choice = this.body === null ? this.#format : "custom";
		if (saved?.webhook) this.#isGrouped = saved.webhook_grouped;
	}

	/** Whether the webhook gets a message for people, which a summary can replace. */
	get isChat(): boolean {
		return isChatWebhook(this.url, this.#format, this.body);
	}

	/** A new chat gets summaries. A custom body may be for a program. */
	get isGrouped(): boolean {
		return this.#isGrouped ?? this.#choice !== "custom";
	}

	set isGrouped(isGrouped: boolean) {
		this.#isGrouped = isGrouped;
	}

	/** The selected option: a built-in format, a preset or `custom`. */
	get choice(): string {
		return this.#choice;
	}

	set choice(choice: string) {
		const preset = WEBHOOK_PRESETS[choice];
		const isUrlEntered = this.url !== "" && this.url !== WEBHOOK_PRESETS[this.#choice]?.url;
		this.#choice = choice;
		if (choice === "custom") {
			this.body ??= JSON.stringify(CUSTOM_BODY, null, 2);
			return;
		}
		if (!isUrlEntered) this.url = preset?.url ?? "";
		this.body = preset ? JSON.stringify(preset.body, null, 2) : null;
		if (!preset) this.#format = choice as WebhookFormat;
	}

	get bodyProblem(): Phrase | null {
		return this.body === null ? null : webhookBodyProblem(this.body);
	}

	/** The reason why the webhook cannot be saved; "" if it can. */
	get problem(): string {
		const blank = this.#choice in WEBHOOK_PRESETS && PRESET_BLANK.exec(this.url + this.body)?.[0];
		if (blank) return `Replace ${blank} with your own value.`;
		const problem = this.bodyProblem ?? webhookHeadersProblem(this.#headerEntries);
		return problem === null ? "" : phraseText(problem, word);
	}

	get settings(): ThresholdChange {
		const headers = this.#headerEntries;
		return {
			webhook: this.url.trim() || null,
			webhook_format: this.#format,
			webhook_grouped: this.isChat && this.isGrouped,
			webhook_body: this.body,
			webhook_headers: headers.length > 0 ? Object.fromEntries(headers) : null,
		};
	}

	get #headerEntries(): [name: string, value: string][] {
		const lines = this.headers.split("\n").filter((line) => line.trim() !== "");
		return lines.map((line) => {
			const [, name = "", value = ""] = /^([^:]*):(.*)$/s.exec(line) ?? [];
			return [name.trim(), value.trim()];
		});
	}
}
