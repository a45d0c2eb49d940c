import { SensoctoError } from "@sensocto/protocol";

export const isTexts = (value: unknown, limit: number): value is string[] =>
	Array.isArray(value) && value.length <= limit && value.every((each) => typeof each === "string");

/** Creates the error for a missing or invalid request field. */
export const invalid = (field: string, expected = "a valid value"): SensoctoError =>
	new SensoctoError("validation_failed", { received: `${field} must be ${expected}` });

export const missing = (id: string | undefined): SensoctoError =>
	new SensoctoError("not_in_room", { id: id ?? "none" });
