import { expect, it } from "vitest";
import { readMacAddress } from "./mac-address.ts";

it.each([
	["a4:c1:38:0b:5e:ed", "A4:C1:38:0B:5E:ED"],
	[" A4-C1-38-0B-5E-ED\n", "A4:C1:38:0B:5E:ED"],
	["A4C1380B5EED", "A4:C1:38:0B:5E:ED"],
	["00124b0001020304", "00:12:4B:00:01:02:03:04"],
	["A4:C1:38:0B:5E", undefined],
	["A4:C1:38:0B:5E:ED:01", undefined],
	["A4:C1-38:0B:5E:ED", undefined],
	["G4:C1:38:0B:5E:ED", undefined],
	[123_456_789_012, undefined],
])("reads %j as %j", (given, expected) => {
	expect(readMacAddress(given)).toBe(expected);
});
