import { type Annotation, authorLabel } from "@sensocto/protocol";
import { expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

it("marks a guest and a non-member who have the host's name, in lists and exports", async () => {
	const server = await TestServer.launch(AUTH_REQUIRED);
	onTestFinished(() => server.stop());
	const [host, former] = [await Caller.user(server, "Ann"), await Caller.user(server, "Ann")];
	const guest = await Caller.guest(server, "Ann");
	const { path } = await host.room(guest, former);
	await host.feed("belt");
	await host.ok("POST", `${path}/sensors/belt`);
	await host.feed("belt");
	const at = Date.now();
	for (const [index, author] of [host, guest, former].entries())
		await author.ok("POST", `${path}/annotations`, { at: at + index, data: { text: `note ${index}` } });
	await former.ok("POST", `${path}/leave`);

	const labels = ["Ann", "Ann (guest)", "Ann (external)"];
	for (const list of [`${path}/annotations`, "/api/sensors/belt/annotations"]) {
		const annotations: Annotation[] = (await host.ok("GET", list)).annotations;
		expect(annotations.map(({ author }) => author.name)).toEqual(["Ann", "Ann", "Ann"]);
		expect(annotations.map(({ author }) => authorLabel(author))).toEqual(labels);
	}
	const csv = await host.ok("GET", `/api/export?sensors=belt&format=csv&from=0&to=${at + 1_000}`);
	for (const [index, label] of labels.entries()) expect(csv).toContain(`, ${label}: note ${index}`);
}, 120_000);
