import { seriesHash } from "@sensocto/protocol";

/** The numbers of digits to try for a tag. A hash has at most ten. */
const TAG_DIGITS = [2, 3, 4, 10];

const tagOf = (id: string, digits: number): string => String(seriesHash(id)).padStart(10, "0").slice(-digits);

/**
 * Adds a number to the names that several people have: "Anna #42". The number follows from the person's id, so it is
 * the same in every list and for every reader.
 */
export function withTaggedNames<Person extends { readonly id: string; readonly name: string }>(
	people: readonly Person[],
	idOf: (person: Person) => string = ({ id }) => id,
): Person[] {
	const digitsByPerson = new Map<Person, number>();
	for (const namesakes of Map.groupBy(people, ({ name }) => name.normalize().trim().toLowerCase()).values()) {
		const ids = [...new Set(namesakes.map(idOf))];
		if (ids.length === 1) continue;
		const isUnique = (digits: number): boolean =>
			new Set(ids.map((id) => tagOf(id, digits))).size === ids.length;
		const digits = TAG_DIGITS.find(isUnique) ?? TAG_DIGITS.at(-1)!;
		for (const person of namesakes) digitsByPerson.set(person, digits);
	}
	return people.map((person) => {
		const digits = digitsByPerson.get(person);
		return digits === undefined
			? person
			: { ...person, name: `${person.name} #${tagOf(idOf(person), digits)}` };
	});
}

/** Separates a name from the number that {@link withTaggedNames} has added. */
export function splitTag(name: string): [name: string, tag: string | undefined] {
	const tag = / #\d+$/.exec(name);
	return tag === null ? [name, undefined] : [name.slice(0, tag.index), tag[0]];
}
