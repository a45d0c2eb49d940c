import { FakeClock } from "@sensocto/testkit";
import { encode } from "uqr";
import { expect, it } from "vitest";
import { invitation, showInvitation } from "./invitation.ts";

const PLACES = {
	address: "https://192.168.1.20:4443",
	names: ["https://studio.local:4443"],
	others: ["https://10.8.0.2:4443"],
};

it("shows the guest URL as text and as a dark-on-light QR code", () => {
	const text = invitation(PLACES, true);
	expect(text).toContain("open https://192.168.1.20:4443/R ");
	const rows = text
		.split("\n")
		.filter((line) => line.includes("\x1b"))
		.flatMap((line) => {
			const blocks = [...line.split("m")[1]!.replace("\x1b[0", "")];
			return [blocks.map((block) => "▀█".includes(block)), blocks.map((block) => "▄█".includes(block))];
		});
	const { data, size } = encode("HTTPS://192.168.1.20:4443/R", { border: 2, ecc: "L" });
	expect(rows.slice(0, size)).toEqual(data);
	expect(text).toContain(`\x1b[38;5;16;48;5;231m${" ".repeat(size)}\x1b[0m`);
});

it("omits the QR code from logs, and lists this machine's other addresses", () => {
	const text = invitation(PLACES, false);
	expect(text).not.toContain("\x1b");
	expect(text).toContain("https://studio.local:4443 https://10.8.0.2:4443");
});

it("explains what to do if there is no network", () => {
	expect(invitation({ address: null, names: [], others: [] }, true)).toContain("not connected to a network");
});

it("shows a new QR code when the address changes, but not after an interruption", async () => {
	const clock = new FakeClock();
	const printed: string[] = [];
	let address: string | null = PLACES.address;
	showInvitation(
		() => ({ ...PLACES, address }),
		true,
		clock,
		(text) => printed.push(text),
	);
	for (address of [null, PLACES.address, "https://192.168.7.5:4443"]) await clock.advance(10_000);
	expect(printed).toEqual([
		invitation(PLACES, true),
		expect.stringContaining(invitation({ ...PLACES, address: "https://192.168.7.5:4443" }, true)),
	]);
});
