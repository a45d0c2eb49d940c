/**
 * How many times as long as promised something may take before a test calls it a defect.
 *
 * Promises about time hold on an idle machine and are measured by benchmarks; tests run beside others. `TEST_BUSY=1`
 * holds tests to the promises themselves.
 */
export const BUSY = Number(process.env.TEST_BUSY ?? 4);

/**
 * Whether tests also assert limits that depend on the machine: throughput, latency and resident memory.
 *
 * `npm run soak` sets `TEST_PERFORMANCE=1`. CI does not, because a slow machine is not a defect of the product.
 */
export const CHECKS_PERFORMANCE: boolean = process.env.TEST_PERFORMANCE === "1";
