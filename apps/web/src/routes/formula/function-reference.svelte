<script lang="ts">
// A summary of the language. The manual has the rules.
</script>

<details class="self-start">
	<summary class="content-center py-1 font-heading text-md">Functions</summary>
	<dl class="grid grid-cols-[auto_1fr] phone:grid-cols-1 gap-x-5 gap-y-2 phone:gap-y-1 mt-2 text-sm">
		<dt>Operators</dt>
		<dd><code>+ - * / ^ &lt; &lt;= &gt; &gt;= == != and or not</code></dd>
		<dt>Each sample</dt>
		<dd><code>if(condition, then, else) abs sqrt exp ln log10 min max round sin cos atan2</code></dd>
		<dt>Time windows</dt>
		<dd><code>mean(x, 5min) sd median lowest highest rms quantile(x, 0.9, 1h)</code></dd>
		<dt>Earlier value</dt>
		<dd><code>ago(x, 5min)</code></dd>
		<dt>Change per second</dt>
		<dd><code>slope(x, 5min)</code></dd>
		<dt>Filters, in Hz</dt>
		<dd>
			<code>lowpass(x, 30) highpass(x, 0.5) bandpass(x, 8, 12) notch(x, 50) bandpower(x, 8, 12, 2s)</code>
		</dd>
		<dt>Channel quality</dt>
		<dd><code>fault(x)</code></dd>
		<dt>Constants and durations</dt>
		<dd><code>pi on off unknown 200ms 2s 5min 3h 7d</code></dd>
		<dt>An input in a unit</dt>
		<dd><code>x[°C] b[unit of a]</code></dd>
		<dt>Named steps</dt>
		<dd><code>g = x / 100; g / (1 - g)</code></dd>
	</dl>
	<a class="inline-flex items-center touch-target text-link underline" href="/help/formulas" target="_blank"
		>Recipes and rules in the manual</a
	>
</details>

<style>
dt {
	color: var(--text-2);
}
</style>
