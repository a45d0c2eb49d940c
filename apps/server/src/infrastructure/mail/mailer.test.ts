import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { pino } from "pino";
import { expect, it } from "vitest";
import { PermanentFailure } from "../outbound/permanent-failure.ts";
import { Mailbox } from "./mailbox.ts";
import { Mailer } from "./mailer.ts";

it("fails a rejected message alone and retries a deferred one without delaying the others", async () => {
	const clock = new FakeClock();
	const attempts: string[] = [];
	const transport = async ({ to }: { to: string }): Promise<void> => {
		const isFirst = !attempts.includes(to);
		attempts.push(to);
		if (to === "typo") throw new PermanentFailure("550 no such user");
		if (to === "busy" && isFirst) throw new Error("451 try later");
	};
	const mailer = new Mailer({ clock, transport, log: pino({ level: "silent" }), mailbox: new Mailbox() });
	const supervisor = new Supervisor("mail", { strategy: "one_for_one", clock }, [
		{ id: "Mailer", create: () => mailer },
	]);
	await supervisor.start();
	for (const to of ["typo", "busy", "ann"]) mailer.post({ to, subject: "", text: "" });
	await clock.advance(10);
	expect(attempts).toEqual(["typo", "busy", "ann"]);
	await clock.advance(600_000);
	expect(attempts).toEqual(["typo", "busy", "ann", "busy"]);
	expect(mailer.counts).toEqual({ sent: 2, failed: 1 });
	await supervisor.stop();
});
