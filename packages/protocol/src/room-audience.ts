import { isRecord } from "./json.ts";

/** The settings of a room that a person was shown before sharing. Their consent covers no wider audience. */
export interface RoomAudience {
	is_public: boolean;
	live_audience: "everyone" | "hosts";
	history_audience: "everyone" | "hosts";
	guest_retention: "always" | "recordings";
}

/** Parses the `audience` of a join. A missing or invalid field gets its strictest value. */
export function readRoomAudience(input: unknown): RoomAudience | undefined {
	if (input === undefined || input === null) return undefined;
	const fields = isRecord(input) ? input : {};
	return {
		is_public: fields.is_public === true,
		live_audience: fields.live_audience === "everyone" ? "everyone" : "hosts",
		history_audience: fields.history_audience === "everyone" ? "everyone" : "hosts",
		guest_retention: fields.guest_retention === "always" ? "always" : "recordings",
	};
}
