import { LIMITS } from "@sensocto/protocol";
import { roleOf } from "../recipe/names.ts";
import { columnOf } from "../recording/recipe-fields.ts";
import type { Scope } from "./flatten.ts";
import type { Readings } from "./readings.ts";
import { idOf, join } from "./signal-names.ts";

/**
 * Records that a new signal continues an older one, which has the name that the field would get without its labels.
 * The older one may mix several quantities, so their histories stay separate.
 */
export function reportSuccessor(
	{ path, position, sensor, valueKey }: Scope,
	name: string,
	message: Readings,
): void {
	if (columnOf(sensor.recipe, name) !== undefined) return;
	const keys: (string | number)[] = [];
	for (let at = path; at !== undefined; at = at.parent) keys.unshift(at.key);
	if (!keys.some((key) => typeof key === "number")) return;
	if (valueKey !== undefined && keys.at(-1) === "value") keys[keys.length - 1] = valueKey;
	const named = keys.filter((key) => typeof key === "number" || !/wrapper|value/.test(roleOf(key, 0) ?? ""));
	const numbered = named.map((key) => (typeof key === "number" ? String(key + 1) : key));
	const former = [numbered, named.filter((key) => typeof key === "string")]
		.map((words) => words.reduce(join, "") || String(keys.at(-1)))
		.find((each) => position.names.isFree(each) && message.known(sensor.id, each) !== undefined);
	if (former === undefined || message.known(sensor.id, name) !== undefined) return;
	const { successors = {} } = sensor.recipe;
	if (Object.keys(successors).length < LIMITS.attributesPerSensor)
		sensor.recipe = { ...sensor.recipe, successors: { ...successors, [idOf(name)]: idOf(former) } };
}
