import { createHash } from "node:crypto";
import { detectWebhookFormat, fillWebhookBody, isChatWebhook, type WebhookValues } from "@sensocto/protocol";
import type { WebhookRequest } from "../../infrastructure/outbound/post-webhook.ts";
import type { AlarmText } from "./alarm-text.ts";
import type { ThresholdSettings } from "./thresholds.ts";

/** Discord's limit for the content of a message, in characters. */
const DISCORD_LENGTH = 2_000;
/** Discord's message flag that turns link previews off. */
const SUPPRESS_EMBEDS = 4;

/** Builds the request for a threshold's webhook: the text for a chat or push service, otherwise the payload. */
export function webhookRequest(
	{ webhook, webhookFormat }: Pick<ThresholdSettings, "webhook" | "webhookFormat">,
	payload: { readonly event: string },
	text: AlarmText,
): WebhookRequest {
	const url = new URL(webhook!);
	const format = webhookFormat === "auto" ? detectWebhookFormat(url) : webhookFormat;
	if (format === "ntfy") {
		const priority = payload.event === "raised" ? "high" : "default";
		// Query parameters, unlike headers, can contain any character. Those that the user has set take precedence.
		for (const [name, value] of Object.entries({ title: text.title, click: text.link, priority }))
			if (!url.searchParams.has(name)) url.searchParams.set(name, value);
		return { url, type: "text/plain; charset=utf-8", body: text.body };
	}
	// A path that names a service may belong to a proxy, which needs the text, or to a relay, which needs the payload.
	const hints = { slack: /\bslack\b|^\/services\/T/, discord: /\bdiscord\b|^\/api\/webhooks\/\d/ };
	const auto = () => ({
		...payload,
		...(hints.slack.test(url.pathname) ? slack(text) : hints.discord.test(url.pathname) && discord(text)),
	});
	const body = { auto, discord, json: () => payload, slack }[format](text);
	return { url, type: "application/json", body: JSON.stringify(body) };
}

/** Builds the request for a webhook with a custom body. */
export function customRequest(webhook: string, body: string, values: WebhookValues): WebhookRequest {
	return {
		url: new URL(webhook),
		type: "application/json",
		body: JSON.stringify(fillWebhookBody(body, values)),
	};
}

/** Identifies the chat that a webhook's messages reach, without its secrets. Undefined if the webhook gets the payload. */
export function chatOf({
	webhook,
	webhookBody,
	webhookFormat,
	webhookHeaders,
}: ThresholdSettings): string | undefined {
	if (webhook === null || !isChatWebhook(webhook, webhookFormat, webhookBody)) return undefined;
	const request = [webhook, webhookBody, Object.entries(webhookHeaders ?? {}).sort()];
	return createHash("sha256").update(JSON.stringify(request)).digest("base64url");
}

function slack({ body, link, title }: AlarmText): object {
	const literal = `${title}\n${body}\n${link}`.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
	return { text: literal.replaceAll(">", "&gt;"), mrkdwn: false, unfurl_links: false };
}

function discord({ body, link, title }: AlarmText): object {
	const literal = (text: string): string => text.replace(/[\\*_~`|<>[\]]|^[#-]/g, "\\$&");
	const message = `**${literal(title)}**\n${literal(body)}`;
	const content = message.length + link.length + 3 > DISCORD_LENGTH ? message : `${message}\n<${link}>`;
	return { content, allowed_mentions: { parse: [] }, flags: SUPPRESS_EMBEDS };
}
