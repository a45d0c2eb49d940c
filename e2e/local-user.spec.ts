import { emulatePhone } from "./fixtures/emulated-phone.ts";
import { expect, test } from "./fixtures/test.ts";

test("no page shows the local user a guest's private practice, until the guest shares it", async ({
	browser,
	page,
	platform,
}) => {
	const post = async (path: string, data: object) => (await page.request.post(path, { data })).json();
	const { room } = await post("/api/rooms", { name: "Laptop group" });
	const context = await browser.newContext({ baseURL: platform.url, viewport: { width: 390, height: 844 } });
	await emulatePhone(context);
	const phone = await context.newPage();
	const { token, user } = await (
		await phone.request.post("/api/auth/guest", { data: { name: "Yara" } })
	).json();
	await phone.goto(`/auth/guest/${token.split(":").slice(1).join("/")}`);
	await phone.goto(`/R/${room.join_code}`);
	await phone.getByTestId("measure-breath").check();
	await phone.getByTestId("send").click();
	await expect(phone.getByTestId("stage")).toBeVisible();
	await phone.goto("/");
	await phone.getByTestId("start-practice").click();
	await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
	const latest = async () => (await (await phone.request.get("/api/sessions")).json()).sessions[0];
	await expect.poll(latest).toMatchObject({ participants: [{ name: "Yara" }] });
	const [streamedId] = (await latest()).participants[0].sensors;
	await phone.getByTestId("leave-meeting").click();
	await expect(phone).toHaveURL(/\/reports\//);
	const practice = await latest();
	const [sensorId] = practice.participants[0].sensors;

	const received: Promise<string>[] = [];
	page.on("websocket", (socket) =>
		socket.on("framereceived", ({ payload }) => received.push(Promise.resolve(String(payload)))),
	);
	page.on("response", (response) => {
		// A navigation discards the bodies of the previous page.
		if (response.url().includes("/api/")) received.push(response.text().catch(() => ""));
	});
	async function receivedOn(path: string): Promise<string> {
		await page.goto(path, { waitUntil: "networkidle" });
		await expect(page.getByRole("main")).not.toContainText("Loading");
		return (await Promise.all(received.splice(0))).join("\n");
	}
	const lists = ["/lobby", "/sensors", "/settings", "/sessions", "/people", `/progress?person=${user.id}`];
	for (const path of [...lists, `/rooms/${room.id}`]) {
		const text = await receivedOn(path);
		expect
			.soft(
				[sensorId, streamedId, practice.id].filter((id) => text.includes(id)),
				path,
			)
			.toEqual([]);
	}
	for (const path of [`/api/rooms/${practice.room_id}`, `/api/reports/${practice.id}`])
		expect((await page.request.get(path)).status(), path).toBe(404);

	await phone.request.put(`/api/rooms/${room.id}/practice`, { headers: { origin: platform.url } });
	// On a busy machine, the network can be idle before the page requests the report.
	await page.goto(`/reports/${practice.id}`);
	await expect.poll(async () => (await Promise.all(received)).join()).toContain(sensorId);
	await context.close();
});
