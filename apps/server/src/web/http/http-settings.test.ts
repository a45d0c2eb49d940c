import { expect, it } from "vitest";
import { httpSettings } from "./http-settings.ts";

it.each([
	"https://tiles.example/{z}/{x}/{y}.png",
	"https://tiles.example/{z}/{x}.png Maps",
	"https://{s}.tiles.example/{z}/{x}/{y}.png Maps",
	"https://tiles.example/{z}/{x}/{y}.png?key={key} Maps",
	"https://tiles;example/{z}/{x}/{y}.png Maps",
	"tiles.example/{z}/{x}/{y}.png Maps",
])("rejects MAP_TILES=%s", (value) => {
	expect(() => httpSettings.MAP_TILES.parse(value)).toThrow("then a space and the attribution");
});
