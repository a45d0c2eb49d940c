/** Number of people in a room. The first of them is its host. */
export const GROUP_SIZE = 10;

/** Weeks for which a person has used the server. Each week has one group session and one practice. */
export const WEEKS = 52;

/** The groups whose members send the requests. Their data is the same on every server. */
export const GROUPS = {
	ordinary: 0,
	/** This group has met for ten times as many weeks. */
	veteran: 1,
} as const;

/** The number of the person who is an admin. */
export const ADMIN = 29;

/** The number of the only group whose room is public. */
export const PUBLIC_GROUP = 3;

export const PASSWORD = "a long password";

/** A person's access token is this text, followed by the person's number. */
export const TOKEN_START = "sns_person";

/** The first digits of the seeded UUIDs, by kind of row. */
export const KINDS = {
	user: 1,
	room: 2,
	session: 3,
	practice: 4,
	sensor: 5,
	connector: 6,
	other: 7,
} as const;

/** Returns the UUID of a seeded row, as the seed's SQL function `seeded_id` does. */
export function seededId(kind: keyof typeof KINDS, number: number): string {
	return `0000000${KINDS[kind]}-0000-7000-8000-${number.toString(16).padStart(12, "0")}`;
}

export const emailOf = (person: number): string => `person${person}@example.org`;
