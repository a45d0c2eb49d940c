export * from "./alarm-status.ts";
export * from "./alert.ts";
export * from "./annotation.ts";
export * from "./annotation-author.ts";
export { readAttributeName } from "./attribute-name.ts";
export * from "./attribute-update.ts";
export * from "./backoff.ts";
export * from "./backpressure.ts";
export { badFeelingsOf, currentBadFeelings } from "./bad-feelings.ts";
export * from "./base64.ts";
export * from "./binary-frames.ts";
export { BoundedMap } from "./bounded-map.ts";
export * from "./call.ts";
export {
	type AlarmLevel,
	alarmLevel,
	alarmScale,
	lastLevel,
	levelValue,
	readSwitch,
	type SwitchState,
	whyUnusable,
} from "./catalogue/alarm-scale.ts";
export type { AttributeType } from "./catalogue/attribute-type.ts";
export * from "./catalogue/catalogue.ts";
export { guessSignalType, isEcgLead, isShortElectrode } from "./catalogue/channel-names.ts";
export { EVENT_INTERVAL_MS } from "./catalogue/define.ts";
export { inferAttributeType } from "./catalogue/infer.ts";
export { normalise } from "./catalogue/normalise.ts";
export { present } from "./catalogue/present.ts";
export { type Range, rangeIn } from "./catalogue/range-in.ts";
export { readNumber, readState } from "./catalogue/read-number.ts";
export * from "./changes.ts";
export { detectWebhookFormat, isChatWebhook } from "./chat-webhook.ts";
export * from "./clock-periods.ts";
export * from "./connector-join.ts";
export * from "./control.ts";
export * from "./custom-webhook.ts";
export type * from "./dashboard.ts";
export * from "./delivery.ts";
export { isDescription } from "./description.ts";
export * from "./directory.ts";
export * from "./errors.ts";
export * from "./feedback.ts";
export * from "./frames.ts";
export * from "./history-gap.ts";
export { isAttributeId, isEntityId, readText, roomSensorId, UPLOADS_SUFFIX } from "./ids.ts";
export * from "./json.ts";
export * from "./json-path.ts";
export { hashLease } from "./lease-hash.ts";
export * from "./like-sessions.ts";
export * from "./limits.ts";
export { ListenerSet } from "./listener-set.ts";
export { readMacAddress } from "./mac-address.ts";
export * from "./measurement.ts";
export * from "./measurement-columns.ts";
export * from "./outage-pacing.ts";
export * from "./pacer.ts";
export { packedLength, packSignal, unpackSignal } from "./packed-signals.ts";
export { parseJson } from "./parse-json.ts";
export { partitionPoint } from "./partition-point.ts";
export { type PayloadProblem, payloadProblem } from "./payload-size.ts";
export * from "./phrase.ts";
export * from "./read-each.ts";
export type { ReaderUnits } from "./reading/component-reader.ts";
export {
	describeExpected,
	describeReceived,
} from "./reading/describe-value.ts";
export { typeByValue, unitByValue } from "./reading/first-value.ts";
export {
	isMissing,
	isNumberText,
	isUnitAfterNumber,
	type NumberText,
	readNumberText,
} from "./reading/number-text.ts";
export { unfold } from "./reading/unfold.ts";
export { ValueReader, valueReader } from "./reading/value-reader.ts";
export * from "./room.ts";
export type { RoomAudience } from "./room-audience.ts";
export { roundSignificant, roundTo } from "./round-to.ts";
export * from "./scene.ts";
export * from "./screen-columns.ts";
export * from "./sensor-attributes.ts";
export {
	isRefusal,
	PROVENANCES,
	readSensorJoin,
	type SensorJoin,
} from "./sensor-join.ts";
export * from "./sensor-summary.ts";
export * from "./series-color.ts";
export * from "./session-feedback.ts";
export { MIN_TESTED_RATES, PRACTICE_LIMITS, SESSION_LIMITS } from "./session-limits.ts";
export { pacerDuring, planPacer } from "./session-pacer.ts";
export {
	pausedAt,
	progressOf,
	type SessionTimeline,
	type SessionTimes,
	type TimedPhase,
	timelineOf,
	timesOf,
} from "./session-timeline.ts";
export type * from "./shared-player.ts";
export * from "./shorthand.ts";
export { SPECTRUM_LIMITS } from "./spectrum-limits.ts";
export { ByteWriter } from "./stream/byte-writer.ts";
export { decodeStreamFrame } from "./stream/decode-stream-frame.ts";
export {
	encodeNumbers,
	encodeStructured,
} from "./stream/encode-block.ts";
export {
	FRAME_SEED,
	type GapReason,
	gapFlags,
	STREAM_FORMAT,
	type StreamAnnouncement,
	type StreamBlock,
	type StreamFrame,
} from "./stream/stream-frame.ts";
export * from "./synchrony.ts";
export * from "./time-units.ts";
export * from "./topics.ts";
export * from "./units/angles.ts";
export {
	applyRelation,
	convertUnit,
	isSameUnit,
	isUnit,
	relateUnits,
	type UnitRelation,
	unitSymbol,
} from "./units/convert-unit.ts";
export { decideUnit, nameWithUnit } from "./units/decide-unit.ts";
export { combineScales, invertScale, isIdentityScale, type Scale, scaled } from "./units/scale.ts";
export { uuidV7 } from "./uuid-v7.ts";
export * from "./viewer.ts";
export * from "./viewer-requests.ts";
export * from "./views/filter-settings.ts";
export * from "./views/lane.ts";
export * from "./views/lanes-query.ts";
export * from "./views/live-link.ts";
export * from "./views/point-window.ts";
export * from "./views/signal-key.ts";
export * from "./views/signal-order.ts";
export * from "./views/view.ts";
export { MAX_WORN_SENSORS } from "./worn-sensors.ts";
