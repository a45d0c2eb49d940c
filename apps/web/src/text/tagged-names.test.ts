import { expect, it } from "vitest";
import { splitTag, withTaggedNames } from "./tagged-names.ts";

const namesOf = (people: { id: string; name: string }[]): string[] =>
	withTaggedNames(people).map(({ name }) => name);

it("adds a number only to namesakes, whatever their order", () => {
	const people = [
		{ id: "a", name: "Anna" },
		{ id: "b", name: "Bo" },
		{ id: "c", name: "anna" },
	];
	const names = namesOf(people);
	expect(names).toEqual([expect.stringMatching(/^Anna #\d\d$/), "Bo", expect.stringMatching(/^anna #\d\d$/)]);
	expect(namesOf(people.toReversed())).toEqual(names.toReversed());
	expect(splitTag(names[0]!)).toEqual(["Anna", names[0]!.slice(4)]);
	expect(splitTag("Bo")).toEqual(["Bo", undefined]);
});

it("uses more digits if two are not enough", () => {
	const people = Array.from({ length: 150 }, (_, number) => ({ id: `guest_${number}`, name: "Anna" }));
	expect(new Set(namesOf(people)).size).toBe(150);
});

it("does not number one person who is listed twice", () => {
	const anna = { id: "a", name: "Anna" };
	expect(namesOf([anna, { ...anna }])).toEqual(["Anna", "Anna"]);
});
