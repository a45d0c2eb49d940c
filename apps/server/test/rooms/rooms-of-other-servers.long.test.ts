import { type Channel, SensoctoSocket } from "@sensocto/client";
import type { Annotation, GossipView, RoomView } from "@sensocto/protocol";
import { type DocChange, loadAutomerge, namesSensor } from "@sensocto/room-doc";
import { BUSY, CLI_PROGRAM, launchProcess, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { LoopbackNetwork, networkProblem } from "../../src/storage/iroh/testing/loopback-network.ts";
import { Caller, push } from "../harness/access-fixture.ts";
import { CrashRig } from "../harness/crash-rig.ts";
import { DocumentPage } from "../harness/document-page.ts";

const SONG = "https://example.org/song.mp3";
const WRITE_ACCESS = "include_secret=true&expires_in=3600";
/** Timeout for both servers to converge, in ms. */
const MERGE_MS = 12_000;
const problem = networkProblem();

/** Content of an upload that is large enough to be transferred by a one-time download URL. */
const soundOf = (roomId: string): string => `a sound of ${roomId}`.repeat(30_000);

describe.skipIf(problem !== undefined)(
	`a room on two servers with databases of their own${problem ? ` (left out: ${problem})` : ""}`,
	() => {
		let network: LoopbackNetwork;
		let [ann, bob]: CrashRig[] = [];
		beforeAll(async () => {
			await loadAutomerge();
			network = await LoopbackNetwork.open();
			[ann, bob] = [
				await CrashRig.create({ IROH: "on" }, network),
				await CrashRig.create({ IROH: "on" }, network),
			];
			await Promise.all([ann.start(), bob.start()]);
		});
		afterAll(async () => {
			await Promise.all([ann?.dispose(), bob?.dispose()]);
			await network?.close();
		});

		// biome-ignore lint/suspicious/noExplicitAny: tests access arbitrary response fields
		async function ask(rig: CrashRig, method: string, path: string, body?: object): Promise<any> {
			const json = body && { headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
			const answer = await rig.server.request(path, { method, ...json });
			expect(answer.status, JSON.stringify(answer.body)).toBeLessThan(300);
			return answer.body;
		}

		/** Creates a ticket with write access to a room on Ann's server. */
		const linkTo = (room: RoomView) =>
			waitUntil(
				async () => {
					const { ticket, web_url } = await ask(ann!, "GET", `/api/rooms/${room.id}/ticket?${WRITE_ACCESS}`);
					return ticket.bootstrap_peers[0].addrs.length > 0 && (web_url as string);
				},
				{ what: "that the node can be reached" },
			);

		const note = (rig: CrashRig, room: RoomView, text: string) =>
			ask(rig, "POST", `/api/rooms/${room.id}/annotations`, { at: 1_000, type: "note", data: { text } });

		async function notes(rig: CrashRig, room: RoomView): Promise<(string | undefined)[]> {
			const { annotations } = await ask(rig, "GET", `/api/rooms/${room.id}/annotations`);
			return (annotations as Annotation[]).map(({ data }) => data.text).sort();
		}

		/** A browser client in a room, with the playlist and presence events that it received. */
		async function openPage(
			rig: CrashRig,
			{ id }: RoomView,
		): Promise<{ channel: Channel; updates: unknown[] }> {
			const socket = new SensoctoSocket(rig.url);
			onTestFinished(() => socket.close());
			const channel = socket.channel(`room:${id}`, { live: true });
			const updates: unknown[] = [];
			for (const event of ["media", "people"]) channel.on(event, (update) => updates.push(update));
			socket.connect();
			await channel.join();
			return { channel, updates };
		}

		it("synchronises changes from both servers, also after either was down, until the tickets are revoked", async () => {
			const { room: there } = await ask(ann!, "POST", "/api/rooms", { name: "Breath" });
			await note(ann!, there, "first");
			const link = await linkTo(there);
			const { room: here, role } = await ask(bob!, "POST", "/api/rooms/join-ticket", { ticket: link });
			expect([here.name, here.id === there.id, role]).toEqual(["Breath", false, "owner"]);
			expect([there.led_elsewhere, here.led_elsewhere]).toEqual([null, "write"]);

			const bothHave = (...texts: string[]) =>
				waitUntil(
					async () => {
						const [a, b] = [await notes(ann!, there), await notes(bob!, here)];
						return String(a) === String(texts.sort()) && String(b) === String(texts);
					},
					{ what: `${texts} on both` },
				);
			await bothHave("first");
			await note(bob!, here, "from here");
			await bothHave("first", "from here");

			const documentOf = async (rig: CrashRig, { id }: RoomView) => {
				const { documents } = (await ask(rig, "GET", "/api/admin/gossip")) as GossipView;
				return documents!.find(({ room_id }) => room_id === id)!;
			};
			const [led, visited] = [await documentOf(ann!, there), await documentOf(bob!, here)];
			for (const each of [led, visited])
				expect(each).toMatchObject({ name: "Breath", shared: true, in_use: true, epoch: 0, conflicts: 0 });
			expect([visited.heads, led.leader, visited.leader]).toEqual([led.heads, null, expect.any(String)]);
			for (const { bytes, last_sync_at } of [led, visited])
				expect([bytes > 0, last_sync_at! > 0]).toEqual([true, true]);

			const [annsPage, bobsPage] = [await openPage(ann!, there), await openPage(bob!, here)];
			await annsPage.channel.push("media", { do: "add", url: SONG });
			await waitUntil(() => JSON.stringify(bobsPage.updates).includes(SONG), { what: "the song on both" });

			const uploads: string[] = [];
			for (const [from, room, page, to] of [
				[ann!, there, annsPage, bob!],
				[bob!, here, bobsPage, ann!],
			] as const) {
				const sound = soundOf(room.id);
				const sent = await from.server.request(`/api/rooms/${room.id}/files?name=a.mp3`, {
					method: "POST",
					body: sound,
				});
				const { url } = sent.body as { url: string };
				uploads.push(url);
				await page.channel.push("media", { do: "add", url });
				await waitUntil(async () => (await (await fetch(`${to.url}${url}`)).text()) === sound, {
					what: "the uploaded file on the other server",
				});
			}
			for (const { updates } of [annsPage, bobsPage])
				await waitUntil(() => JSON.stringify(updates).includes(`"server":"another server"`), {
					what: "who is in the room on the other server",
				});

			const leader = async () => (await ask(bob!, "GET", `/api/rooms/${here.id}/leader`)).leader;
			expect(await leader()).toMatchObject({ state: "connected" });
			expect(await ask(ann!, "GET", `/api/rooms/${there.id}/leader`)).toEqual({
				leader: null,
				guests: 1,
				has_iroh: true,
			});
			const nameHere = async () => (await ask(bob!, "GET", `/api/rooms/${here.id}`)).room.name;
			await ask(ann!, "PATCH", `/api/rooms/${there.id}`, { name: "Breath and pulse" });
			await waitUntil(async () => (await nameHere()) === "Breath and pulse", {
				what: "the new name on both",
			});
			await expect.poll(async () => (await leader()).room.name).toBe("Breath and pulse");
			await expect(ask(bob!, "PATCH", `/api/rooms/${here.id}`, { name: "Mine" })).rejects.toThrow(
				"led_elsewhere",
			);
			await ann!.killServer();
			await waitUntil(async () => (await leader()).state === "away", { what: "that the leader is missed" });
			expect((await leader()).room).toMatchObject({ name: "Breath and pulse" });
			const { checks } = await ask(bob!, "GET", "/api/admin/checks");
			expect(checks).toContainEqual(expect.objectContaining({ id: "rooms", status: "notice" }));
			const copied = uploads.map(async (url) => (await fetch(`${bob!.url}${url}`)).text());
			expect(await Promise.all(copied)).toEqual(uploads.map((url) => soundOf(url.split("/").at(-2)!)));
			await note(bob!, here, "alone");
			await bob!.killServer();
			// A room on several servers has a document even when other rooms have none.
			await Promise.all([ann!.start(), bob!.start({ ROOM_STATE: "pg" })]);
			await bothHave("first", "from here", "alone");

			const peer = (...more: string[]) =>
				launchProcess(...network.command(process.execPath, CLI_PROGRAM, "peer", link, ...more), {
					env: { XDG_STATE_HOME: bob!.dataDir },
				});
			const follower = await peer("--json");
			await follower.waitForOutput(/alone/);
			expect((await (await peer("--note", "by a program")).exited).code).toBe(0);
			await follower.waitForOutput(/by a program/);
			expect((await follower.stop()).code).toBe(0);
			await bothHave("first", "from here", "alone", "by a program");

			await ask(ann!, "DELETE", `/api/rooms/${there.id}/ticket`);
			await waitUntil(async () => (await leader()).state === "refused", {
				what: "that the link holds no more",
			});
			await expect(ask(bob!, "POST", "/api/rooms/join-ticket", { ticket: link })).rejects.toThrow(
				"ticket_over",
			);
			await note(ann!, there, "not for others");
			await note(bob!, here, "only here");
			await note(ann!, there, "last");
			expect(await notes(ann!, there)).not.toContain("only here");
			expect(await notes(bob!, here)).not.toContain("not for others");

			const { web_url } = await ask(ann!, "GET", `/api/rooms/${there.id}/ticket`);
			expect((await ask(bob!, "POST", "/api/rooms/join-ticket", { ticket: web_url })).room.id).toBe(here.id);
			await waitUntil(async () => (await notes(bob!, here)).includes("last"), {
				what: "what came meanwhile",
			});
			await expect(note(bob!, here, "by a reader")).rejects.toThrow("looking_only");
			expect((await ask(bob!, "GET", `/api/rooms/${here.id}`)).room.led_elsewhere).toBe("read");
			const reader = await openPage(bob!, here);
			await expect(reader.channel.push("media", { do: "add", url: SONG })).rejects.toThrow();

			await ask(bob!, "DELETE", `/api/rooms/${here.id}`);
			const { web_url: again } = await ask(ann!, "GET", `/api/rooms/${there.id}/ticket?${WRITE_ACCESS}`);
			const { room: rejoined } = await ask(bob!, "POST", "/api/rooms/join-ticket", { ticket: again });
			const all = await notes(ann!, there);
			await waitUntil(async () => String(await notes(bob!, rejoined)) === String(all), {
				what: "all in the new room",
			});
			expect(await notes(ann!, there)).toEqual(all);
		});

		it("gives a further holder of the link the copy's annotations, and its signals, call and code only with the code", async () => {
			const { room: there } = await ask(ann!, "POST", "/api/rooms", { name: "Evening" });
			await note(ann!, there, "shared");
			const ticket = await linkTo(there);
			const { room: here } = await ask(bob!, "POST", "/api/rooms/join-ticket", { ticket });
			const path = `/api/rooms/${here.id}`;
			await ask(bob!, "POST", "/api/sensors/strap/data", { heartrate: 70 });
			await ask(bob!, "POST", `${path}/sensors/strap`, {});
			await waitUntil(async () => (await notes(bob!, here)).includes("shared"), { what: "the annotation" });
			const holders = [await Caller.guest(bob!.server), await Caller.user(bob!.server)];
			for (const holder of holders) {
				holder.isRemote = true;
				expect((await holder.ok("POST", "/api/rooms/join-ticket", { ticket })).role).toBe("member");
				await holder.ok("POST", `${path}/annotations`, { at: 1_000, data: { text: "by a holder" } });
			}
			const accessOf = async (holder: Caller) => {
				holder.server = bob!.server;
				const socket = await holder.socket();
				const call = await push(socket, `call:${here.id}`, "phx_join");
				await socket.close();
				return {
					call: "ok" in call,
					code: (await holder.ok("GET", path)).room.join_code !== null,
					signals: (await holder.status("/api/export?sensors=strap")) === 200,
				};
			};
			const expectAccess = async (isGiven: boolean) => {
				for (const holder of holders)
					expect(await accessOf(holder)).toEqual({ call: isGiven, code: isGiven, signals: isGiven });
			};
			const restart = async () => {
				await bob!.server.process.stop();
				await bob!.start();
			};
			await ask(bob!, "PATCH", path, { is_public: false, calls_enabled: true });
			await expectAccess(false);
			await restart();
			await expectAccess(false);
			for (const holder of holders) await holder.ok("POST", "/api/rooms/join", { code: here.join_code });
			await expectAccess(true);
			await restart();
			await expectAccess(true);
		});

		it("admits no one to a copy with a revoked ticket, and drops the holders when the copy gets a new link", async () => {
			const { room: there } = await ask(ann!, "POST", "/api/rooms", { name: "Evening" });
			const ticket = await linkTo(there);
			const { room: here } = await ask(bob!, "POST", "/api/rooms/join-ticket", { ticket });
			const path = `/api/rooms/${here.id}`;
			const isConnected = async () => (await ask(bob!, "GET", `${path}/leader`)).leader.state === "connected";
			await waitUntil(isConnected, { what: "the connection" });
			const [issuer, holder] = [await Caller.guest(ann!.server), await Caller.guest(bob!.server)];
			await issuer.ok("POST", "/api/rooms/join", { code: there.join_code });
			const { encoded } = await issuer.ok("GET", `/api/rooms/${there.id}/ticket`);
			await issuer.ok("POST", `/api/rooms/${there.id}/leave`);
			const refusal = await holder.send("POST", "/api/rooms/join-ticket", { ticket: encoded });
			expect(refusal.body.error).toBe("ticket_over");

			await holder.ok("POST", "/api/rooms/join-ticket", { ticket });
			expect(await holder.status(path)).toBe(200);
			await ask(ann!, "DELETE", `/api/rooms/${there.id}/ticket`);
			await ask(bob!, "POST", "/api/rooms/join-ticket", { ticket: await linkTo(there) });
			expect(await holder.status(path)).toBe(404);
		});

		it("shows the home server's members and sensors on the copy, until they are withdrawn or erased", async () => {
			const { room: there } = await ask(ann!, "POST", "/api/rooms", {
				name: "Choir",
				description: "Tuesdays",
			});
			await ask(ann!, "POST", "/api/sensors/belt/data", { heartrate: 70 });
			await ask(ann!, "POST", `/api/rooms/${there.id}/sensors/belt`, {});
			const guest = new Caller(
				ann!.server,
				(await ask(ann!, "POST", "/api/auth/guest", { name: "Cy" })).token,
			);
			await guest.ok("POST", "/api/rooms/join", { code: there.join_code });
			const { room: here } = await ask(bob!, "POST", "/api/rooms/join-ticket", {
				ticket: await linkTo(there),
			});
			const projected = async () => (await ask(bob!, "GET", `/api/rooms/${here.id}/leader`)).leader.room;
			const room = await waitUntil(projected, { what: "the projected room" });
			expect(room).toMatchObject({ id: there.id, description: "Tuesdays", sensor_ids: ["belt"] });
			expect(Object.values(room.members)).toEqual(
				["owner", "member"].map((role) => ({ role, joined_at: expect.any(Number) })),
			);
			expect(JSON.stringify(room)).not.toContain(there.join_code);

			const sensorsBecome = (ids: string[]) =>
				expect.poll(async () => (await projected()).sensor_ids).toEqual(ids);
			await ask(ann!, "PATCH", `/api/rooms/${there.id}`, { live_audience: "hosts" });
			await sensorsBecome([]);
			await ask(ann!, "PATCH", `/api/rooms/${there.id}`, { live_audience: "everyone" });
			await sensorsBecome(["belt"]);
			await ask(ann!, "DELETE", `/api/sensors/belt/rooms/${there.id}`);
			await sensorsBecome([]);
			await guest.ok("POST", "/api/me/forget", {});
			await expect.poll(async () => Object.keys((await projected()).members)).toEqual([there.owner_id]);
			const page = await new DocumentPage(bob!.url, here.id).join();
			onTestFinished(() => page.close());
			await expect.poll(() => page.doc.state.room).toEqual(await projected());
		});

		it("applies the home server's control to the other server, and moves annotations about sensors out on both", async () => {
			const { room: there } = await ask(ann!, "POST", "/api/rooms", { name: "Control" });
			const { room: here } = await ask(bob!, "POST", "/api/rooms/join-ticket", {
				ticket: await linkTo(there),
			});
			const [annsPage, bobsPage] = [await openPage(ann!, there), await openPage(bob!, here)];
			const [led, copy, other] = (await Promise.all(
				[new DocumentPage(ann!.url, there.id), ...[0, 1].map(() => new DocumentPage(bob!.url, here.id))].map(
					(page) => {
						onTestFinished(() => page.close());
						return page.join();
					},
				),
			)) as [DocumentPage, DocumentPage, DocumentPage];
			const bothList = async (...titles: string[]) => {
				// The annotation follows the playlist change through both servers.
				const marker = crypto.randomUUID();
				await note(bob!, here, marker);
				await waitUntil(() => led.notes.includes(marker), { what: "the marker" });
				for (const { doc } of [led, copy])
					await expect.poll(() => doc.items("media").map(({ title }) => title)).toEqual(titles);
			};
			await annsPage.channel.push("media", { do: "take control" });
			const added = await bobsPage.channel.push("media", { do: "add", url: SONG, title: "Song" });
			const remove = { do: "remove", item_id: (added as { item: { id: string } }).item.id };
			await bothList("Song");
			await bobsPage.channel.push("media", remove);
			await bothList("Song");
			await annsPage.channel.push("media", { do: "release control" });
			await bobsPage.channel.push("media", remove);
			await bothList();

			const named: DocChange[] = [];
			for (const { doc } of [led, other])
				doc.onChanges((changes) => named.push(...changes.filter(namesSensor)));
			const [first] = Object.values(copy.doc.state.annotations);
			copy.doc.putAnnotation({
				...first!,
				id: crypto.randomUUID(),
				sensor_id: "belt",
				data: { text: "slipped" },
			});
			copy.note("afterwards");
			for (const page of [led, other])
				await waitUntil(() => page.notes.includes("afterwards"), { timeoutMs: 3 * MERGE_MS });
			expect([named, copy.notes.includes("slipped")]).toEqual([[], false]);
			expect(await notes(bob!, here)).toContain("slipped");
		});

		it("keeps working on both sides of a network partition, and converges soon afterwards", async () => {
			const { room: there } = await ask(ann!, "POST", "/api/rooms", { name: "Cut" });
			const ticket = await linkTo(there);
			const { room: here } = await ask(bob!, "POST", "/api/rooms/join-ticket", { ticket });
			const sides = [
				await new DocumentPage(ann!.url, there.id).join(),
				await new DocumentPage(bob!.url, here.id).join(),
			] as const;
			onTestFinished(async () => void (await Promise.all(sides.map((side) => side.close()))));
			const [first, second] = sides;
			const areEqual = () => String(first.doc.heads) === String(second.doc.heads);
			first.note("before");
			await waitUntil(() => second.notes.length === 1 && areEqual(), { what: "the note on both" });

			network.partition();
			const isAlone = async (rig: CrashRig) =>
				(await ask(rig, "GET", "/api/admin/gossip")).neighbours.length === 0;
			await waitUntil(async () => (await isAlone(ann!)) && (await isAlone(bob!)), {
				what: "that both servers miss each other",
			});
			first.note("on one side");
			second.note("on the other");
			const never = new Promise<void>(() => {});
			for (const { doc, notes } of sides) expect([notes.length, doc.epoch]).toEqual([2, 0]);
			expect(await Promise.all(sides.map((side) => side.saved(never)))).toEqual([true, true]);

			network.heal();
			await waitUntil(areEqual, { timeoutMs: BUSY * MERGE_MS, what: "the same document on both sides" });
			for (const { notes } of sides) expect(notes).toEqual(["before", "on one side", "on the other"]);
		});
	},
);
