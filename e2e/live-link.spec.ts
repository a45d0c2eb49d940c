import { once } from "node:events";
import { createServer } from "node:http";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: {}, viewport: { width: 1280, height: 800 } });

const signal = (attribute_id: string, more: object) => ({
	sensor_id: "Barn",
	attribute_id,
	width: 2,
	...more,
});

test("a live link shows a view on a phone and in another site's frame, until it is revoked", async ({
	browser,
	page,
	platform,
}) => {
	const send = (level: number) =>
		platform.api("/api/sensors/Barn/data", "POST", { level, door: "open", secret: 1 });
	const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
	await send(417);
	const lanes = [
		signal("level", { show: "gauge", title: "Tank", min: 0, max: 1_000 }),
		signal("level", { show: "value", title: "Half", filter: "x / 2" }),
		signal("level", {}),
		signal("door", { show: "value" }),
	];
	const { view } = await platform.api("/api/views", "POST", { name: "Farm <b>", window_ms: null, lanes });
	await page.goto(`/views/${view.id}`);
	await press("Share live");
	await expect(page.getByTestId("link-lanes").getByRole("listitem")).toHaveText([
		"Tank",
		/^Half Only results/,
		/Barn: level/i,
		/Barn: door/i,
	]);
	expect(await graveFindings(page)).toEqual([]);
	await press("Create link");
	await expect(page.getByTestId("qr-code")).toBeVisible();
	const url = (await page.getByTestId("live-url").getAttribute("href"))!;
	const html = await page.getByTestId("live-frame").textContent();
	await press("Close");

	const visitor = await browser.newContext({ viewport: { width: 360, height: 740 } });
	const phone = await visitor.newPage();
	const requests: string[] = [];
	phone.on("request", (request) => requests.push(new URL(request.url()).pathname));
	await phone.goto(url);
	await expect(phone.getByRole("heading", { level: 1 })).toHaveText("Farm <b>");
	await expect(phone.getByRole("article", { name: "Tank" })).toContainText("417");
	await expect(phone.getByRole("article", { name: "Half (filtered)" })).toContainText(/20[89]/);
	await expect(phone.getByRole("article", { name: "Door" })).toContainText("open");
	await expect(phone.getByRole("link")).toHaveCount(0);
	expect(await graveFindings(phone)).toEqual([]);

	const blog = createServer((_, response) => response.setHeader("content-type", "text/html").end(html));
	await once(blog.listen(0, "127.0.0.1").unref(), "listening");
	const reader = await visitor.newPage();
	// Another host name makes it another site.
	await reader.goto(`http://${url.includes("localhost") ? "127.0.0.1" : "localhost"}:${blog.address().port}`);
	const framed = reader.frameLocator("iframe").getByRole("article", { name: "Tank" });
	await expect(framed).toContainText("417");

	await platform.halt("SIGKILL");
	await expect(phone.getByText("No connection")).toBeVisible();
	await platform.launch();
	await send(640);
	await expect(framed).toContainText("640", { timeout: 60_000 });
	await expect(phone.getByRole("article", { name: "Half (filtered)" })).toContainText("320", {
		timeout: 60_000,
	});
	expect(requests.filter((path) => path.startsWith("/api"))).toEqual([]);
	expect(phone.url()).toBe(url);

	await page.goto(`/views/${view.id}?lanes=Barn/secret`);
	await press("Save changes");
	await expect(page.getByRole("alertdialog").or(page.getByRole("dialog"))).toContainText("live link");
	await press("Cancel");
	await page.goto("/sensors/Barn");
	await expect(page.getByTestId("live-link-note")).toContainText(/Farm <b> shows Tank, Half.*Last opened/s);

	await platform.api("/api/sensors/Barn/pause", "POST");
	await expect(phone.getByText("No signals are shared at the moment")).toBeVisible();
	await page.goto("/my-data");
	await press("Show again");
	await expect(phone.getByRole("article", { name: "Tank" })).toContainText("640");
	await press("Revoke");
	await page.getByTestId("confirm").click();
	await expect(phone.getByText("This link does not work")).toBeVisible();
	await expect(phone.getByRole("article")).toHaveCount(0);
	await visitor.close();
	blog.close();
});
