import type { SignalStatistics } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import { statisticsCsv } from "./statistics-csv.ts";

it.each([
	["kWh", "kWh"],
	["l, cold", '"l, cold"'],
	["=A1", "'=A1"],
])("writes the unit %s as text", (unit, cell) => {
	const csv = statisticsCsv({ meter: null, unit, periods: [{ count: 0 }] } as SignalStatistics);
	expect(csv).toBe(`from,to,count,min,max,mean,sum,integral,coverage,unit\r\n,,0,,,,,,,${cell}\r\n`);
});
