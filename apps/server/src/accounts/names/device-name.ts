import { LIMITS } from "@sensocto/protocol";

/** A person who has had other names. */
export interface RenamedPerson {
	readonly id: string;
	readonly name: string;
	readonly formerNames: readonly string[];
}

/** The suffix of a person's name in an English device name, such as "Ada’s iPhone" or "Jonas’ Pixel 8". */
const POSSESSIVE = /^[’']s? /;

/** The word before the name in a German one, such as "iPhone von Ada". */
const GERMAN_OF = " von ";

/** Returns the name of a device with its owner's current name, if it is named after a former one as the web UI does it. */
export function followOwner(deviceName: string, { formerNames, name }: RenamedPerson): string {
	// One name can contain another. The longest one is the one that the device is named after.
	for (const candidate of [name, ...formerNames].sort((a, b) => b.length - a.length)) {
		const rest = deviceName.slice(candidate.length);
		const isEnglish = deviceName.startsWith(candidate) && POSSESSIVE.test(rest);
		const isGerman = deviceName.endsWith(GERMAN_OF + candidate);
		if (!isEnglish && !isGerman) continue;
		if (candidate === name) return deviceName;
		const possessive = /s$/i.test(name) ? "’ " : "’s ";
		const renamed = isEnglish
			? name + rest.replace(POSSESSIVE, possessive)
			: deviceName.slice(0, -candidate.length) + name;
		return renamed.slice(0, LIMITS.nameLength).toWellFormed();
	}
	return deviceName;
}
