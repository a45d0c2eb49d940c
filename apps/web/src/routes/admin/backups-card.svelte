<script lang="ts">
import type { BackupStatus } from "@sensocto/protocol/schemas";
import { adminApi } from "../../api/admin-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { poll } from "../../stores/poll.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { roundedText } from "../../text/number-text.ts";
import Problem from "../../ui/problem.svelte";

const POLL_MS = 3_000;

const attempt = new Attempt();
let status = $state.raw<BackupStatus>();
$effect(() =>
	poll(async (signal) => {
		// The page reports a server that does not respond.
		status = await adminApi.backups(signal).catch(() => status);
	}, POLL_MS),
);

const start = (): Promise<void> =>
	attempt.run(async () => {
		status = await adminApi.startBackup();
	});
// If no backup is encrypted, the note below the list says so.
const isMixed = $derived(status?.encrypted || status?.backups.some(({ encrypted }) => encrypted));
const sizeText = (bytes: number): string => `${roundedText(bytes / 1e6, bytes < 1e7 ? 2 : 0)} MB`;
</script>

{#if status}
	<section class="card-surface" aria-labelledby="backups-title" data-testid="backups-card">
		<header>
			<h2 id="backups-title">Backups</h2>
			<button type="button" class="btn btn-sm" disabled={status.running} onclick={start}>
				{status.running ? "Backing up …" : "Back up now"}
			</button>
		</header>
		<Problem message={attempt.problem} />
		{#if status.folder_error ?? status.error}
			<p class="text-crit wrap-anywhere" role="alert">
				<span>{status.folder_error ? "The backup folder cannot be used." : "The last backup failed."}</span>
				<samp class="block text-xs" lang="en">{status.folder_error ?? status.error}</samp>
			</p>
		{/if}
		{#if status.backups.length === 0}
			{#if status.folder_error === null}
				<p class="text-soft">No backups yet.</p>
			{/if}
		{:else}
			<ul class="grid gap-1.5">
				{#each status.backups as { at, bytes, encrypted, name } (name)}
					<li class="hstack gap-3">
						<span class="flex-1">
							{dateTimeText(at)}
							{#if isMixed && encrypted === false}
								<small class="block text-soft">Not encrypted</small>
							{/if}
						</span>
						<span class="text-soft">{sizeText(bytes)}</span>
						<a class="btn btn-sm" href="/api/admin/backups/{name}" download={name}>Download</a>
					</li>
				{/each}
			</ul>
		{/if}
		<p class="note wrap-anywhere">
			{#if status.daily}
				The server takes a backup every day, and keeps those of the last {status.keep} days in
				{status.folder}.
			{:else}
				Daily backups are off.
			{/if}
			<span>Keep a copy on another machine.</span>
			{#if !status.encrypted}
				Backups contain health data and secrets, and are not encrypted.
			{/if}
		</p>
	</section>
{/if}
