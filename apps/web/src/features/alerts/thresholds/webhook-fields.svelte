<script lang="ts">
import { fillWebhookBody, WEBHOOK_PLACEHOLDERS, type WebhookValues } from "@sensocto/protocol";
import Problem from "../../../ui/problem.svelte";
import type { WebhookDraft } from "./webhook-draft.svelte.ts";
import { WEBHOOK_PRESETS } from "./webhook-presets.ts";

interface Props {
	draft: WebhookDraft;
	/** The values for the preview. */
	example: Pick<WebhookValues, "sensor" | "signal" | "unit" | "value">;
}

const { draft, example }: Props = $props();
const placeholders = WEBHOOK_PLACEHOLDERS.map((name) => `{{${name}}}`).join(" ");
const time = new Date().toISOString();
const values = $derived({
	...example,
	time,
	event: "raised",
	title: `Alarm: ${example.sensor}`,
	message: "The description of the alarm appears here.",
	link: `${location.origin}/alarms`,
});
</script>

<div class="grid grid-cols-1 gap-2.5 mt-2.5">
	<label class="field">
		Webhook URL
		<input class="input" type="url" name="webhook" placeholder="https://…" bind:value={draft.url}>
	</label>
	<label class="field">
		<span>Webhook format</span>
		<select class="select" bind:value={draft.choice}>
			<option value="auto">Detect from the URL</option>
			{#each ["Slack", "Discord", "ntfy", "JSON"] as name (name)}
				<option value={name.toLowerCase()}>{name}</option>
			{/each}
			{#each Object.keys(WEBHOOK_PRESETS) as name (name)}
				<option value={name}>{name}</option>
			{/each}
			<option value="custom">Custom body</option>
		</select>
	</label>
	{#if draft.isChat}
		<label class="hstack gap-2.5 touch-target">
			<input type="checkbox" class="checkbox" bind:checked={draft.isGrouped}>
			<span>Combine the messages of an outage</span>
		</label>
	{/if}
	{#if draft.body !== null}
		<label class="field">
			<span>Body (JSON)</span>
			<textarea
				class="textarea w-full font-mono"
				rows="7"
				spellcheck="false"
				autocapitalize="off"
				bind:value={draft.body}
			></textarea>
		</label>
		<small class="text-muted">Placeholders: {placeholders}</small>
		{#if draft.bodyProblem === null}
			<figure>
				<figcaption>Preview with example values</figcaption>
				<pre
					class="text-muted text-xs whitespace-pre-wrap wrap-anywhere"
					data-testid="webhook-preview"
				>{JSON.stringify(fillWebhookBody(draft.body, values), null, 2)}</pre>
			</figure>
		{/if}
	{/if}
	{#if draft.url !== "" || draft.headers !== ""}
		<label class="field">
			<span>Headers (optional, one per line)</span>
			<textarea
				class="textarea w-full font-mono"
				rows="2"
				spellcheck="false"
				autocapitalize="off"
				placeholder="X-Api-Key: secret"
				bind:value={draft.headers}
			></textarea>
		</label>
	{/if}
	<Problem message={draft.problem} />
</div>
