import path from "node:path";
import helmet from "@fastify/helmet";
import fastifyStatic from "@fastify/static";
import type { FastifyReply } from "fastify";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

const CONTENT_SECURITY_POLICY = {
	"default-src": ["'self'"],
	"img-src": ["'self'", "data:", "blob:"],
	// 3D scenes are parsed by WebAssembly, in workers that the library creates from blob URLs.
	"script-src": ["'self'", "'wasm-unsafe-eval'"],
	"worker-src": ["'self'", "blob:"],
	"connect-src": ["'self'", "data:"],
	// Room media comes from this origin, or from another one once a user has requested it.
	"media-src": ["'self'", "blob:", "https:"],
	"frame-src": ["'self'", "https://www.youtube-nocookie.com"],
	"object-src": ["'none'"],
	"frame-ancestors": ["'self'"],
	"base-uri": ["'self'"],
	"form-action": ["'self'"],
};

/** Restricts what pages may load. @param relays URLs of the Iroh relays on other hosts, to which they may connect. */
export async function addSecurityHeaders(
	app: TypedApp,
	relays: readonly string[] = [],
	tileUrl?: string,
): Promise<void> {
	const directives = structuredClone(CONTENT_SECURITY_POLICY);
	if (tileUrl !== undefined) directives["img-src"].push(new URL(tileUrl).origin);
	for (const relay of relays) {
		const { origin } = new URL(relay);
		directives["connect-src"].push(origin, origin.replace("http", "ws"));
	}
	await app.register(helmet, {
		contentSecurityPolicy: { useDefaults: false, directives },
		referrerPolicy: { policy: "strict-origin-when-cross-origin" },
		strictTransportSecurity: false,
	});
}

/** Lets any site frame a response. Only a page that has no control and uses no cookie may be sent like this. */
export function allowFraming(reply: FastifyReply): void {
	const policy = String(reply.getHeader("content-security-policy"));
	// A wildcard would exclude a page that was opened from a file.
	reply.header("content-security-policy", policy.replace(/frame-ancestors [^;]*;?/, ""));
	reply.header("referrer-policy", "no-referrer");
	reply.raw.removeHeader("x-frame-options");
}

/** Serves the files of the built web UI. */
export async function serveWebFiles(app: TypedApp, webDist: string): Promise<void> {
	await app.register(fastifyStatic, {
		root: webDist,
		preCompressed: true,
		setHeaders: (response, file) => {
			const immutable = file.includes(`${path.sep}assets${path.sep}`);
			response.header("cache-control", immutable ? "public, max-age=31536000, immutable" : "no-cache");
		},
	});
}
