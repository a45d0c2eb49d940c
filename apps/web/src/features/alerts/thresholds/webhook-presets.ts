/** A starting point for a custom webhook. The user replaces the words in capitals. */
interface WebhookPreset {
	readonly url: string;
	readonly body: object;
}

/** The body with which a webhook for any other API starts. */
export const CUSTOM_BODY = {
	event: "{{event}}",
	sensor: "{{sensor}}",
	value: "{{value}}",
	text: "{{message}}",
};

/** Matches the words of the presets that the user must replace. */
export const PRESET_BLANK = /BOT_TOKEN|CHAT_ID|APP_TOKEN|USER_KEY|GOTIFY_HOST|WORKFLOW_URL/;

/** Unlike a text block, a text run is not read as Markdown. */
const textRun = (text: string): object => ({ type: "RichTextBlock", inlines: [{ type: "TextRun", text }] });

/** The presets by the name of their service. None uses Markdown or HTML, so names stay text. */
export const WEBHOOK_PRESETS: Readonly<Record<string, WebhookPreset>> = {
	Telegram: {
		url: "https://api.telegram.org/botBOT_TOKEN/sendMessage",
		body: { chat_id: "CHAT_ID", text: "{{title}}\n{{message}}\n{{link}}" },
	},
	Pushover: {
		url: "https://api.pushover.net/1/messages.json",
		body: {
			token: "APP_TOKEN",
			user: "USER_KEY",
			title: "{{title}}",
			message: "{{message}}",
			url: "{{link}}",
		},
	},
	Gotify: {
		url: "https://GOTIFY_HOST/message?token=APP_TOKEN",
		body: { title: "{{title}}", message: "{{message}}\n{{link}}", priority: 8 },
	},
	Teams: {
		url: "https://WORKFLOW_URL",
		body: {
			type: "message",
			attachments: [
				{
					contentType: "application/vnd.microsoft.card.adaptive",
					contentUrl: null,
					content: {
						type: "AdaptiveCard",
						version: "1.2",
						body: [textRun("{{title}}"), textRun("{{message}}")],
						actions: [
							{
								type: /* @wc-ignore */ "Action.OpenUrl",
								title: /* @wc-ignore */ "Sensocto",
								url: "{{link}}",
							},
						],
					},
				},
			],
		},
	},
};
