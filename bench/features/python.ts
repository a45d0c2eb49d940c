import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import path from "node:path";
import { createInterface } from "node:readline";
import { Unavailable } from "../benchmark.ts";
import type { Work } from "./job.ts";

/** A Python process that runs the tasks of `peers/feature-tasks.py`. It loads its libraries only once. */
export class Python implements Disposable {
	readonly #child: ChildProcessWithoutNullStreams;
	readonly #replies: AsyncIterator<string>;
	#errors = "";

	/** @param folder The directory in which the tasks write their files. */
	constructor(root: string, folder: string) {
		const script = path.join(import.meta.dirname, "..", "peers", "feature-tasks.py");
		this.#child = spawn(process.env.SCIPY_PYTHON ?? "python3", ["-B", script, folder], {
			env: {
				...process.env,
				PYTHONPATH: path.join(root, "clients", "python", "src"),
				// Idle threads of BLAS spin, which would count as CPU time.
				OPENBLAS_NUM_THREADS: "1",
				no_proxy: "127.0.0.1",
			},
		});
		const keep = (problem: unknown): void => {
			this.#errors = `${this.#errors}${problem}`.slice(-1_000);
		};
		this.#child.on("error", keep);
		this.#child.stderr.on("data", keep);
		this.#child.stdin.on("error", () => {}); // The missing reply reports that the process has exited.
		this.#replies = createInterface(this.#child.stdout)[Symbol.asyncIterator]();
	}

	/** Loads the input of a task. @throws Unavailable if Python or one of the task's libraries is not installed */
	async prepare(task: string, ...args: readonly unknown[]): Promise<Work> {
		const id = await this.#call({ task, args });
		return { run: () => this.#call({ id }) };
	}

	[Symbol.dispose](): void {
		this.#child.kill();
	}

	async #call(request: object): Promise<number> {
		this.#child.stdin.write(`${JSON.stringify(request)}\n`);
		const line = await this.#replies.next();
		if (line.done) throw new Unavailable(this.#errors.trim().split("\n").at(-1) || "Python has exited");
		const { error, id, missing } = JSON.parse(line.value) as { id: number; error?: string; missing?: string };
		if (missing !== undefined) throw new Unavailable(`${missing} is not installed`);
		if (error !== undefined) throw new Error(error);
		return id;
	}
}
