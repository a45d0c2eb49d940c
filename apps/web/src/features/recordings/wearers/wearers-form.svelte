<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import type { Recording } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { wearerApi } from "../../../api/wearer-api.ts";
import Problem from "../../../ui/problem.svelte";
import { WearerChoices } from "./wearer-choices.svelte.ts";
import WearerFields from "./wearer-fields.svelte";
import WearerNote from "./wearer-note.svelte";

interface Props {
	recording: Pick<Recording, "id" | "room_id"> & { readonly wearers?: Readonly<Recording["wearers"]> };
	/** The user's own sensors. */
	sensors: readonly SensorSummary[];
	saved: () => unknown;
	close: () => void;
}

/** Changes the wearers of a session or recording that has started. */
const { recording, sensors, saved, close }: Props = $props();

const attempt = new Attempt();
const choices = untrack(() => new WearerChoices(recording.room_id, attempt, recording.wearers));

function save(): Promise<void> {
	const changes = sensors.flatMap(({ sensor_id }) => {
		const before = recording.wearers?.find((each) => each.sensor_id === sensor_id);
		const [after] = choices.assignments([sensor_id]);
		const isSame = (before?.user_id ?? before?.name) === (after?.user_id ?? after?.name);
		return isSame ? [] : [{ after, before, sensor_id }];
	});
	const question = {
		title: "Change the wearer?",
		loss: "The earlier wearer loses these signals and their results, from the start. The room can read the signals of a sensor without a wearer, if you share it.",
		action: "Change wearer",
	};
	async function store(): Promise<void> {
		for (const { after, sensor_id } of changes)
			await (after
				? wearerApi.assign(sensor_id, recording.id, after)
				: wearerApi.unassign(sensor_id, recording.id));
		await saved();
		close();
	}
	return attempt.run(store, { question: changes.some(({ before }) => before) ? question : undefined });
}
</script>

<form onsubmit={save}>
	<h2>Wearers</h2>
	<WearerFields {sensors} {choices} />
	<WearerNote />
	<Problem message={attempt.problem} />
	<div class="modal-action m-0 flex-wrap">
		<button type="button" class="btn" onclick={close}>Cancel</button>
		<button type="submit" class="btn btn-primary">Save</button>
	</div>
</form>
