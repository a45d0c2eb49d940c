import type { Camera, Object3DItem, Point } from "@sensocto/protocol";
import { SplatMesh } from "@sparkjsdev/spark";
import { Box3, type Object3D, PerspectiveCamera, Sphere, Vector3 } from "three";
import { OrbitControls } from "three/addons/controls/OrbitControls.js";
import { loadScene } from "./load-scene.ts";
import { makePainter } from "./painter.ts";
import type { SceneLoading } from "./read-scene-file.ts";

/** Duration of the transition to a received camera, in ms. It roughly equals the interval between updates. */
const GLIDE_MS = 220;

/** Preset view directions. */
export const SIDES = { front: [0, 0.25, 1], side: [1, 0.25, 0], top: [0, 1, 0.01] } as const;

/** Renders a scene in an element, with a local or shared camera. Redraws only after a change. */
export class SceneView {
	readonly #camera = new PerspectiveCamera(50);
	readonly #controls: OrbitControls;
	readonly #painter = makePainter(() => this.#draw());
	readonly #size: ResizeObserver;
	readonly #bounds = new Sphere(new Vector3(), 1);
	#frame = 0;
	#glide: { readonly from: Camera; readonly to: Camera; readonly begin: number } | undefined;

	/** @param turned called when the user moves the camera */
	constructor(place: HTMLElement, turned: (look: Camera) => void) {
		const { canvas } = this.#painter;
		place.append(canvas);
		this.#controls = new OrbitControls(this.#camera, canvas);
		this.#controls.addEventListener("start", () => {
			this.#glide = undefined;
		});
		this.#controls.addEventListener("change", () => {
			this.#draw();
			if (this.#glide === undefined && !this.#isPlacing) turned(this.#look);
		});
		this.#size = new ResizeObserver(([entry]) => {
			const { height, width } = entry!.contentRect;
			if (width === 0) return;
			this.#painter.resize(width, height);
			this.#camera.aspect = width / height;
			this.#camera.updateProjectionMatrix();
			this.#draw();
		});
		this.#size.observe(place);
	}

	/** Loads a scene and shows it from the front. */
	async show(item: Object3DItem, loading: SceneLoading): Promise<void> {
		const content = await loadScene(item, loading);
		if (loading.signal.aborted) return;
		this.#painter.show(content);
		boundsOf(content).getBoundingSphere(this.#bounds);
		this.place(this.lookFrom("front"));
	}

	/** Returns a camera that frames the entire scene from one side. */
	lookFrom(side: keyof typeof SIDES): Camera {
		const { center, radius } = this.#bounds;
		const distance = (1.1 * Math.max(radius, 1e-3)) / Math.sin((this.#camera.fov / 360) * Math.PI);
		const from = new Vector3(...SIDES[side]).setLength(distance).add(center);
		return { position: from.toArray() as Point, target: center.toArray() as Point };
	}

	/** Moves the camera immediately. */
	place({ position, target }: Camera): void {
		this.#isPlacing = true;
		this.#camera.position.set(...position);
		this.#controls.target.set(...target);
		this.#controls.update();
		this.#isPlacing = false;
		this.#draw();
	}

	/** Animates the camera to a new pose. */
	glide(to: Camera): void {
		this.#glide = { from: this.#look, to, begin: performance.now() };
		this.#draw();
	}

	close(): void {
		cancelAnimationFrame(this.#frame);
		this.#size.disconnect();
		this.#controls.dispose();
		this.#painter.close();
		this.#painter.canvas.remove();
	}

	#isPlacing = false;

	get #look(): Camera {
		return {
			position: this.#camera.position.toArray() as Point,
			target: this.#controls.target.toArray() as Point,
		};
	}

	#draw(): void {
		if (this.#frame !== 0) return;
		this.#frame = requestAnimationFrame((now) => {
			this.#frame = 0;
			if (this.#glide !== undefined) this.#move(this.#glide, now);
			this.#fitDepth();
			this.#painter.draw(this.#camera);
		});
	}

	/** Derives the clipping planes from the camera position, because scenes use any unit, e.g. a house in millimetres. */
	#fitDepth(): void {
		const { position } = this.#camera;
		this.#camera.near = position.distanceTo(this.#controls.target) / 100;
		this.#camera.far = 2 * (position.distanceTo(this.#bounds.center) + this.#bounds.radius);
		this.#camera.updateProjectionMatrix();
	}

	#move({ begin, from, to }: { from: Camera; to: Camera; begin: number }, now: number): void {
		const part = Math.min(1, Math.max(0, (now - begin) / GLIDE_MS));
		this.place(between(from, to, part));
		if (part === 1) this.#glide = undefined;
	}
}

/** Interpolates between two cameras, orbiting the target. */
export function between(from: Camera, to: Camera, part: number): Camera {
	const target = new Vector3(...from.target).lerp(new Vector3(...to.target), part);
	const [a, b] = [from, to].map((look) => new Vector3(...look.position).sub(new Vector3(...look.target)));
	const length = a!.length() + (b!.length() - a!.length()) * part;
	const position = a!.lerp(b!, part).setLength(length).add(target);
	return { position: position.toArray() as Point, target: target.toArray() as Point };
}

function boundsOf(content: Object3D): Box3 {
	content.updateMatrixWorld(true);
	return content instanceof SplatMesh
		? content.getBoundingBox().applyMatrix4(content.matrixWorld)
		: new Box3().setFromObject(content);
}
