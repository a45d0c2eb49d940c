import { expect, it } from "vitest";
import { viewKey, viewsIn } from "./browser-views.ts";

it("finds the views in a stored object", () => {
	const views = viewsIn({
		other: "/compare",
		"view:Run 10": "/compare?w=60",
		"view:Run 2": "/sensors/a%2Fb",
	});
	expect(views).toEqual([
		{ name: "Run 10", href: "/compare?w=60" },
		{ name: "Run 2", href: "/sensors/a%2Fb" },
	]);
});

it.each(["//example.org/compare", "javascript:void 0", "/sensors/../api/me", "/settings", 7])(
	"ignores the link %s",
	(href) => {
		expect(viewsIn({ [viewKey("View")]: href })).toEqual([]);
	},
);
