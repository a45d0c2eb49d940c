import { ERRORS } from "@sensocto/protocol";
import { afterEach, describe, expect, it } from "vitest";
import german from "../text/german.json" with { type: "json" };
import { setTranslation, word } from "../text/word.ts";
import { ApiError } from "./api-error.ts";
import { translateError } from "./error-text.ts";

const useGerman = (): void => setTranslation((text) => (german as Record<string, string>)[text]);

afterEach(() => setTranslation(() => undefined));

describe("translateError", () => {
	it.each([
		["with details", new Proxy({}, { get: (_, name) => `(${String(name)}. $&)` })],
		["without details", {}],
	])("translates every message of the catalogue, %s", (_, details) => {
		useGerman();
		for (const { message } of Object.values(ERRORS))
			expect(translateError(message(details))).toBe(message(details, word));
	});

	it("keeps an unknown message", () => {
		useGerman();
		expect(translateError("The kettle is empty.")).toBe("The kettle is empty.");
	});
});

describe("ApiError", () => {
	it("replaces the schema's messages with a sentence for each field", () => {
		const details = [
			{ field: "for_s", message: "Too big: expected number to be <=86400", maximum: 86_400 },
			{ field: "webhook", message: "Invalid URL" },
		];
		const body = JSON.stringify({ error: "invalid_request", message: "for_s: Too big", details });
		const { fields, message } = ApiError.fromResponse(422, body);
		expect(Object.fromEntries(fields)).toEqual({
			for_s: "Enter 86,400 or less.",
			webhook: "This value is not allowed. Check it and try again.",
		});
		expect(message).toBe("Check “for s”. Enter 86,400 or less.");
	});
});
