import type { StreamBuffer } from "../../stores/streams/stream-buffer.ts";

/** Properties of a view that animates a stream, such as a pose. */
export interface MotionViewProps {
	buffer: StreamBuffer;
	/** Colour token of the sensor. */
	token: string;
	/** Playout delay. It covers the samples' transit time, so that the motion is smooth. */
	delayMs: number;
	/** Height in CSS pixels. */
	height: number;
	/** Sensor name, for the accessible label. */
	name: string;
}
