<script lang="ts">
import ListChecks from "@lucide/svelte/icons/list-checks";
import Trash2 from "@lucide/svelte/icons/trash-2";
import { Attempt } from "../../api/attempt.svelte.ts";
import {
	type MessageMapping,
	messageApi,
	type ScaleConversion,
	type UnrecognisedMessage,
} from "../../api/message-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { directory } from "../../stores/directory.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import SettingsCard from "../../ui/settings-card.svelte";
import ScaleConversions from "../sensor/edit/scale-conversions.svelte";
import TopicRecipeForm from "./topic-recipe-form.svelte";

const REFRESH_MS = 3_000;

const attempt = new Attempt();
let messages = $state.raw<readonly UnrecognisedMessage[]>();
let mappings = $state.raw<readonly MessageMapping[]>([]);
/** The signals whose scale the last change of a mapping has changed. */
let conversions = $state.raw<readonly ScaleConversion[]>([]);

const keyOf = ({ scope, topic }: Pick<MessageMapping, "scope" | "topic">): string => `${scope} ${topic}`;

const read = () =>
	attempt.load(async () => {
		const [listed, stored] = await Promise.all([messageApi.unrecognised(), messageApi.mappings()]);
		// Several nodes may list a topic; the newest entry wins. The order must not change under the pointer.
		const newest = new Map(listed.toReversed().map((message) => [keyOf(message), message]));
		messages = [...newest.values()].sort((a, b) => a.topic.localeCompare(b.topic));
		mappings = stored;
	});
$effect(() => {
	void read();
	// A refresh could remove the field whose dialog is open.
	const timer = setInterval(() => document.querySelector("dialog[open]") ?? read(), REFRESH_MS);
	return () => clearInterval(timer);
});

function changed(offered: readonly ScaleConversion[]): Promise<unknown> {
	conversions = offered;
	return read();
}

const remove = (id: string, target: string) =>
	attempt.run(() => messageApi.unmap(id).then(changed), {
		question: {
			title: `Delete the mapping to ${target}?`,
			loss: "The mapping, with its scale and unit, no longer applies to new messages. The samples are kept.",
			action: "Delete",
		},
	});
</script>

<PageHeader title="Unrecognised messages" sub={messages?.length ? counted(messages.length, "topic") : ""} />

<div class="page">
	{#if attempt.problem || messages === undefined}
		<Loading problem={attempt.problem} />
	{/if}
	{#if conversions.length > 0}
		<div class="card-surface grid gap-4 p-4">
			<ScaleConversions title="The scale has changed" {conversions} close={() => (conversions = [])} />
		</div>
	{/if}
	{#if messages?.length === 0}
		<EmptyState title="No unrecognised messages">
			If a device sends something over MQTT or HTTP that the server cannot store, it appears here for a day.
		</EmptyState>
	{:else if messages}
		<p class="intro">Map a field to a signal to choose how it is stored from now on.</p>
		{#each messages as message (keyOf(message))}
			<section class="card-surface topic" data-testid="unrecognised">
				<h2><code>{message.topic}</code></h2>
				<small>{counted(message.count, "message")} · {dateTimeText(message.last_at)}</small>
				{#if message.problem !== null}
					<small>Unsupported payload: <span lang="en">{message.problem}</span></small>
				{/if}
				{#if message.is_guessed}
					<p>Stored in a sensor that is named after the topic. A mapping replaces this guess.</p>
				{:else if message.fields.length > 0}
					<p>These fields were not stored.</p>
				{/if}
				<ul>
					{#each message.fields as { path, sample }, index (index)}
						<li>
							{#if path === "$"}
								<span>Whole payload</span>
							{:else}
								<code>{path}</code>
							{/if}
							<samp>{sample}</samp>
						</li>
					{/each}
				</ul>
				{#if message.fields.length > 0}
					<DialogButton label="Recipe" icon={ListChecks} text="Recipe" testid="map">
						{#snippet children(close)}
							<TopicRecipeForm
								{message}
								{close}
								usedSensor={mappings.find((each) => keyOf(each) === keyOf(message))?.sensor_id}
								saved={changed}
							/>
						{/snippet}
					</DialogButton>
				{/if}
			</section>
		{/each}
	{/if}
	{#if mappings.length > 0}
		<SettingsCard title="Mappings">
			<ul>
				{#each mappings as { attribute_id, id, offset, path, scale, sensor_id, topic, unit } (id)}
					{@const target = `${sensor_id} · ${attribute_id}${unit === null ? "" : ` (${unit})`}`}
					<li data-testid="mapping">
						<div>
							{#if directory.get(sensor_id)}
								<a href={sensorHref(sensor_id)}>{target}</a>
							{:else}
								{target}
							{/if}
							<small
								><code>{topic}</code>
								<code
									>{path}{scale === 1 ? "" : ` × ${scale}`}{offset === 0 ? "" : ` + ${offset}`}</code
								></small
							>
						</div>
						<button
							type="button"
							class="btn btn-sm btn-ghost"
							aria-label="Delete {target} (samples are kept)"
							onclick={() => remove(id, target)}
						>
							<Trash2 size={15} aria-hidden="true" />
						</button>
					</li>
				{/each}
			</ul>
		</SettingsCard>
	{/if}
</div>

<style>
.page {
	display: grid;
	gap: 12px;
	max-width: 900px;
}

.intro,
samp {
	color: var(--text-1);
}

.topic {
	display: grid;
	gap: 4px;
	padding: 16px;
	overflow-wrap: anywhere;
}

.topic small {
	color: var(--text-2);
}

.topic li {
	display: grid;
	grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
	align-items: center;
	gap: 0 12px;
	min-height: 32px;
	border-top: 1px solid var(--line);
}

a {
	text-decoration: underline;
}
</style>
