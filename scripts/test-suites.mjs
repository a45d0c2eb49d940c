/**
 * A file named `NAME.SUITE.test.ts` belongs to the project `SUITE`. `npm test` runs the files that name no suite.
 *
 * - `long`: kill loops, outages, fuzzing, load and other slow files, for `npm run test:long`
 * - `alone`: long tests that need the machine to themselves
 * - `extended`: the slowest tests, for `npm run test:extended`
 */
export const SUITES = ["long", "alone", "extended"];

// A browser test's file name selects its project. `npm run test:long` runs the files that name no suite.

/** The main paths through the product, which `npm test` runs. */
export const SMOKE = /\.smoke\.spec\.ts$/;

/** Timing-sensitive tests, which need a core to themselves. They run only beside each other. */
export const ALONE = /\.alone\.spec\.ts$/;

/** The slowest tests, which `npm run test:extended` runs. */
export const EXTENDED = /\.extended\.spec\.ts$/;

export const PICTURES = /pictures\.spec/;
export const SCREENSHOTS = /screenshots\.spec/;
