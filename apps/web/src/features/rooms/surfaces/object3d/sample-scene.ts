import { Mesh, MeshStandardMaterial, TorusKnotGeometry } from "three";
import { GLTFExporter } from "three/addons/exporters/GLTFExporter.js";

/** Generates a model that looks different from each side. */
export async function sampleScene(): Promise<File> {
	const material = new MeshStandardMaterial({ color: 0xff7a3d, roughness: 0.35 });
	const knot = new Mesh(new TorusKnotGeometry(1, 0.3, 128, 16), material);
	const bytes = await new GLTFExporter().parseAsync(knot, { binary: true });
	return new File([bytes as ArrayBuffer], "Trefoil knot.glb");
}
