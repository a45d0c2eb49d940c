<script lang="ts">
import BoardChoice from "../../features/boards/board-choice.svelte";
import { tabBoard } from "../../features/boards/tab-board.svelte.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { directory } from "../../stores/directory.svelte.ts";
import { sharingNow } from "../../stores/sharing-now.svelte.ts";
import Loading from "../../ui/loading.svelte";
import BoardSignals from "./board-signals.svelte";
import BoardStatus from "./board-status.svelte";
import RawLines from "./raw-lines.svelte";

const board = $derived(tabBoard.connection);
const sensor = $derived(board?.sensorId === undefined ? undefined : directory.get(board.sensorId));
</script>

<PageHeader title={sensor?.sensor_name ?? board?.name ?? "Connect a board"} time={sensor !== undefined} />

<div class="page vstack gap-3.5">
	{#if board}
		{#key board}
			<BoardStatus {board} />
			<div class="grid grid-cols-1 items-start gap-3.5 min-[1100px]:grid-cols-[minmax(0,2fr)_minmax(0,3fr)]">
				<BoardSignals {board} {sensor} />
				<RawLines {board} />
			</div>
		{/key}
	{:else if sharingNow.hasBoard}
		<Loading />
	{:else}
		<section class="card-surface vstack mx-auto w-full max-w-215 gap-2.5 p-4">
			<p class="text-soft">
				Connect an Arduino or another board that prints numbers. Its program needs no changes.
			</p>
			<BoardChoice />
		</section>
	{/if}
</div>
