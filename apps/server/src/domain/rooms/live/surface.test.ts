import { SensoctoError } from "@sensocto/protocol";
import { FakeClock, type SeededRng, withSeed } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { MediaSurface, type SavedMedia } from "../surfaces/media/media-surface.ts";
import { Object3DSurface, type SavedObject3D } from "../surfaces/object3d/object3d-surface.ts";
import type { Surface, SurfaceContext } from "./surface.ts";

const ANN = { id: "ann", name: "Ann", mayForce: true };
const BOB = { id: "bob", name: "Bob", mayForce: false };
const PLACE = "/api/media/room/";

/** Both surfaces as rooms open them, each with a URL that it accepts. */
const SURFACES = {
	media: {
		open: (context: SurfaceContext, saved?: object) =>
			new MediaSurface(context, saved as SavedMedia | undefined),
		file: "song.mp3",
	},
	object3d: {
		open: (context: SurfaceContext, saved?: object) =>
			new Object3DSurface(context, saved as SavedObject3D | undefined),
		file: "scene.ply",
	},
};

interface Shown {
	readonly items: readonly { readonly id: string; readonly source: string }[];
	readonly player: { readonly item_id: string | null };
}

function rig(name: keyof typeof SURFACES) {
	const clock = new FakeClock();
	const { file, open } = SURFACES[name];
	const dropped: string[] = [];
	let ids = 0;
	let saves = 0;
	let saved: object | undefined;
	/** The state of a client that has received every update. */
	let seen: object = {};
	const context: SurfaceContext = {
		clock,
		id: () => `item ${++ids}`,
		broadcast: (update) => {
			seen = { ...seen, ...update };
		},
		save: () => {
			saves++;
			saved = JSON.parse(JSON.stringify(surface.savedState()));
		},
		drop: (address) => dropped.push(address),
	};
	const surface: Surface = open(context);
	seen = surface.snapshot();
	const add = (n: number) => surface.receive({ do: "add", url: `${PLACE}${n}-${file}`, title: `${n}` }, ANN);
	return {
		add,
		clock,
		dropped,
		surface,
		saved: () => saved,
		saves: () => saves,
		reopened: () => open(context, saved),
		seen: () => seen,
	};
}

const shown = (surface: Surface): Shown => surface.snapshot() as Shown;

/** Returns a random request, which may be valid, partly valid or invalid. */
function anyRequest(rng: SeededRng, surface: Surface): unknown {
	const items = shown(surface).items.map(({ id }) => id);
	const what = rng.pick([
		...[
			"play",
			"pause",
			"seek",
			"next",
			"previous",
			"remove",
			"reorder",
			"show",
			"look",
			"ended",
			"describe",
		],
		...["request control", "cancel request", "keep control", "release control", "take control", "fly", 5],
	]);
	return {
		do: what,
		item_id: rng.pick([...items, "nothing", undefined, 7]),
		item_ids: rng.pick([rng.shuffle(items), ["nothing"], "all"]),
		position_ms: rng.pick([0, 5_000, -1, Number.NaN, "5"]),
		revision: rng.pick([0, 1, 2, "1"]),
		duration_ms: rng.pick([1_000, 0, 1e12]),
		title: rng.pick(["Song", 5, "x".repeat(500)]),
		camera: rng.pick([null, 5, { position: [0, 0, 1], target: [0, 0, 0] }, { position: [0, 0] }]),
	};
}

