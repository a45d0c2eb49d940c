import type { AttributeType, JsonValue } from "@sensocto/protocol";
import type { AttributeMeta } from "../../samples/attribute.ts";
import type { AttributeRing } from "../../samples/attribute-ring.ts";
import type { LeftOutMarks } from "../../samples/left-out-marks.ts";
import type { SampleListener } from "../../samples/sample-listener.ts";

/** The source of a topic's samples: an attribute, or a reduction of one. */
export interface StreamSource {
	/** Attribute id. */
	readonly id: string;
	readonly type: AttributeType;
	readonly meta: AttributeMeta;
	readonly ring: AttributeRing<number | JsonValue>;
	/** Marks the ring's samples that follow samples the device skipped. Null if there are none. */
	readonly leftOut: LeftOutMarks | null;
	/** Server time at which the newest sample arrived, in ms. */
	readonly arrivedAt: number;
	/** The listener that is notified of new samples. */
	topic: SampleListener | null;
}
