import { expect, it, onTestFinished } from "vitest";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

it("reports and lists the sensors beyond the 10 000 most recent, to those who may see them", async () => {
	const first = await TestServer.launch();
	await queryDatabase(
		first.dataDir,
		`insert into sensors (id, external_id, name, sensor_type, provenance, visibility, last_seen_at)
		select gen_random_uuid(), 's-' || n, 'Strap ' || n, 'strap', 'real', case n when 10150 then 'public' else 'private' end,
			now() - n * interval '1 min' from generate_series(1, 10150) n`,
	);
	await first.process.stop(60_000);
	const server = await TestServer.launch({ DATA_DIR: first.dataDir });
	onTestFinished(async () => void (await server.stop()));
	type List = { sensors: { sensor_id: string }[]; next: string | null; omitted?: number };
	const get = async (url: string, headers = {}) => (await server.request(url, { headers })).body as List;
	const idsOf = ({ sensors }: List) => sensors.map(({ sensor_id }) => sensor_id);

	let page = await get("/api/sensors");
	expect(page.omitted).toBe(150);
	const ids = idsOf(page);
	while (page.next !== null) {
		page = await get(page.next);
		ids.push(...idsOf(page));
	}
	expect([ids.length, new Set(ids).size]).toEqual([10_150, 10_150]);
	expect(idsOf(await get("/api/older-sensors?q=strap+10077"))).toEqual(["s-10077"]);
	expect(idsOf(await get("/api/older-sensors?q=%25"))).toEqual([]);

	const signIn = { method: "POST", headers: { "content-type": "application/json" }, body: "{}" };
	const { token } = (await server.request("/api/auth/guest", signIn)).body as { token: string };
	const guest = { authorization: `Bearer ${token}` };
	expect(await get("/api/sensors", guest)).toMatchObject({ sensors: [], omitted: 1 });
	expect(idsOf(await get("/api/older-sensors", guest))).toEqual(["s-10150"]);
}, 180_000);
