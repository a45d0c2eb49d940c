import { once } from "node:events";
import { connect, type Socket } from "node:net";

// Vitest runs this before each test file. It waits until `file-admission.ts` lets the file start.

const worker = globalThis as { admission?: Socket };

// A file ends when its worker exits or starts the next one.
worker.admission?.destroy();
worker.admission = connect(Number(process.env.TEST_ADMISSION_PORT), "127.0.0.1");
await once(worker.admission, "data");
worker.admission.unref();
