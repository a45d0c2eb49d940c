import { expect, it } from "vitest";
import { workbook } from "../testing/binary-files.ts";
import { fileOf, readAll } from "../testing/read-all.ts";

/** Reads a workbook with a time, a number and a formula in each row. */
function read(length: number, type: string, result: string): ReturnType<typeof readAll> {
	const numbers = Array.from({ length }, (_, at) => at + 1);
	const rows = numbers.map(
		(n) =>
			`<row r="${n}"><c r="A${n}"><v>${1.7e9 + 60 * n}</v></c><c r="B${n}"><v>20</v></c><c r="C${n}" t="${type}"><f>B${n}/10</f>${result}</c></row>`,
	);
	const chain = `<calcChain>${numbers.map((n) => `<c r="C${n}" i="1"/>`).join("")}</calcChain>`;
	return readAll([fileOf("a.xlsx", workbook({ Log: rows.join("") }, { "xl/calcChain.xml": chain }))]);
}

it("does not count the list of formulas as cells", async () => {
	const { messages, signals } = await read(3_000, "n", "<v>2</v>");
	expect(signals[1]!.values).toEqual(Array(3_000).fill(2));
	expect(messages).not.toContain("formulas");
});

it.each([
	["n", ""],
	["str", ""],
	["n", "<v/>"],
	["e", "<v>#REF!</v>"],
])("reports formulas of type %s with the result '%s'", async (type, result) => {
	expect((await read(5, type, result)).messages).toContain("formulas without a result were skipped (5)");
});

it("does not count empty last rows as cells", async () => {
	const readWith = (last: string) => {
		const rows = [1, 2, 3].map(
			(n) => `<row r="${n}"><c r="A${n}"><v>${1.7e9 + n}</v></c><c r="F${n}"><v>20</v></c></row>`,
		);
		return readAll([fileOf("a.xlsx", workbook({ Log: `${rows.join("")}<row r="1048576">${last}</row>` }))]);
	};
	for (const last of ["", '<c r="F1048576"/>'])
		expect((await readWith(last)).signals[0]!.values).toEqual([20, 20, 20]);
	await expect(readWith('<c r="F1048576"><v>1</v></c>')).rejects.toThrow("cells");
});
