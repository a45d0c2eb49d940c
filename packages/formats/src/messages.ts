// The reader of device messages. It has its own entry point, so that browsers load it only for a file that needs it.

export { addEntityLine, isEntityLine } from "./message/entity-lines.ts";
export { Flattener } from "./message/flatten.ts";
export { addFields, addPoint, MAX_LINE, type Point, parseLine } from "./message/line-protocol.ts";
export { checkLines, PAYLOAD_LIMITS, tooLarge, unreadable } from "./message/payload-limits.ts";
export { JsonReader, type Target } from "./message/read-json.ts";
export { Readings, type SkippedField } from "./message/readings.ts";
export { isId, senderKeys } from "./message/record-labels.ts";
export { findTime, findTimeAxis, readDate, timesIn } from "./message/record-time.ts";
export { layoutOf } from "./message/row-layout.ts";
export type { Misfit, SensorEvent, SensorReadings } from "./message/sensor-readings.ts";
export {
	type KnownAttribute,
	type KnownAttributes,
	NEW_SENSOR,
	type SensorSetup,
	type SetupOf,
} from "./message/sensor-setup.ts";
export { keyedSeriesOf, seriesChecksum, seriesOf } from "./message/series-names.ts";
export type { Signal } from "./message/signal.ts";
export { checksumOf } from "./message/signal-names.ts";
export { factsOf, type StoredRecipe, withoutFacts } from "./message/stored-recipe.ts";
export { readTable, type Table } from "./message/table-text.ts";
export { type LearnedOffsets, type OffsetOf, placeTimes, timeZones } from "./message/time-zones.ts";
export { type Vendor, vendorOf } from "./recipe/apply-vendor.ts";
export { HIDDEN, shownText, withoutSecrets } from "./recipe/credentials.ts";
export { DEVICE_TOPICS, FAMILIES } from "./recipe/families/all-families.ts";
export {
	type CommandField,
	type CommandMessage,
	commandFields,
	familyCommand,
	isFamilyCommandTopic,
} from "./recipe/families/command-routes.ts";
export { ENTITY_STATE, ESPHOME_STATE, ESPHOME_TOPIC } from "./recipe/families/esphome.ts";
export type { DeviceTopic } from "./recipe/families/family.ts";
export { hasField, isNumeric, numberIn } from "./recipe/field-values.ts";
export { isQuantity, unitInName } from "./recipe/name-units.ts";
export { DATE_NAMES, isSecret, LABEL_NAMES, roleOf, SIGNAL_NAMES, TIME_NAMES } from "./recipe/names.ts";
