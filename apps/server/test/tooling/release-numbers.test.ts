import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";

const ROOT = path.join(import.meta.dirname, "../../../..");

const SOURCES = [
	"{apps,packages}/*/src/**/*.{ts,svelte}",
	"clients/*/{src,Sources}/**/*.{py,swift}",
	"{bin,package}/*.mjs",
];

const EXEMPT = [
	"apps/server/src/infrastructure/upgrades/**",
	"apps/server/src/infrastructure/database/{migrations/**,all-migrations.ts}",
	"**/*.{test,bench}.ts",
	"**/testing/**",
];

/** Strings that look like a release's number, but mean something else. */
const FOREIGN_VERSIONS: Readonly<Record<string, string>> = {
	"apps/server/src/accounts/exposure/proxied-page.ts": '"1.0"', // HTTP
	"apps/server/src/routes/admin/health-routes.ts": '"1.8.0"', // InfluxDB
	"apps/web/src/features/alerts/thresholds/webhook-presets.ts": '"1.2"', // Adaptive Cards
	"apps/web/src/text/number-text.ts": '"1.5"', // A formatted number
	"packages/formats/src/bids/write-bids.ts": '"1.10.0"', // BIDS
};

const NUMBER = String.raw`(?:0\.1|1\.\d{1,2})(?:\.0)?(?!\.?\d)`;

/** What follows a number that is a quantity. */
const UNIT = String.raw`\s?(?:[%°×]|(?:m?s|min|h|Hz|[kMG]i?B|[ck]?m|m?V|g|times|days|seconds|bpm|per|to \d|and \d)\b)`;

const PATTERNS = [
	// A version in a sentence. That of another product has its name before it, as in "MQTT 3.1.1" and "GPX 1.1".
	String.raw`\b(?i:versions?|releases?|Sensocto|before|since|until|under|up to|than|as in|(?:node|server|peer|client|gate|rule|form|recipe|sensor)s? (?:of|from)) ${NUMBER}(?!${UNIT})`,
	String.raw`(?:\/\/|\*|#|[.,]) ${NUMBER}(?:'s| (?:ha[sd]|did|does|is|was|or (?:later|older|newer)|[a-z]+(?:s|ed))\b)(?<!times|days|seconds| ms)`,
	// A version as a value, and in a name.
	String.raw`(?<!=)(["'\x60])${NUMBER}\1`,
	String.raw`\b(?:\w+Of1\d|[A-Z_]+_1_\d)(?![\d_])`,
].map((source) => new RegExp(source, "g"));

const mentionsIn = (text: string): string[] => {
	// A sentence may continue on a comment's next line.
	const joined = text.replaceAll(/\n\s*(?:\*|\/\/|#) /g, " // ").replaceAll(/(?<=[a-z]) \/\/(?= \d)/g, "");
	return PATTERNS.flatMap((pattern) => joined.match(pattern) ?? []);
};

it.each([
	"// Version 1.4 ignores the field.",
	"/** Absent in the grants of version\n * 1.1, which name all signals. */",
	"// An account from before 1.6 may not write it.",
	"// A node of 1.7 does not send them.",
	"// 1.7 stores it twice.",
	"// Up to 1.5, a signal got this unit.",
	'if (recipe.rules >= "1.3") keep();',
	'"Check that it runs Sensocto 1.7.0 or later."',
	"const RULES_1_3 = {};",
])("finds the release in %j", (text) => {
	expect(mentionsIn(text)).not.toEqual([]);
});

it.each([
	"// MQTT 3.1.1, section 3.1, and GPX 1.1.",
	"// A delay of up to 1.5 s, or more than 1.2 times the mean.",
	'<path stroke-width="1.5" class="gap-1.5" />',
	"const limit = 1.5 * interval;",
])("finds no release in %j", (text) => {
	expect(mentionsIn(text)).toEqual([]);
});

it("only the migrations and the upgrades folder know a release's number", () => {
	const files = globSync(SOURCES, { cwd: ROOT, exclude: EXEMPT });
	expect(files.length).toBeGreaterThan(1_000);
	const mentions = files.flatMap((file) =>
		mentionsIn(readFileSync(path.join(ROOT, file), "utf8"))
			.filter((mention) => mention !== FOREIGN_VERSIONS[file])
			.map((mention) => `${file}: ${mention}`),
	);
	expect(mentions).toEqual([]);
});
