import { expect, it } from "vitest";
import { VisibleSensors } from "../../policy/visible-sensors.ts";
import { Registry } from "./registry.ts";
import type { SensorRecord } from "./sensor-record.ts";
import { visibleRecords } from "./visible-records.ts";

function open(visibleIds: ConstructorParameters<typeof VisibleSensors>[0]) {
	const registry = new Registry<SensorRecord>();
	for (const id of "abcde") registry.register(id, (order) => ({ id, order }) as SensorRecord);
	const visible = new VisibleSensors(
		visibleIds,
		() => {},
		() => 0,
	);
	return { registry, visible, records: visibleRecords(registry, visible) };
}

const idsOf = (records: Iterable<SensorRecord>): string => Array.from(records, ({ id }) => id).join("");

it("yields a viewer's sensors in the registry's order, without a scan of the registry", () => {
	const { records, registry } = open(["d", "unregistered", "b"]);
	registry.values = () => expect.unreachable();
	expect(idsOf(records)).toBe("bd");
});

it("yields all but the hidden sensors to an admin", () => {
	expect(idsOf(open({ allExcept: ["b"] }).records)).toBe("acde");
});

it("follows the changes between two sensors", () => {
	const { records, registry, visible } = open(["b", "c", "d", "e"]);
	expect(records.next().value.id).toBe("b");
	visible.set("c", false);
	registry.unregister("d");
	visible.set("a", true);
	expect(idsOf(records)).toBe("ea");
});
