import { UPGRADE_CHANGES } from "../apps/server/src/infrastructure/upgrades/upgrade-changes.ts";
import { queryDatabase } from "../apps/server/test/harness/query-database.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { SIMULATOR_ENABLED: "false" } });

test("the dashboard lists what an upgrade has changed, until that is marked as done", async ({
	page,
	platform,
}) => {
	const card = page.getByTestId("upgrade-card");
	await page.goto("/admin/dashboard");
	await expect(page.getByTestId("checks-card")).toBeVisible();
	await expect(card).toBeHidden();

	await queryDatabase(
		platform.dataDir,
		`insert into sensors (id, external_id, name, sensor_type, provenance)
			select gen_random_uuid(), 'garage/' || n, 'Garage', 'meter', 'real' from generate_series(100, 249) n;
		insert into upgrade_report (kind, sensor_id, attribute_id, detail)
			select 'single_destination', external_id, 'power', external_id || '/number/power' from sensors where name = 'Garage';
		insert into upgrade_report (kind, setting) values ('single_topic', 'MQTT_PORT')`,
	);
	await page.reload();
	const { step, summary } = UPGRADE_CHANGES.single_destination;
	const change = card.getByRole("article", { name: summary.pattern });
	await expect(change).toContainText(step.pattern);
	await expect(change).toContainText("100 of 150");
	await change.getByRole("button", { name: "Show more" }).click();
	await expect(change.getByRole("listitem")).toHaveCount(150);
	await expect(change.getByRole("link").last()).toHaveAttribute("href", "/sensors/garage%2F249");

	await change.getByRole("button", { name: "Mark as done" }).click();
	await page.getByTestId("confirm").click();
	await expect(change).toBeHidden();
	await page.reload();
	await expect(card.getByRole("listitem")).toHaveText(["MQTT_PORT"]);
});
