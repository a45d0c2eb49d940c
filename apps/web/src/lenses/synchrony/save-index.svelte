<script lang="ts">
import Download from "@lucide/svelte/icons/download";
import { DAY_MS, type SynchronyKind, typeOfAttribute } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { downloadCsv } from "../../charts/csv/download-csv.ts";
import { session } from "../../stores/session.svelte.ts";
import { indexSeries } from "./stored-index.svelte.ts";

interface Props {
	kind: SynchronyKind;
	/** The room whose index is saved. Undefined for the lobby. */
	roomId: string | undefined;
	/** Heading of the comparison. */
	title: string;
}

const { kind, roomId, title }: Props = $props();

/** Duration of the export: long enough for an evening, and short enough for the file to open quickly. */

let message = $state("");
const attempt = new Attempt();

async function save(): Promise<void> {
	message = "Loading the index …";
	const { attributeId: id, sensorId } = indexSeries(kind, roomId);
	const now = session.serverNow();
	message = await downloadCsv(
		{ sensor_id: sensorId, sensor_name: title, source: null },
		{ attribute_id: id, unit: null, derived_from: null, provenance: "derived" },
		typeOfAttribute({ attribute_id: id, attribute_type: id }),
		now - DAY_MS,
		now,
	);
}
</script>

<p>
	<button
		type="button"
		class="btn btn-ghost btn-sm text-link font-normal"
		data-testid="sync-csv"
		onclick={() => attempt.run(save)}
	>
		<Download size={16} aria-hidden="true" />CSV of the last 24 hours
	</button>
	<span class="text-caption" role="status">{message}</span>
</p>
