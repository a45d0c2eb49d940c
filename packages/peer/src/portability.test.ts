import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { decodeJson, encodeJson } from "./bytes.ts";
import * as native from "./ed25519/native.ts";
import * as portable from "./ed25519/portable.ts";

const anyText = fc.string({ unit: "binary" });

it("uses Node's APIs only in the module that browsers replace", () => {
	const files = globSync("**/*.ts", { cwd: import.meta.dirname }).filter((file) => !file.includes("test"));
	const usesNode = (file: string) =>
		/"node:|\bBuffer\b/.test(readFileSync(path.join(import.meta.dirname, file), "utf8"));
	expect(files.filter(usesNode)).toEqual([path.join("ed25519", "native.ts")]);
});

it("signs and verifies in browsers as in Node", async () => {
	const keys = fc.uint8Array({ minLength: 32, maxLength: 32 }).map((key) => Buffer.from(key).toString("hex"));
	await fc.assert(
		fc.property(keys, anyText, (secretKey, text) => {
			const id = native.nodeIdOf(secretKey);
			const signature = native.signAs({ id, secretKey }, text);
			expect(portable.nodeIdOf(secretKey)).toBe(id);
			expect(portable.signAs({ id, secretKey }, text)).toBe(signature);
			expect(portable.isSignedBy(id, text, signature)).toBe(true);
			expect(portable.isSignedBy(id, `${text}.`, signature)).toBe(false);
			expect(portable.isSignedBy(secretKey, text, signature)).toBe(false);
		}),
		{ numRuns: 10 },
	);
});

it("encodes and decodes JSON as Node's base64url does", async () => {
	await fc.assert(
		fc.property(anyText, (name) => {
			const bytes = Buffer.from(JSON.stringify({ name }));
			expect(encodeJson({ name })).toBe(bytes.toString("base64url"));
			for (const text of [bytes.toString("base64"), `"${bytes.toString("base64url")}"\n`])
				expect(decodeJson(text)).toEqual({ name });
		}),
	);
});
