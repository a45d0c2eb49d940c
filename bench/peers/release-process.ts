import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Benchmark } from "../benchmark.ts";

// Runs a benchmark of the checkout in the working directory. It needs a process of its own, because Playwright cannot be loaded twice.
const [name, repeats] = process.argv.slice(2);
const root = process.cwd();
const benchmark: Benchmark = await import(pathToFileURL(join(root, "bench", `${name}.bench.ts`)).href);
const log = (line: string): void => console.error(`    ${line}`);
// The release's comparisons with other peers are not needed.
const { metrics } = await benchmark.run({ log, peers: [], repeats: Number(repeats), root });
process.send?.(metrics, () => process.exit());
