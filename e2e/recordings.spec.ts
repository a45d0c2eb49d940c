import { lobby } from "./fixtures/lobby.ts";
import { expect, test } from "./fixtures/test.ts";

const HEART = { heartrate: { attribute_type: "heartrate", sampling_rate: 2 } };

test("a recording can be renamed, replayed as live sensors, opened and played back", async ({
	page,
	device,
}) => {
	for (const name of ["Nele", "Ove"]) {
		const belt = await device({ id: `rec-${name.toLowerCase()}`, name, attributes: HEART });
		belt.play("heartrate", (i) => 60 + (i % 9));
	}
	await page.goto(lobby("rec-"));
	await page.getByTestId("record").click();
	await page.getByTestId("record-start").click();
	const stop = page.getByTestId("record-stop");
	await expect(stop).toContainText(/[2-9](\.\d)? s/);
	await stop.click();
	await expect(page.getByTestId("recorded")).toHaveAttribute("href", /^\/reports\//);
	const report = await page.getByTestId("recorded").getAttribute("href");

	await page.goto("/recordings");
	// Other tests have sessions on the same server.
	const recording = page.getByTestId("recording").filter({ has: page.locator(`a[href="${report}"]`) });
	await expect(recording).toContainText("2 sensors");
	const name = recording.getByLabel("Name");
	await expect(name).toHaveValue(/^Lobby, /);
	await name.fill("First evening");
	await name.press("Enter");
	await page.reload();
	await expect(name).toHaveValue("First evening");

	await recording.getByTestId("play-live").click();
	await page.getByTestId("play-live-loop").check();
	await page.getByTestId("play-live-start").click();
	const playing = page.getByTestId("replaying");
	await expect(playing).toContainText(/First evening.*Nele \(replay\).*looping/s);
	await playing.getByRole("link", { name: "Nele (replay)" }).click();
	await expect(page.getByTestId("attribute-heartrate")).toContainText(/6\d bpm/);
	await expect(page.getByLabel("About this sensor")).toContainText(/live.*replayed/s);
	await playing.getByTestId("replaying-stop").click();
	await expect(page.getByText("This replay has ended")).toBeVisible();
	await page.getByRole("link", { name: "See my recordings" }).click();

	await recording.getByRole("link", { name: "Open" }).click();
	await expect(page.getByTestId("report-person").first()).toContainText("Too short");
	await page.getByRole("link", { name: "View signals" }).click();
	await expect(page.getByTestId("trend")).toHaveCount(2);
	await expect(page.getByTestId("panel-value").first()).toContainText(/6\d bpm/);

	await page.getByTestId("replay-speed").selectOption({ label: "4 ×" });
	await expect(page.getByTestId("time-live")).toHaveAttribute("aria-pressed", "false");
	await page.getByTestId("replay").click();

	// At four times the speed, playback catches up with the present.
	await expect(page.getByTestId("time-live")).toHaveAttribute("aria-pressed", "true");
});

test("a recording replays without its deleted sensor, and deleting it allows a new recording", async ({
	page,
	platform,
}) => {
	const send = (id: string) => platform.api(`/api/sensors/${id}/data`, "POST", { heartrate: 70 });
	for (const id of ["twice-stays", "twice-goes"]) await send(id);
	await page.goto(lobby("twice-"));
	await expect(page.getByTestId("tile")).toHaveCount(2);
	await page.getByTestId("time-freeze").click();
	await page.getByTestId("record").click();
	await page.getByTestId("record-start").click();
	await expect(page.getByTestId("record-stop")).toBeVisible();
	await expect(page.getByTestId("time-live")).toHaveAttribute("aria-pressed", "true");
	await send("twice-stays");
	await platform.api("/api/sensors/twice-goes", "DELETE");

	// Other tests record the lobby of the same server.
	const { recordings } = await platform.api<{ recordings: { id: string; sensors: string[] }[] }>(
		"/api/recordings",
	);
	const { id } = recordings.find(({ sensors }) => sensors.includes("twice-stays"))!;
	await platform.api(`/api/recordings/${id}`, "PATCH", { name: "Twice" });

	const other = await page.context().newPage();
	await other.goto("/recordings?q=Twice");
	await other.getByTestId("play-live").click();
	await other.getByTestId("play-live-loop").check();
	await other.getByTestId("play-live-start").click();
	await other.getByTestId("replaying-stop").click();
	await other.getByRole("button", { name: /^Delete/ }).click();
	await other.getByTestId("confirm").click();
	await expect(other.getByTestId("recording")).toHaveCount(0);
	await page.getByTestId("record-stop").click();
	await expect(page.getByTestId("record")).toBeVisible();
});
