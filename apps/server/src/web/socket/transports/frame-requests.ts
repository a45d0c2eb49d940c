import { isUtf8 } from "node:buffer";
import { unstorableText } from "../../../infrastructure/database/storable-json.ts";
import type { TypedApp } from "../../../infrastructure/typed-app.ts";
import { isOriginAllowed } from "../../../policy/origin.ts";

const NEWLINE = 0x0a;

/** Configures routes that receive frames in request bodies, with CORS for the allowed origins. */
export function acceptFrameBodies(app: TypedApp, allowedOrigins: readonly string[]): void {
	app.removeAllContentTypeParsers();
	app.addContentTypeParser<Buffer>("*", { parseAs: "buffer" }, (_request, body, done) =>
		done(isUtf8(body) ? null : unstorableText(), body),
	);
	app.addHook("onRequest", async (request, reply) => {
		const { origin } = request.headers;
		reply.header("cache-control", "no-store");
		if (origin === undefined || !isOriginAllowed(request.raw, allowedOrigins)) return;
		reply.header("access-control-allow-origin", origin).header("vary", "origin");
		reply.header("access-control-allow-headers", "content-type, x-phoenix-authtoken");
	});
}

/** Yields the frames of a body, one per line. */
export function* framesOf(body: unknown): Generator<Buffer> {
	if (!(body instanceof Buffer)) return;
	for (let at = 0; at < body.length;) {
		const newline = body.indexOf(NEWLINE, at);
		const end = newline < 0 ? body.length : newline;
		if (end > at) yield body.subarray(at, end);
		at = end + 1;
	}
}
