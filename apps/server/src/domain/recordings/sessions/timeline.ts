import type { RecordingRow } from "../tables.ts";

/** A recording that belongs to a room. */
export type SessionRow = RecordingRow & { readonly room_id: string };

export const isSession = (row: RecordingRow): row is SessionRow => row.room_id !== null;
