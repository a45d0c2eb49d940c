<script lang="ts">
import type { DashboardMetrics } from "@sensocto/protocol";
import { word } from "../../text/word.ts";
import { metricText } from "./dashboard-text.ts";

const { features }: { features: readonly DashboardMetrics[] } = $props();
</script>

<section class="card-surface" aria-labelledby="features-title" data-testid="features-card">
	<header>
		<h2 id="features-title">Services</h2>
	</header>
	<div class="features">
		{#each features as { figures, missing, title } (title)}
			<div class="feature">
				<h3 class="mb-1.5 text-muted text-note font-semibold">{word(title)}</h3>
				{#if missing}
					<p class="warning">These metrics are currently unavailable.</p>
				{:else}
					<dl class="grid gap-1">
						{#each figures as metric (metric.name)}
							<div>
								<dt>{word(metric.name)}</dt>
								<dd class="font-semibold">{metricText(metric)}</dd>
								{#if metric.warning}
									<dd class="warning font-semibold">{metric.warning}</dd>
								{/if}
							</div>
						{/each}
					</dl>
				{/if}
			</div>
		{/each}
	</div>
</section>

<style>
.features {
	columns: 2 210px;
	column-gap: 28px;
}

.feature {
	break-inside: avoid;
	padding-bottom: 14px;
}

dl > div {
	display: grid;
	grid-template-columns: minmax(0, 1fr) auto;
	gap: 0 12px;
}

.warning {
	grid-column: 1 / -1;
	color: var(--warn);
	font-size: 12.5px;
	font-weight: 400;
	overflow-wrap: anywhere;
}
</style>
