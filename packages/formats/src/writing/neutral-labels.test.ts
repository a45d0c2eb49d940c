import { expect, it } from "vitest";
import { neutralPart } from "./neutral-labels.ts";

it.each([
	["EXG_Channel_3", "EXG_Channel_3"],
	["Alpha_TP9", "Alpha_TP9"],
	["Shimmer_40AC_Gyro_X_CAL", "Gyro_X"],
	["ECG_Zoe_B_42", "ECG"],
	["ecg_1971-03-04", "ecg"],
	["Zoe_S042", ""],
])("reduces the signal name %s to '%s'", (name, expected) => {
	expect(neutralPart(name)).toBe(expected);
});
