import { type Phrase, phrase } from "./phrase.ts";

/** The names that a webhook's custom body can contain in double braces. */
export const WEBHOOK_PLACEHOLDERS = [
	"title",
	"message",
	"link",
	"event",
	"sensor",
	"signal",
	"value",
	"unit",
	"time",
] as const;

/** The values of the placeholders for one notification. */
export type WebhookValues = Readonly<Record<(typeof WEBHOOK_PLACEHOLDERS)[number], string | number | null>>;

const MAX = { bodyLength: 4_000, levels: 16, placeholders: 20, headers: 10, headerLength: 1_000 };
const PLACEHOLDER = /\{\{([^{}]*)\}\}/g;
/** Closing braces count only after a placeholder's name, because a string can contain nested JSON. */
const HALF_PLACEHOLDER = new RegExp(String.raw`\{\{|\b(${WEBHOOK_PLACEHOLDERS.join("|")})\s*\}\}`);
const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]{1,100}$/;
const TRANSPORT_HEADER =
	/^(host|content-.*|connection|transfer-encoding|expect|keep-alive|te|trailer|upgrade)$/i;

/** Returns the reason why a custom body is invalid, or null. */
export function webhookBodyProblem(body: string): Phrase | null {
	if (body.length > MAX.bodyLength) return phrase`The body can have at most ${MAX.bodyLength} characters.`;
	let level: unknown[];
	try {
		level = [JSON.parse(body)];
	} catch {
		// The parser's message can quote the body, which is a secret.
		return phrase`The body is not valid JSON. Placeholders must be inside quotation marks.`;
	}
	const nodes: unknown[] = [];
	for (let depth = 0; level.length > 0; depth++) {
		const containers = level.filter((node) => typeof node === "object" && node !== null);
		if (depth === MAX.levels && containers.length > 0)
			return phrase`The body can have at most ${MAX.levels} levels.`;
		if (containers.flatMap(Object.keys).some((key) => HALF_PLACEHOLDER.test(key)))
			return phrase`A key cannot contain a placeholder.`;
		nodes.push(...level);
		level = containers.flatMap(Object.values);
	}
	if (nodes.some((node) => typeof node === "number" && Math.abs(node) > Number.MAX_SAFE_INTEGER))
		return phrase`A number is too large to be sent exactly. Put it inside quotation marks.`;
	const texts = nodes.filter((node) => typeof node === "string");
	if (texts.some((text) => HALF_PLACEHOLDER.test(text.replace(PLACEHOLDER, "_"))))
		return phrase`A placeholder needs two braces on each side.`;
	const found = texts.flatMap((text) => text.match(PLACEHOLDER) ?? []);
	const unknown = found.find((placeholder) => !WEBHOOK_PLACEHOLDERS.includes(nameOf(placeholder)));
	if (unknown !== undefined) return phrase`The placeholder ${unknown.slice(0, 50)} does not exist.`;
	return found.length > MAX.placeholders
		? phrase`The body can have at most ${MAX.placeholders} placeholders.`
		: null;
}

/** Returns the document for a valid custom body. It is parsed before values are inserted, so no value can change its structure. */
export function fillWebhookBody(body: string, values: WebhookValues): unknown {
	return JSON.parse(body, (_, node: unknown) => {
		if (typeof node !== "string") return node;
		if (node.match(PLACEHOLDER)?.[0] === node) return values[nameOf(node)];
		return node.replace(PLACEHOLDER, (placeholder) => String(values[nameOf(placeholder)] ?? ""));
	});
}

/** Returns the reason why custom headers are invalid, or null. */
export function webhookHeadersProblem(
	headers: readonly (readonly [name: string, value: string])[],
): Phrase | null {
	if (headers.length > MAX.headers) return phrase`A webhook can have at most ${MAX.headers} headers.`;
	const seen = new Set<string>();
	for (const [name, value] of headers) {
		if (!HEADER_NAME.test(name)) return phrase`Each header needs a valid name, as in "X-Api-Key: secret".`;
		if (TRANSPORT_HEADER.test(name))
			return phrase`The header ${name} controls the transport and cannot be set.`;
		if (seen.has(name.toLowerCase())) return phrase`The header ${name} appears twice.`;
		if (value.length > MAX.headerLength || /[^ -~]/.test(value))
			return phrase`The header ${name} must consist of at most ${MAX.headerLength} printable ASCII characters.`;
		seen.add(name.toLowerCase());
	}
	return null;
}

function nameOf(placeholder: string): keyof WebhookValues {
	return placeholder.slice(2, -2).trim() as keyof WebhookValues;
}
