import type { WebhookFormat } from "./schemas/responses/threshold-responses.ts";

/** Returns the format of the service that a URL belongs to, or `auto` for an unknown one. */
export function detectWebhookFormat({ hostname, pathname, search }: URL): WebhookFormat {
	if (/^hooks\.slack(-gov)?\.com$/.test(hostname)) return "slack";
	// Discord has an endpoint that accepts Slack's format, and an ntfy template reads the JSON payload.
	if (/(^|\.)discord(app)?\.com$/.test(hostname)) return pathname.endsWith("/slack") ? "slack" : "discord";
	return hostname.startsWith("ntfy.") && !/[?&](template|tpl)=/.test(search) ? "ntfy" : "auto";
}

/** Whether a webhook gets a message for people, and not data for a program. A custom body must contain the message. */
export function isChatWebhook(url: string, format: WebhookFormat, body: string | null): boolean {
	if (body !== null) return /\{\{\s*message\s*\}\}/.test(body);
	if (format !== "auto") return format !== "json";
	try {
		return detectWebhookFormat(new URL(url)) !== "auto";
	} catch {
		// The user is still typing the URL.
		return false;
	}
}
