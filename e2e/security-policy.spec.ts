import { ROOM_ROUTES, ROUTES } from "./fixtures/routes.ts";
import { expect, test } from "./fixtures/test.ts";

/** Expected CSP sources. The 3D scene loader needs WebAssembly and `data:` URLs. */
const SOURCES = {
	"default-src": "'self'",
	"script-src": "'self' 'wasm-unsafe-eval'",
	"connect-src": "'self' data:",
	"object-src": "'none'",
};

test("every page has a strict Content Security Policy", async ({ platform, request }) => {
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Choir" });
	for (const route of [...ROUTES, ...ROOM_ROUTES]) {
		const path = route.replace(":id", room.id);
		const policy = (await request.get(path)).headers()["content-security-policy"] ?? "";
		const directives = policy.split(";").map((directive) => directive.trim());
		for (const [name, sources] of Object.entries(SOURCES))
			expect(directives, path).toContain(`${name} ${sources}`);
		// Only room media may come from other origins, and only when the user starts playback.
		const others = directives.filter((directive) => /^(?!media-src|frame-src).*(\*|https?:)/.test(directive));
		expect(others, path).toEqual([]);
		expect(policy, path).not.toMatch(/'unsafe-|\*/);
	}
});
