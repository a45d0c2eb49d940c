import { expect, it } from "vitest";
import { followOwner } from "./device-name.ts";

it.each([
	["Maria Lang’s phone", "M.", ["Maria Lang"], "M.’s phone"],
	["Maria Lang's belt", "M.", ["Maria", "Maria Lang"], "M.’s belt"],
	["Jonas’ Pixel 8", "Jo", ["Jonas"], "Jo’s Pixel 8"],
	["Jo’s iPhone", "Jonas", ["Jo"], "Jonas’ iPhone"],
	["Handy von Maria Lang", "M.", ["Maria Lang"], "Handy von M."],
	["Handy von Maria von Trapp", "Trapp", ["Maria von Trapp"], "Handy von Trapp"],
	["Ann’s mum’s phone", "Ann", ["Ann’s mum"], "Ann’s phone"],
	["Ann’s phone", "Ann’s mum", ["Ann"], "Ann’s mum’s phone"],
	["Ann’s phone", "$& (.*)", ["Ann"], "$& (.*)’s phone"],
	["Annex’s boiler", "M.", ["Ann"], "Annex’s boiler"],
	["Max temperature", "M.", ["Max"], "Max temperature"],
])(
	"names the device %j of %j, formerly %j, %j, and then leaves it",
	(device, name, formerNames, expected) => {
		const person = { id: "a", name, formerNames };
		expect(followOwner(device, person)).toBe(expected);
		expect(followOwner(expected, person)).toBe(expected);
	},
);
