import type { z } from "zod";
import type { attributeSummarySchema, sensorSummarySchema } from "./schemas/responses/sensor-responses.ts";

/** Summary of a sensor for lists and tiles. Times are in milliseconds since 1970. */
export type SensorSummary = z.infer<typeof sensorSummarySchema>;

/** Data from a device that the server rejected. */
export type SensorRefusal = NonNullable<SensorSummary["refusal"]>;

/** A difference between the timestamps that a device sends and the times of its stored samples. */
export type TimeCorrection = NonNullable<SensorSummary["time_corrections"]>[number];

/** Summary of an attribute for lists and tiles. */
export type AttributeSummary = z.infer<typeof attributeSummarySchema>;

/** The connector ids of imported files and of uploaded practice. Viewers open such a sensor at its samples, and not at the present. */
export const RECORDING_CONNECTORS: readonly string[] = ["import", "practice"];

/** The connector names of devices that send single messages and do not name themselves. */
export const MESSAGE_CONNECTORS: readonly string[] = ["HTTP", "MQTT"];
