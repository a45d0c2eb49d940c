import { describe, expect, it } from "vitest";
import { Object3DPlayer, readCamera, readSceneAddress } from "./object3d-player.ts";

const scene = (id: string) => ({ id, kind: "glb" as const, source: `/api/media/${id}.glb`, title: id });
const CAMERA = { position: [1, 2, 3], target: [0, 0, 0] } as const;

describe("Object3DPlayer", () => {
	it("shows one scene at a time, each starting with the default camera", () => {
		const player = new Object3DPlayer();
		for (const id of ["a", "b", "c"]) player.add(scene(id));
		player.look(CAMERA);
		expect(player.state).toEqual({ item_id: "a", camera: CAMERA, revision: 1 });
		player.previous();
		expect(player.state.camera).toEqual(CAMERA);
		player.next();
		expect(player.state).toEqual({ item_id: "b", camera: null, revision: 2 });
		expect([player.show("nobody"), player.show("c")]).toEqual([false, true]);
		player.remove("c");
		expect(player.state.item_id).toBe("b");
	});

	it("accepts only cameras with finite coordinates", () => {
		expect(readCamera(CAMERA)).toEqual(CAMERA);
		const others = [
			null,
			{},
			{ ...CAMERA, target: [0, 0] },
			{ ...CAMERA, position: [Number.NaN, 0, 0] },
			{ ...CAMERA, position: [1e9, 0, 0] },
			{ ...CAMERA, position: ["1", 0, 0] },
		];
		for (const other of others) expect(readCamera(other)).toBeUndefined();
	});

	it("parses the URLs of splats and models", () => {
		expect(readSceneAddress("/api/media/x/Garden.SPZ")).toMatchObject({ kind: "splat" });
		expect(readSceneAddress("/api/media/x.glb")).toEqual({ kind: "glb", source: "/api/media/x.glb" });
		for (const other of [
			"",
			"x",
			"ftp://a/b.glb",
			"/api/media/x/a.obj",
			"https://example.org/a.glb",
			"javascript:1//a.glb",
		])
			expect(readSceneAddress(other)).toBeNull();
	});
});