describe.each(["media", "object3d"] as const)("the surface %s", (name) => {
	it("handles any request, and sends updates that add up to the snapshot and the stored state", () =>
		withSeed(async (rng) => {
			const { add, clock, saved, reopened, seen, surface } = rig(name);
			for (let n = 0; n < 3_000; n++) {
				if (rng.chance(0.1)) expect(add(n)).toHaveProperty("item");
				surface.receive(
					rng.chance(0.02) ? rng.pick([null, 5, "play", []]) : anyRequest(rng, surface),
					rng.pick([ANN, BOB]),
				);
				if (rng.chance(0.05)) await clock.advance(rng.int(0, 40_000));
				expect(seen()).toEqual(surface.snapshot());
				const { items, player } = shown(surface);
				expect(items.some(({ id }) => id === player.item_id)).toBe(items.length > 0);
				if (items.length > 150)
					for (const { id } of items) surface.receive({ do: "remove", item_id: id }, force(surface));
			}
			await clock.advance(300);
			expect(saved()).toEqual(JSON.parse(JSON.stringify(surface.savedState())));
			const again = shown(reopened());
			expect(again.items).toEqual(shown(surface).items);
			expect(again.player).toEqual(shown(surface).player);
		}));

	it.each([false, true])(
		"is free 20 s after the holder's last renewal (connection closed: %s)",
		async (closes) => {
			const { clock, surface } = rig(name);
			const holder = () => surface.control.state.holder?.id;
			surface.receive({ do: "request control" }, ANN);
			for (let n = 0; n < 5; n++) {
				surface.receive({ do: "renew control" }, ANN);
				await clock.advance(19_999);
			}
			surface.receive({ do: "renew control" }, BOB);
			if (closes) surface.control.disconnected(ANN.id);
			expect(holder()).toBe("ann");
			await clock.advance(1);
			surface.receive({ do: "renew control" }, ANN);
			expect(holder()).toBeUndefined();
		},
	);

	it("leaves control with a client that never renews, whatever the previous holder did", async () => {
		const { clock, surface } = rig(name);
		for (const what of ["request control", "renew control"]) surface.receive({ do: what }, BOB);
		force(surface);
		await clock.advance(600_000);
		expect(surface.control.state.holder?.id).toBe("ann");
	});

	it("obeys one controller, lets everyone add items, and releases a file with its last item", () => {
		const { add, dropped, surface } = rig(name);
		for (const n of [1, 1, 2]) add(n);
		const [first, second] = shown(surface).items;
		expect(surface.receive({ do: "next" }, ANN)).toEqual({});
		expect(surface.receive({ do: "next" }, BOB)).toMatchObject({ code: "not_in_control" });
		expect(surface.receive({ do: "take control" }, BOB)).toMatchObject({ code: "forbidden" });
		expect(surface.receive({ do: "add", url: "javascript:alert(1)" }, BOB)).toBeInstanceOf(SensoctoError);
		surface.receive({ do: "remove", item_id: first!.id }, ANN);
		expect(dropped).toEqual([]);
		surface.receive({ do: "remove", item_id: second!.id }, ANN);
		expect(dropped).toEqual([second!.source]);
		expect(surface.receive({ do: "fly" }, ANN)).toBeUndefined();
	});
});

describe("the 3D camera", () => {
	const cameraAt = (x: number) => ({ position: [x, 0, 0], target: [0, 0, 0] });

	it("is stored every 2 s while it moves, and once more when it rests", async () => {
		const { add, clock, saved, saves, surface } = rig("object3d");
		add(1);
		for (let x = 1; x <= 450; x++) {
			surface.receive({ do: "look", camera: cameraAt(x) }, ANN);
			await clock.advance(20);
		}
		expect(saves()).toBe(1 + 4);
		await clock.advance(10_000);
		expect([saves(), saved()]).toMatchObject([1 + 5, { player: { camera: cameraAt(450) } }]);
	});

	it("keeps its last movement when the document changes or the room stops", () => {
		const { add, saved, surface } = rig("object3d");
		add(1);
		const scenes = surface as Object3DSurface;
		const stored = scenes.list();
		scenes.receive({ do: "look", camera: cameraAt(1) }, ANN);
		scenes.follow(stored);
		scenes.receive({ do: "look", camera: { ...scenes.snapshot().player.camera, target: [1, 1, 1] } }, ANN);
		scenes.close();
		expect(saved()).toMatchObject({ player: { camera: { position: [1, 0, 0], target: [1, 1, 1] } } });
	});
});

/** Makes a person take control. */
function force(surface: Surface) {
	surface.receive({ do: "take control" }, ANN);
	return ANN;
}
