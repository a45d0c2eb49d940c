import { expect, it } from "vitest";
import { SingleFlight } from "./single-flight.ts";

it("shares a running task and its failure per key, and starts a new one afterwards", async () => {
	const downloads = new SingleFlight<string, string>();
	const first = Promise.withResolvers<string>();
	const both = [downloads.run("a", () => first.promise), downloads.run("a", async () => "unused")];
	expect(await downloads.run("b", async () => "other")).toBe("other");
	expect([downloads.running("a") === both[0], downloads.running("b")]).toEqual([true, undefined]);
	first.reject(new Error("offline"));
	for (const each of both) await expect(each).rejects.toThrow("offline");
	expect(await downloads.run("a", async () => "again")).toBe("again");
});
