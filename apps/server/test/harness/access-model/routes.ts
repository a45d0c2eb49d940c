import type { Caller } from "../access-fixture.ts";
import { type ApiOperation, operationsOf } from "../api-description.ts";

/** A route as `GET /api/admin/routes` lists it, with its OpenAPI description if it has one. */
export interface Route extends Pick<ApiOperation, "parameters" | "requestBody"> {
	readonly method: string;
	readonly url: string;
	readonly permission: string;
	readonly audit: string | { inHandler?: string; exempt?: string };
}

/** Returns the server's routes, except for those that carry samples or channel messages to it. */
export async function routesOf(operator: Caller, { withIngestion = false } = {}): Promise<Route[]> {
	const omitted = withIngestion ? ["transport"] : ["ingestion", "transport"];
	const described = await operationsOf(operator.server);
	return ((await operator.ok("GET", "/api/admin/routes")).routes as Route[])
		.filter(({ audit }) => typeof audit === "string" || !omitted.includes(audit.exempt!))
		.map((route) => {
			const path = route.url.replace(/:(\w+)/g, "{$1}");
			return { ...described.find((each) => each.method === route.method && each.path === path), ...route };
		});
}
