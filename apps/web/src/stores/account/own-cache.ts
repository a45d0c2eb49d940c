import { deviceStorage } from "../../api/browser-storage.ts";

const OWNER_KEY = "sensocto:own";
const NAMES = ["rooms", "week", "course"] as const;

type Name = (typeof NAMES)[number];

const keyOf = (name: Name): string => `${OWNER_KEY}:${name}`;
const isOwner = (personId: string): boolean => deviceStorage.get(OWNER_KEY) === personId;

/**
 * The server's last responses about the signed-in person, with which Home and Progress open without a connection. It holds
 * one person's data, and ignores a response that arrives after their sign-out, also in another tab.
 */
export const ownCache = {
	/** Deletes the data of anyone else. Without a person, nothing is cached. */
	setOwner(personId: string | undefined): void {
		if (deviceStorage.get(OWNER_KEY) === personId) return;
		for (const name of NAMES) deviceStorage.set(keyOf(name), undefined);
		deviceStorage.set(OWNER_KEY, personId);
	},

	set(personId: string, name: Name, value: object): void {
		if (isOwner(personId)) deviceStorage.setJson(keyOf(name), value);
	},

	get<Value extends object>(personId: string, name: Name): Value | undefined {
		return isOwner(personId) ? deviceStorage.getJson<Value>(keyOf(name)) : undefined;
	},
};
