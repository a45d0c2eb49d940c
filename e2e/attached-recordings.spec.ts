import { gunzipSync } from "node:zlib";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

test.use({ settings: WITH_ACCOUNTS });

test("a person attaches their part of a session, which can be downloaded, imported, replayed and removed", async ({
	page,
	platform,
}) => {
	await signIn(page, "attaching@example.org", "/rooms");
	const send = async (method: string, path: string, data: object = {}) => {
		const response = await page.request.fetch(path, { method, data, headers: { origin: platform.url } });
		expect(response.ok(), await response.text()).toBe(true);
		return response.json();
	};
	const { room } = await send("POST", "/api/rooms", { name: "Choir" });
	const { token } = await send("POST", "/api/me/tokens", { name: "belt" });
	const data = `/api/sensors/attached-belt/data?sensor_name=Belt&token=${token}`;
	const at = `/api/rooms/${room.id}`;
	await send("POST", data, { heartrate: 60 });
	await send("POST", `${at}/sensors/attached-belt`);
	const { session } = await send("POST", `${at}/sessions`, { name: "Übung", plan: [{ name: "Rest" }] });
	for (const heartrate of [61, 62, 63]) await send("POST", data, { heartrate });
	await send("PATCH", `${at}/sessions/${session.id}`, { ended: true });

	await page.goto(`/reports/${session.id}`);
	await page.getByTestId("attach").click();
	await expect(page.getByRole("dialog")).toContainText(
		"Copies on other servers, downloads and imports cannot be taken back.",
	);
	expect(await graveFindings(page)).toEqual([]);
	await page.getByRole("button", { name: "Attach", exact: true }).click();
	await expect(page.getByText("Attached. The room lists it under Sessions.")).toBeVisible();

	await page.getByRole("link", { name: "Open room" }).click();
	await page.getByTestId("sessions").click();
	const row = page.getByTestId("attached");
	const download = page.waitForEvent("download");
	await row.getByRole("button", { name: "Download" }).click();
	expect((await download).suggestedFilename()).toBe("Ubung.ndjson.gz");
	await row.getByRole("button", { name: "Import" }).click();
	await expect(row.getByRole("link")).toHaveText("Belt");
	expect(await graveFindings(page)).toEqual([]);
	await row.getByTestId("play-live").click();
	await page.getByTestId("play-live-loop").check();
	await page.getByTestId("play-live-start").click();
	await expect(page.getByTestId("play-live-start")).toHaveCount(0);
	const { replays } = await (await page.request.get("/api/replays")).json();
	expect(replays).toMatchObject([{ name: "Übung" }]);
	await send("DELETE", `/api/replays/${replays[0].id}`);

	await row.getByRole("button", { name: "Remove" }).click();
	await page.getByTestId("confirm").click();
	await expect(row).toHaveCount(0);
	await page.getByTestId("attach").click();
	await page.getByRole("button", { name: "Attach", exact: true }).click();
	await expect(row).toHaveCount(1);
});

test("a person attaches an imported file with all of its samples", async ({ page, platform }) => {
	await signIn(page, "attaching-import@example.org", "/rooms");
	const post = async (path: string, options: object) => {
		const response = await page.request.post(path, { ...options, headers: { origin: platform.url } });
		expect(response.ok(), await response.text()).toBe(true);
		return response.json();
	};
	const rows = [1, 2, 3].map((second) => `2024-03-01T10:00:0${second}Z,7${second}.5`);
	const file = {
		name: "walk.csv",
		mimeType: "text/csv",
		buffer: Buffer.from(["time,heartrate", ...rows, ""].join("\n")),
	};
	await post("/api/imports", { multipart: { sensor: "attached-walk", file } });
	const { room } = await post("/api/rooms", { data: { name: "Lab" } });
	const at = `/api/rooms/${room.id}`;
	await post(`${at}/sensors/attached-walk`, { data: { history: "all" } });

	await page.goto(`/rooms/${room.id}`);
	await page.getByTestId("sessions").click();
	await page.getByTestId("attach").click();
	await page.getByRole("button", { name: "Attach", exact: true }).click();
	await expect(page.getByTestId("attached")).toHaveCount(1);

	const { recordings } = await (await page.request.get(`${at}/recordings`)).json();
	const response = await page.request.get(`${at}/recordings/${recordings[0].id}/file`);
	expect(String(gunzipSync(await response.body())).match(/\b7\d\.5\b/g)).toEqual(["71.5", "72.5", "73.5"]);
});
