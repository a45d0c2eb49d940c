import { withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { fillWebhookBody, type WebhookValues } from "./custom-webhook.ts";
import { thresholdChangeSchema } from "./schemas/responses/threshold-responses.ts";

const nested = (levels: number): string => "[".repeat(levels) + "]".repeat(levels);
const headers = (count: number, value = "v") =>
	Object.fromEntries(Array.from({ length: count }, (_, k) => [`X-${k}`, value]));
const problem = (change: object) => thresholdChangeSchema.safeParse(change).error?.issues[0]?.message;

it("keeps the body's structure for any name, and gives a lone placeholder its type", () =>
	withSeed(async (rng) => {
		const pieces = ['"', "\\", "\n", "\0", "\ud800", "{{value}}", "{{", "}}", "$&", '","x":"', "ü"];
		const body =
			'{"a": ["{{sensor}}", {"b": "<{{ sensor }}>{{unit}}"}], "c": "{{value}}", "d": "{{unit}}", "e": 8}';
		for (let k = 0; k < 200; k++) {
			const sensor = Array.from({ length: rng.int(0, 8) }, () => rng.pick(pieces)).join("");
			const sent = JSON.stringify(fillWebhookBody(body, { sensor, value: 0, unit: null } as WebhookValues));
			expect(JSON.parse(sent)).toEqual({ a: [sensor, { b: `<${sensor}>` }], c: 0, d: null, e: 8 });
		}
	}));

it("accepts a body and headers at their limits", () => {
	for (const webhook_body of [nested(16), `"${"x".repeat(3_998)}"`, `"${"{{time}}".repeat(20)}"`])
		expect(problem({ webhook_body, webhook_headers: headers(10, "x".repeat(1_000)) })).toBeUndefined();
});

it("accepts the braces of JSON inside a string", () => {
	const content = '{"a": {"b": {{value}}}, "c": {"d": {{value}}}}';
	expect(problem({ webhook_body: JSON.stringify({ content }) })).toBeUndefined();
});

it.each([
	["not valid JSON", '{"a": {{value}}}'],
	["not valid JSON", ""],
	["{{constructor}} does not exist", '["{{constructor}}"]'],
	["A key", '{"{{signal}}": 1}'],
	["A key", '{"{{signal}": 1}'],
	["two braces", '["{{value} {{unit}}"]'],
	["two braces", '["{{title}}: {{value"]'],
	["two braces", '["{value}}"]'],
	["too large", "[12345678901234567890]"],
	["16 levels", nested(17)],
	["4000 characters", `"${"x".repeat(3_999)}"`],
	["20 placeholders", `"${"{{time}}".repeat(21)}"`],
])("rejects a body: %s", (reason, webhook_body) => {
	expect(problem({ webhook_body })).toContain(reason);
});

it.each([
	["transport", { HOST: "a" }],
	["transport", { "Content-Length": "1" }],
	["transport", { Connection: "close" }],
	["transport", { "transfer-encoding": "chunked" }],
	["valid name", { "a b": "c" }],
	["twice", { a: "1", A: "2" }],
	["ASCII", { a: "1\r\nb: 2" }],
	["ASCII", headers(1, "x".repeat(1_001))],
	["10 headers", headers(11)],
])("rejects headers: %s", (reason, webhook_headers) => {
	expect(problem({ webhook_headers })).toContain(reason);
});
