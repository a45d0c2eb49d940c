import { expect, it } from "vitest";
import { useAdminAccess, withAdminAccess } from "./admin-access.ts";

it("requests admin access only for the opened sensor, and only while it is open", () => {
	const own = ["/api/sensors/a%20b", "/api/sensors/a%20b/extent?x=1", "/api/export?sensors=a+b"];
	const others = ["/api/sensors", "/api/sensors/a%20bc", "/api/export?sensors=a+b&sensors=c", "/api/rooms"];
	const close = useAdminAccess("a b");
	expect(own.map(withAdminAccess)).toEqual([
		"/api/sensors/a%20b?shared_only=false",
		"/api/sensors/a%20b/extent?x=1&shared_only=false",
		"/api/export?sensors=a+b&shared_only=false",
	]);
	expect(withAdminAccess("/api/export?sensors=a+b&sensors=")).toContain("shared_only=false");
	expect(others.map(withAdminAccess)).toEqual(others);
	close();
	expect(own.map(withAdminAccess)).toEqual(own);
});
