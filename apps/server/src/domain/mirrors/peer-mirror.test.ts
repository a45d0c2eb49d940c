import { expect, it } from "vitest";
import { ALL_HISTORY, NO_HISTORY } from "../../policy/may.ts";
import { DeliveryBench } from "../delivery/testing/delivery-bench.ts";
import { WATCHED } from "../delivery/topics/delivery-class.ts";
import { AttributeStore } from "../samples/attribute-store.ts";
import { PeerFeed } from "./peer-feed.ts";
import { PeerMirror } from "./peer-mirror.ts";

const KEY = "belt/ecg";

function node(remote: { node: string } | null) {
	const bench = new DeliveryBench(1);
	const record = { id: "belt", order: 1, remote, store: new AttributeStore() };
	const context = {
		attention: { setRemote: () => {} },
		registry: { lookup: () => record },
		router: { get: () => bench.router, peek: () => bench.router },
		topics: bench.topics,
	} as never;
	return { bench, record, context };
}

function ownerNode(name: string, times: number[] = []) {
	const { bench, context, record } = node(null);
	const { meta, type } = bench.attributes[0]!;
	const attribute = record.store.define("ecg", type, meta);
	const accept = (more: number[]) => {
		for (const time of more) attribute.append(time, 1, bench.clock.now());
		bench.router.flush(0);
	};
	accept(times);
	return { name, bench, context, attribute, accept };
}

function viewerNode(isFresh: boolean) {
	const { bench, context, record } = node({ node: "" });
	/** Subscribes to an owner node, whose messages wait until `deliver` is called. */
	const link = (owner: ReturnType<typeof ownerNode>) => {
		record.remote!.node = owner.name;
		const mirror = new PeerMirror(context, { isFresh: () => isFresh }, owner.name);
		const messages: (() => void)[] = [];
		const peers = {
			send: (_, kind, body) =>
				messages.push(() =>
					kind === "mirrors.seeded" ? mirror.seeded() : mirror.announced(body.epoch, body.streams),
				),
			sendBinary: (_, bytes) => messages.push(() => mirror.frame(bytes)),
			unacknowledgedBytes: () => 0,
		};
		const feed = new PeerFeed(owner.context, peers as never, "viewer", owner.bench.epoch);
		feed.subscribe([{ id: "belt", level: "high", attributes: ["ecg"], after: [] }]);
		const deliver = (count = messages.length) => {
			for (const message of messages.splice(0, count)) message();
			bench.router.flush(0);
		};
		return { deliver, close: () => feed.close() };
	};
	const watch = (historyStart: number) => {
		const { sink, viewer } = bench.viewer();
		const topic = bench.topics.topic("belt", "ecg", 1, record.store.get("ecg"));
		viewer.historyStart = () => historyStart;
		bench.router.watch(viewer, [topic], WATCHED.focus);
		bench.topics.onAttribute((_sensor, _attribute, hasBacklog) => {
			if (hasBacklog) bench.router.seedLate(viewer, viewer.watches.get(topic)!);
		});
		return { viewer, times: () => sink.times(KEY) };
	};
	return { bench, link, watch };
}

it("does not repeat samples that a device resends to a new owner node, which never had them", () => {
	const { link, watch } = viewerNode(true);
	const { times } = watch(ALL_HISTORY);
	link(ownerNode("killed", [10, 20, 30])).deliver();
	const next = ownerNode("next");
	const { deliver } = link(next);
	next.accept([20, 25, 30, 40]);
	deliver();
	expect(times()).toEqual([10, 20, 30, 25, 40]);
});

it("gives each waiting viewer only the first samples that it may read", async () => {
	const { link, watch } = viewerNode(true);
	const viewers = [ALL_HISTORY, 20, NO_HISTORY, NO_HISTORY].map(watch);
	viewers[3]!.viewer.seesLatest = () => false;
	const owner = ownerNode("owner", [10, 20, 30]);
	const { deliver } = link(owner);
	await owner.bench.clock.advance(100);
	owner.accept([40]);
	deliver();
	expect(viewers.map(({ times }) => times())).toEqual([[10, 20, 30, 40], [20, 30, 40], [30, 40], [40]]);
});

