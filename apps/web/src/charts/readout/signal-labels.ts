import type { AttributeSummary } from "@sensocto/protocol";
import { distinctNames } from "../../stores/shown-names.ts";
import { readableName } from "../../text/readable-name.ts";
import { attributeLabel, catalogued } from "./primary-attribute.ts";

/** Returns a distinct label for each attribute ID. Signals of one type are named after their IDs. */
export function signalLabels(attributes: readonly AttributeSummary[]): Map<string, string> {
	const byLabel = Map.groupBy(attributes, attributeLabel);
	const labelOf = (attribute: AttributeSummary): string => {
		const label = attributeLabel(attribute);
		if (byLabel.get(label)?.length === 1) return label;
		if (attribute.derived_from) return `${label} ${attribute.derived_from}`;
		const words = readableName(attribute.attribute_id);
		const namesType = !attribute.display_name && words.toLowerCase().includes(catalogued(attribute).type);
		return namesType ? words : `${label} ${attribute.attribute_id}`;
	};
	return distinctNames(attributes.map((attribute) => [attribute.attribute_id, labelOf(attribute)]));
}
