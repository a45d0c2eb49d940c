import * as fc from "fast-check";
import { chosenSeed } from "./with-seed.ts";

// Vitest runs this before each test file, so that the run's seed also reproduces fast-check's properties.
fc.configureGlobal({ seed: chosenSeed() });