it("does not take the end of one frame of a long seed for the newest sample", () => {
	const { link, watch } = viewerNode(true);
	const { times } = watch(NO_HISTORY);
	const seed = Array.from({ length: 50_000 }, (_, n) => n + 1);
	link(ownerNode("owner", seed)).deliver();
	expect(times()).toEqual([50_000]);
});

it("does not replay the samples that the owner node has taken over from another node", () => {
	const { link, watch } = viewerNode(true);
	const { times } = watch(ALL_HISTORY);
	const owner = ownerNode("owner", [10, 20, 30]);
	owner.attribute.takeOver();
	link(owner).deliver();
	expect(times()).toEqual([30]);
});

it.each([0, 1, 2, 3])("sends no past to a viewer that subscribes after message %i of the seed", (count) => {
	const { link, watch } = viewerNode(false);
	const { deliver } = link(ownerNode("owner", [10, 20, 30]));
	deliver(count);
	const viewers = [ALL_HISTORY, NO_HISTORY].map(watch);
	deliver();
	expect(viewers.map(({ times }) => times())).toEqual([[30], [30]]);
});

it("fills an outage of the link for earlier viewers, and from the start of their grant for later ones", async () => {
	const { bench, link, watch } = viewerNode(false);
	const owner = ownerNode("owner");
	const wait = () => Promise.all([bench, owner.bench].map(({ clock }) => clock.advance(100)));
	const earlier = watch(NO_HISTORY);
	const first = link(owner);
	await wait();
	owner.accept([10]);
	first.deliver();
	first.close();
	await wait();
	owner.accept([20, 30]);
	const [later, hidden] = [watch(40), watch(40)];
	bench.router.pause(hidden.viewer);
	owner.accept([40, 50]);
	link(owner).deliver();
	bench.router.resume(hidden.viewer);
	expect(earlier.times()).toEqual([10, 20, 30, 40, 50]);
	expect(later.times()).toEqual([10, 40, 50]);
	expect(hidden.times()).toEqual([10, 40, 50]);
});

it("withholds a sample of a pause that was still on its way when sharing resumed", async () => {
	const { bench, link, watch } = viewerNode(false);
	const owner = ownerNode("owner", [10]);
	const { deliver } = link(owner);
	deliver();
	owner.accept([20]);
	await bench.clock.advance(50);
	const { times, viewer } = watch(30);
	viewer.seesLatest = (_, time) => time !== 20;
	await owner.bench.clock.advance(100);
	owner.accept([30]);
	deliver();
	expect(times()).toEqual([10, 30]);
});

it("splits a frame that spans the start of a grant", async () => {
	const { bench, link, watch } = viewerNode(false);
	const owner = ownerNode("owner", [10]);
	const { deliver } = link(owner);
	deliver();
	owner.attribute.append(20, 1, owner.bench.clock.now());
	await bench.clock.advance(50);
	const viewers = [70, ALL_HISTORY].map(watch);
	await owner.bench.clock.advance(100);
	owner.accept([120]);
	deliver();
	expect(viewers.map(({ times }) => times())).toEqual([
		[10, 120],
		[10, 20, 120],
	]);
});

it("restricts a hidden tab whose position refers to a replaced ring", () => {
	const { bench, link, watch } = viewerNode(true);
	link(ownerNode("owner", [1, 2, 3, 4, 5])).deliver();
	const { times, viewer } = watch(20);
	bench.router.pause(viewer);
	link(ownerNode("owner", [10, 20, 30])).deliver();
	bench.router.resume(viewer);
	expect(times()).toEqual([5, 20, 30]);
});
