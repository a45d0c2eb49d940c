import { expect, it } from "vitest";
import { fileOf, readAll } from "../testing/read-all.ts";

async function column(tail: string) {
	const rows = [1, 2, 3].map((n) => `2026-03-14T0${n}:00:00Z;${n}${tail}\n`);
	return (await readAll([fileOf("a.csv", `Time;Reading\n${rows.join("")}`)])).signals[0]!;
}

it.each(["kWh", "W", "A", "L", "m³", "m3", "µg/m³", "W/m²", "L/min", "mg/dL"])(
	"reads numbers in %s",
	async (unit) => {
		expect(await column(`,25 ${unit}`)).toMatchObject({ signal: { unit }, values: [1.25, 2.25, 3.25] });
	},
);

it("does not read a label as a number", async () => {
	expect((await column("A")).values).not.toContain(1);
});
