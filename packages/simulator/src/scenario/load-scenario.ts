import { type Document, LineCounter, parseDocument } from "yaml";
import { checkGenerator, fromIssue, type GeneratorChoice } from "./check-generator.ts";
import { documentPosition, textPosition } from "./document-position.ts";
import { expandScenario } from "./expand-scenario.ts";
import type { Inconsistency } from "./inconsistency.ts";
import { findInvalidWhitespace } from "./invalid-whitespace.ts";
import { mergeMisspelledKeys } from "./misspelled-keys.ts";
import type { Scenario } from "./scenario.ts";
import { inconsistencies } from "./scenario-consistency.ts";
import { ScenarioError, type ScenarioProblem } from "./scenario-error.ts";
import { SCENARIO_LIMITS } from "./scenario-limits.ts";
import { scenarioSchema } from "./scenario-schema.ts";
import { syntaxErrorMessage } from "./syntax-error-message.ts";

/**
 * Parses and validates a scenario.
 *
 * @param text YAML, at most 262 144 characters.
 * @throws ScenarioError with every problem found and its position. For invalid YAML, only the first error is
 * reported.
 */
export function loadScenario(text: string): Scenario {
	if (text.length > SCENARIO_LIMITS.textLength) {
		const message = `at most ${SCENARIO_LIMITS.textLength} characters, got ${text.length}`;
		throw new ScenarioError([{ line: 1, column: 1, path: "", message }]);
	}
	if (text.trim() === "")
		throw new ScenarioError([{ line: 1, column: 1, path: "", message: "the scenario is empty" }]);
	const lines = new LineCounter();
	// The parser does not support lines that end with CR alone.
	const document = parseDocument(text.replace(/\r(?!\n)/g, "\n"), {
		lineCounter: lines,
		prettyErrors: false,
	});
	const [first] = document.errors.toSorted((a, b) => a.pos[0] - b.pos[0]);
	// Report only the first syntax error, because later ones are usually caused by it.
	if (first !== undefined) {
		const message = syntaxErrorMessage(first.code, first.message);
		throw new ScenarioError([
			findInvalidWhitespace(text) ?? { ...textPosition(lines, first.pos[0]), path: "", message },
		]);
	}
	const plain = plainValue(document);
	const parsed = scenarioSchema.safeParse(plain);
	const problems = parsed.success
		? inconsistencies(parsed.data)
		: [...parsed.error.issues.flatMap((issue) => fromIssue(issue)), ...generatorProblems(plain)];
	if (!parsed.success || problems.length > 0) {
		const oddSpace = findInvalidWhitespace(text);
		if (oddSpace !== undefined) throw new ScenarioError([oddSpace]);
		throw problemsOf(mergeMisspelledKeys(problems).map((problem) => located(document, lines, problem)));
	}
	return expandScenario(parsed.data);
}

/** Converts the document to plain values. @throws ScenarioError if it expands too many aliases. */
function plainValue(document: Document): unknown {
	try {
		return document.toJS({ maxAliasCount: 100 });
	} catch (error) {
		throw new ScenarioError([{ line: 1, column: 1, path: "", message: (error as Error).message }]);
	}
}

/**
 * Validates generators separately, because the schema does not check an attribute's generator if the attribute has
 * other problems.
 */
function generatorProblems(plain: unknown): Inconsistency[] {
	return list(plain, "connectors").flatMap(([connector, c]) =>
		list(connector, "sensors").flatMap(([sensor, s]) =>
			list(sensor, "attributes").flatMap(([attribute, a]) => {
				const { generator, params, type } = (attribute ?? {}) as GeneratorChoice;
				if (typeof type !== "string" || !["string", "undefined"].includes(typeof generator)) return [];
				const checked = checkGenerator({ type, generator, params });
				if (!("problems" in checked)) return [];
				const base = ["connectors", c, "sensors", s, "attributes", a];
				return checked.problems.map((problem) => ({ ...problem, path: [...base, ...problem.path] }));
			}),
		),
	);
}

function list(parent: unknown, key: string): [unknown, number][] {
	const items = (parent as Record<string, unknown> | null | undefined)?.[key];
	return Array.isArray(items) ? items.map((item, i) => [item, i]) : [];
}

function located(document: Document, lines: LineCounter, problem: Inconsistency): ScenarioProblem {
	const { atKey = false, message, path } = problem;
	return { ...documentPosition(document, lines, path, atKey), path: pathText(path), message };
}

/** Formats a path, e.g. `connectors[0].sensors[1].count`. */
function pathText(path: readonly PropertyKey[]): string {
	return path.reduce<string>((text, segment) => {
		if (typeof segment === "number") return `${text}[${segment}]`;
		return text === "" ? String(segment) : `${text}.${String(segment)}`;
	}, "");
}

function problemsOf(problems: ScenarioProblem[]): ScenarioError {
	const distinct = new Map(problems.map((problem) => [`${problem.path}\n${problem.message}`, problem]));
	const ordered = [...distinct.values()].sort((a, b) => a.line - b.line || a.column - b.column);
	return new ScenarioError(ordered.slice(0, SCENARIO_LIMITS.problems));
}
