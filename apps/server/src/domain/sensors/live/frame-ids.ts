import { checksumOf } from "@sensocto/formats/messages";
import { isRecord, readAttributeName } from "@sensocto/protocol";

/**
 * Returns a function that chooses the id for a name that is no valid id. If another name in the frame has the derived id,
 * as `PM2.5` and `PM2 5` do, a checksum follows it. The name keeps that id in later frames.
 */
export function frameIds(
	values: readonly unknown[],
	exists: (id: string) => boolean,
): (name: string, derived: string) => string {
	const taken = new Set(values.map((value) => (isRecord(value) ? value.attribute_id : undefined)));
	const ids = new Map<string, string>();
	return (name, derived) => {
		let id = ids.get(name);
		if (id !== undefined) return id;
		const own = readAttributeName(`${derived}_${checksumOf(name)}`)!.id;
		id = taken.has(derived) || exists(own) ? own : derived;
		taken.add(id);
		ids.set(name, id);
		return id;
	};
}
