<script lang="ts">
import { word } from "../../text/word.ts";
import { currentTrigger } from "./trigger.ts";

interface Props {
	title: string;
	loss: string;
	action: string;
	end: (isConfirmed: boolean) => void;
}

const { title, loss, action, end }: Props = $props();

const id = $props.id();
let dialog: HTMLDialogElement;

$effect(() => dialog.showModal());

function reply(isConfirmed: boolean): void {
	// The rest of a double click must not reach the page below.
	currentTrigger();
	// Unlike a removal, this returns the focus.
	dialog.close();
	end(isConfirmed);
}
</script>

<dialog
	class="modal"
	role="alertdialog"
	aria-labelledby="{id}-title"
	aria-describedby="{id}-loss"
	bind:this={dialog}
	onclose={() => end(false)}
>
	<div class="modal-box vstack gap-3 border border-line bg-surface-1 wrap-anywhere">
		<h2 id="{id}-title">{title}</h2>
		<p id="{id}-loss" class="text-soft">{loss}</p>
		<div class="modal-action mt-2 flex-wrap">
			<button type="button" class="btn" onclick={() => reply(false)}>Cancel</button>
			<button type="button" class="btn btn-error h-auto" data-testid="confirm" onclick={() => reply(true)}>
				<!-- The build does not translate "Delete" in a script, where it may name a key. -->
				{word(action)}
			</button>
		</div>
	</div>
</dialog>
