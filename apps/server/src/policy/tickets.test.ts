import { expect, it } from "vitest";
import { CODE_TICKET_S, reachesSamples, type TicketResource } from "./tickets.ts";

const FOR_CODE: TicketResource = { hasIssuer: false, lifetimeS: CODE_TICKET_S, rights: "read" };

it("gives a ticket for a room code samples only on a server that admits guests", () => {
	expect(reachesSamples(FOR_CODE, true)).toBe(true);
	expect(reachesSamples(FOR_CODE, false)).toBe(false);
	expect(reachesSamples({ ...FOR_CODE, lifetimeS: CODE_TICKET_S - 1 }, false)).toBe(false);
});

it.each<Partial<TicketResource>>([
	{ hasIssuer: true },
	{ rights: "write" },
	{ lifetimeS: CODE_TICKET_S + 1 },
])("gives samples for a ticket that a code cannot have produced: %j", (difference) =>
	expect(reachesSamples({ ...FOR_CODE, ...difference }, false)).toBe(true),
);
