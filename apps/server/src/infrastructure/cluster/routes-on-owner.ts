import { z } from "zod";
import type { TypedApp } from "../typed-app.ts";

/** Registers routes whose requests are forwarded to the owner of a claim, if another node has it. */
export async function routesOnOwner(
	app: TypedApp,
	claim: string,
	register: (app: TypedApp) => unknown,
): Promise<void> {
	await app.register(async (scoped) => {
		scoped.addHook("onRoute", (route) => {
			if (route.config !== undefined) route.config = { ...route.config, node: { claim } };
		});
		await register(scoped);
	});
}

/** Query string of the routes whose `config` has `node: "of query"`. */
export const nodeQuery = z.object({
	node: z
		.string()
		.max(64)
		.optional()
		.describe("In a cluster, the node's id. Default: the node that receives the request."),
});
