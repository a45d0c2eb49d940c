import swagger from "@fastify/swagger";
import swaggerUi from "@fastify/swagger-ui";
import { ERRORS } from "@sensocto/protocol";
import type { FastifyReply } from "fastify";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { version } from "../../infrastructure/version.ts";
import { ApiDescription, type DescriptionFormat } from "./api-description.ts";

/** Path of the interactive API documentation. */
const PAGE = "/api/docs";

const DESCRIPTION = `Sensors, history, people and the simulator. Every error has a stable code; see [the list of errors](${PAGE}/errors).`;

const CONTENT_TYPES = { json: "application/json; charset=utf-8", yaml: "application/x-yaml" };

/** Generates the OpenAPI description and its UI for all routes that are registered afterwards. */
export async function describeApi(app: TypedApp): Promise<void> {
	const description = new ApiDescription({
		openapi: "3.1.0",
		info: { title: "Sensocto API", version: version(), description: DESCRIPTION },
		components: {
			securitySchemes: {
				bearerAuth: { type: "http", scheme: "bearer" },
				basicAuth: { type: "http", scheme: "basic", description: "An access token as the password." },
			},
		},
		security: [{ bearerAuth: [] }, { basicAuth: [] }],
	});
	const sender =
		(format: DescriptionFormat) =>
		async (_request: unknown, reply: FastifyReply): Promise<unknown> =>
			reply.type(CONTENT_TYPES[format]).send(await description.text(format));
	// Swagger UI requires this plugin. Its routes would generate the document synchronously, so they get other handlers.
	await app.register(swagger);
	app.addHook("onRoute", (route) => {
		const { method, schema, url } = route;
		if (url === `${PAGE}/json`) route.handler = sender("json");
		if (url === `${PAGE}/yaml`) route.handler = sender("yaml");
		description.add(route);
		if (!url.startsWith("/api/") || schema?.hide === true) return;
		for (const missing of ["summary", "response"] as const)
			if (schema?.[missing] === undefined)
				throw new Error(
					`${method} ${url} needs a ${missing} in its schema, for the API description, or hide: true.`,
				);
	});
	await app.register(swaggerUi, {
		routePrefix: PAGE,
		// Swagger UI uses inline styles. Scripts are allowed only from this origin.
		staticCSP: {
			"default-src": ["'self'"],
			"img-src": ["'self'", "data:"],
			"style-src": ["'self'", "'unsafe-inline'"],
			"object-src": ["'none'"],
			"frame-ancestors": ["'self'"],
		},
		// Swagger UI renders only the visible part of a long list, so the browser's search misses most entries.
		uiConfig: { layout: "BaseLayout", filter: true, docExpansion: "list", tryItOutEnabled: true },
		theme: { title: "Sensocto API" },
	});
	for (const path of ["/api/openapi.json", "/api/openapi"])
		app.get(
			path,
			{ config: { permission: "public", audit: { exempt: "no personal data" } }, schema: { hide: true } },
			sender("json"),
		);
	app.get(
		"/swaggerui",
		{ config: { permission: "public", audit: { exempt: "no personal data" } }, schema: { hide: true } },
		(_request, reply) => reply.redirect(PAGE),
	);
	app.get(
		`${PAGE}/errors`,
		{ config: { permission: "public", audit: { exempt: "no personal data" } }, schema: { hide: true } },
		(_request, reply) => reply.type("text/html").send(errorsPage()),
	);
}

const escaped = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** Renders the error catalogue, with the meaning of each error and advice. */
function errorsPage(): string {
	const rows = Object.entries(ERRORS).map(
		([code, { advice, expected, status }]) =>
			`<tr id="${code}"><td><code>${code}</code><td>${status}<td>${escaped(expected)}<td>${escaped(advice)}`,
	);
	return `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>Errors · Sensocto API</title><meta name="color-scheme" content="light dark"><h1>Errors</h1>
<p>An error response contains the code in <code>error</code>, a readable sentence in <code>message</code>, and further data in <code>details</code>.</p>
<table border="1" cellpadding="6"><thead><tr><th scope="col">Code<th scope="col">Status<th scope="col">Meaning<th scope="col">What to do</thead>
<tbody>${rows.join("\n")}</tbody></table></html>`;
}
