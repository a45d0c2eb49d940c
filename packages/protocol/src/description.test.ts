import { expect, it } from "vitest";
import { isDescription } from "./description.ts";

it.each([
	["friendly_name friendly_name_str state_class_str value", "value"],
	["friendly_name_str min_temp state supported_features temperature temperature_str", "state temperature"],
	["min max value", "min max value"],
	["message_str", "message_str"],
])("of %s, shows %s", (all, shown) => {
	const signals = all.split(" ").map((attribute_id) => ({ attribute_id }));
	const measured = signals.filter((each) => !isDescription(each, signals));
	expect(measured.map(({ attribute_id }) => attribute_id).join(" ")).toBe(shown);
});
