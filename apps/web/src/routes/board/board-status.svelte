<script lang="ts">
import { BAUD_RATES } from "@sensocto/boards";
import type { BoardConnection } from "../../features/boards/board-connection.svelte.ts";
import { choiceProblem, inputProblem, linkProblem } from "../../features/boards/board-text.ts";
import { tabBoard } from "../../features/boards/tab-board.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { numberText } from "../../text/number-text.ts";
import Problem from "../../ui/problem.svelte";

const { board }: { board: BoardConnection } = $props();

const RATES = [...BAUD_RATES].sort((a, b) => a - b);

const isUsb = $derived(board.identity.transport === "usb");
const problem = $derived(linkProblem(board));
let choiceError = $state("");

function status(): string {
	if (board.state === "connecting") return "Connecting …";
	if (board.state !== "open" || board.refusal !== "") return "Not connected";
	if (session.announced) return `No connection: ${numberText(board.pendingSamples, 0)} samples queued`;
	if (board.isSearching) return `The output is unreadable. Trying ${board.baudRate} baud …`;
	return isUsb ? `Connected at ${board.baudRate} baud` : "Connected by Bluetooth";
}

function chooseAgain(): void {
	choiceError = "";
	tabBoard.choose(board.identity.transport).catch((error: unknown) => {
		choiceError = choiceProblem(error, isUsb);
	});
}
</script>

<section class="card-surface vstack gap-2 px-4 py-3" aria-label="Connection">
	<div class="cluster gap-2">
		<p class="flex-[1_1_240px] font-semibold" role="status" data-testid="board-status">{status()}</p>
		{#if isUsb}
			<label class="hstack gap-2">
				<span class="whitespace-nowrap text-soft">Baud rate</span>
				<select
					class="select select-sm w-34"
					value={board.settings.chosenRate ?? ""}
					onchange={({ currentTarget: { value } }) =>
						board.chooseRate(value === "" ? undefined : Number(value))}
				>
					<option value="">Automatic</option>
					{#each RATES as rate (rate)}
						<option value={rate}>{rate}</option>
					{/each}
				</select>
			</label>
		{/if}
		<div class="cluster gap-2">
			{#if board.signals.length > 0}
				<button type="button" class="btn btn-sm" onclick={tabBoard.useNewSensor}>New sensor</button>
			{/if}
			<button type="button" class="btn btn-sm phone:min-w-16" onclick={tabBoard.stop}>Stop</button>
		</div>
	</div>
	{#if problem}
		<Problem message={choiceError || problem} />
		<button type="button" class="btn justify-self-start" onclick={chooseAgain}>Select the board</button>
	{:else if board.refusal}
		<Problem message={board.refusal} />
		<button type="button" class="btn justify-self-start" onclick={tabBoard.retry}>Try again</button>
	{:else}
		{#each board.problems as code (code)}
			<p class="text-warn" role="alert">{inputProblem(code, board.baudRate)}</p>
		{/each}
	{/if}
	{#if board.lostSamples > 0}
		<p class="text-warn">{numberText(board.lostSamples, 0)} samples could not be stored.</p>
	{/if}
</section>
