import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { findProgram } from "@sensocto/testkit";
import { launchBareNginx } from "../apps/server/test/harness/launch-proxy.ts";
import { CHROMIUM_ARGS, chromiumPath } from "./fixtures/chromium.ts";
import { expect, test } from "./fixtures/test.ts";

// Both names lead to loopback. The browser sends no `Sec-Fetch-Site` to them, as to any host without HTTPS.
const HOSTS = "--host-resolver-rules=MAP *.example 127.0.0.1, MAP pi.lan 127.0.0.1";
test.use({
	settings: { AUTH_MODE: "" },
	launchOptions: { executablePath: chromiumPath(), args: [...CHROMIUM_ARGS, HOSTS] },
});

test("another site cannot lock the local user out", async ({ context, platform }) => {
	const page = await context.newPage();
	await page.goto(platform.url);
	await page.evaluate(async () => {
		await navigator.serviceWorker.register("/service-worker.js");
		await navigator.serviceWorker.ready;
	});
	const site = createServer((_request, response) => {
		response.setHeader("content-type", "text/html").end(`<a href="${platform.url}/lobby">Sensocto</a>`);
	});
	await once(site.listen(0, "127.0.0.1"), "listening");
	try {
		await page.goto(`http://news.example:${(site.address() as AddressInfo).port}/`);
		await page.evaluate(async (port) => {
			for (const host of ["127.0.0.1", "localhost", "pi.lan"]) {
				const url = `http://${host}:${port}/api/me`;
				const socket = new WebSocket(`ws://${host}:${port}/socket/websocket`);
				const image = Object.assign(new Image(), { src: url });
				await Promise.allSettled([
					new Promise((resolve) => socket.addEventListener("close", resolve)),
					image.decode(),
					fetch(url, { mode: "no-cors" }),
					fetch(url, { mode: "no-cors", method: "POST", body: "{}" }),
					fetch(url, { headers: { "sensor-ids": "listed" } }),
				]);
			}
		}, new URL(platform.url).port);
		await page.getByRole("link").click();
		await expect(page.getByRole("link", { name: "Rooms" }).first()).toBeVisible();
	} finally {
		site.close();
	}
	expect(await platform.api("/api/me")).toMatchObject({ user: { role: "admin" } });
});

test("a visit through a bare proxy closes the server, and the printed link signs in", async ({
	context,
	platform,
}) => {
	test.skip(findProgram("nginx") === undefined, "nginx is not installed");
	await platform.api("/api/rooms", "POST", { name: "Tuesday" });
	const proxy = await launchBareNginx(Number(new URL(platform.url).port));
	const page = await context.newPage();
	try {
		await page.goto(proxy.url.replace("127.0.0.1", "sensors.example"));
		await expect(page.getByTestId("exposed-notice")).toBeVisible();
	} finally {
		await proxy.stop();
	}
	await page.goto(await platform.printed(/(http:\S+lvn-auth\S+)/));
	await expect(page.getByTestId("checks-banner")).toContainText("opened at http://sensors.example");
	await page.goto("/rooms");
	await expect(page.getByText("Tuesday")).toBeVisible();
});
