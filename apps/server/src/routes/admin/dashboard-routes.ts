import { moduleModeSchema, overviewSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import { BIO_MODULES } from "../../bio/decision-log.ts";
import type { ModuleModes } from "../../bio/module-modes.ts";
import { nodeQuery } from "../../infrastructure/cluster/routes-on-owner.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { CRASHABLE_WORKERS } from "../../web/admin/crash-worker.ts";
import type { Dashboard } from "../../web/admin/dashboard.ts";

interface DashboardRoutesContext {
	readonly dashboard: Dashboard;
	readonly modes: ModuleModes;
	readonly crashWorker: (id: string) => void;
}

const params = z.object({ module: z.enum(BIO_MODULES).describe("A module of the biomimetic layer.") });
const body = z.object({
	mode: moduleModeSchema.describe(
		"`shadow` computes and records decisions without applying them; `off` disables the module.",
	),
});
const workerParams = z.object({
	worker: z.enum([...CRASHABLE_WORKERS.keys()]).describe("A worker whose restart loses no data."),
});
const tags = ["operations"];

/** Routes for the node's status overview, its workers and the modes of its biomimetic modules. */
export async function dashboardRoutes(
	app: TypedApp,
	{ crashWorker, dashboard, modes }: DashboardRoutesContext,
): Promise<void> {
	app.get(
		"/api/admin/overview",
		{
			config: { permission: "operations:see", audit: { exempt: "no past samples" }, node: "of query" },
			schema: {
				summary: "Get load, budget, attention, modules and the supervision tree",
				tags,
				querystring: nodeQuery,
				response: { 200: overviewSchema },
			},
		},
		() => dashboard.overview(),
	);

	app.post(
		"/api/admin/workers/:worker/crash",
		{
			config: { permission: "operations:change", audit: "crash a worker", node: "of query" },
			schema: {
				summary: "Crash a worker, so that its supervisor restarts it",
				tags,
				params: workerParams,
				querystring: nodeQuery,
				response: { 200: workerParams },
			},
		},
		({ params: { worker } }) => {
			crashWorker(worker);
			return { worker };
		},
	);

	app.put(
		"/api/admin/modules/:module",
		{
			config: { permission: "operations:change", audit: "set a module's mode" },
			schema: {
				summary: "Set a module's mode: on, shadow or off",
				tags,
				params,
				body,
				response: { 200: params.extend(body.shape) },
			},
		},
		({ body: { mode }, params: { module } }) => {
			modes.set(module, mode);
			return { module, mode };
		},
	);
}
