import { BinaryCodec } from "./binary-codec.ts";
import { columnsFragment } from "./columns-fragment.ts";
import { TextBody } from "./frame-body.ts";
import { rowsFragment } from "./rows-fragment.ts";
import type { StreamCodecs } from "./stream-codec.ts";

/** Creates the codecs. `epoch` is the base of times in binary frames, in ms since 1970. */
export function createCodecs(epoch: number): StreamCodecs {
	const newBody = () => new TextBody();
	return {
		rows: {
			newBody,
			encode: (topic, attribute, from, to, late) => rowsFragment(topic.sensorId, attribute, from, to, late),
		},
		columns: {
			newBody,
			encode: (topic, attribute, from, to, late, gap = null) =>
				columnsFragment(topic, attribute, from - (late?.length ?? 0), from, to, late, gap),
		},
		binary: new BinaryCodec(epoch),
	};
}
