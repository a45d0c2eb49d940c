import { randomBytes } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { BackupEntry } from "./backup-entry.ts";
import { BackupFile, writeBackupFile } from "./backup-file.ts";

async function* tables(contents: readonly Uint8Array[][]): AsyncGenerator<BackupEntry> {
	for (const [index, content] of contents.entries())
		yield { header: { kind: "table", name: `t${index}` }, content };
}

describe("a backup file", () => {
	let folder: string;
	let file: string;

	beforeEach(() => {
		folder = mkdtempSync(path.join(tmpdir(), "sensocto-backup-"));
		file = path.join(folder, "backup");
	});
	afterEach(() => rmSync(folder, { recursive: true }));

	it("returns the entries that were written, also if some are skipped", async () => {
		const chunk = fc.oneof(
			fc.uint8Array(),
			fc.nat(600_000).map((size) => Buffer.alloc(size, String(size))),
		);
		const entry = fc.record({ chunks: fc.array(chunk, { maxLength: 3 }), isSkipped: fc.boolean() });
		const property = fc.property(fc.array(entry, { maxLength: 4 }), async (written) => {
			rmSync(file, { force: true });
			await writeBackupFile(file, tables(written.map(({ chunks }) => chunks)));
			let index = 0;
			for await (const { content, header } of (await BackupFile.verify(file)).entries()) {
				expect(header).toEqual({ kind: "table", name: `t${index}` });
				const { chunks, isSkipped } = written[index++]!;
				if (isSkipped) continue;
				const read: Uint8Array[] = [];
				for await (const part of content) read.push(part);
				expect(Buffer.concat(read).equals(Buffer.concat(chunks))).toBe(true);
			}
			expect(index).toBe(written.length);
		});
		await fc.assert(property, { numRuns: 20 });
	});

	it("is rejected if it is truncated anywhere, has any byte changed, or is extended", async () => {
		await writeBackupFile(file, tables([[Buffer.from("1\tone\n")], []]));
		const intact = readFileSync(file);
		const variants = [...intact.keys()].flatMap((at) => [
			intact.subarray(0, at),
			intact.map((byte, index) => (index === at ? byte ^ (1 << (at % 8)) : byte)),
		]);
		for (const variant of [...variants, Buffer.concat([intact, Buffer.alloc(1)])]) {
			writeFileSync(file, variant);
			await expect(BackupFile.verify(file)).rejects.toThrow(/damaged or incomplete|not a Sensocto backup/);
		}
	});

	it("is encrypted with a passphrase, and is then rejected without it or if it is truncated", {
		timeout: 60_000,
	}, async () => {
		const [passphrase, content] = ["correct horse", randomBytes(300_000)];
		await writeBackupFile(file, tables([[content]]), undefined, passphrase);
		const encrypted = readFileSync(file);
		expect(encrypted.toString("latin1")).toMatch(/^age-encryption\.org\/v1\n-> scrypt /);
		expect(encrypted.includes(content.subarray(1_000, 1_032))).toBe(false);
		const backup = await BackupFile.verify(file, undefined, passphrase);
		const read: Buffer[] = [];
		for await (const entry of backup.entries()) read.push(await buffer(Readable.from(entry.content)));
		expect(read.map((bytes) => bytes.equals(content))).toEqual([true]);
		await expect(BackupFile.verify(file)).rejects.toThrow("is encrypted. Add --passphrase-file");
		await expect(BackupFile.verify(file, undefined, "wrong")).rejects.toThrow("does not decrypt");
		writeFileSync(file, encrypted.subarray(0, -1));
		await expect(BackupFile.verify(file, undefined, passphrase)).rejects.toThrow("damaged or incomplete");
	});

	it("is private, and never replaces another file", async () => {
		await writeBackupFile(file, tables([]));
		expect(statSync(file).mode & 0o777).toBe(0o600);
		await expect(writeBackupFile(file, tables([]))).rejects.toThrow("already exists");
	});

	it("leaves nothing if its source fails", async () => {
		async function* failing(): AsyncGenerator<BackupEntry> {
			yield* tables([[Buffer.alloc(1e6)]]);
			throw new Error("connection lost");
		}
		await expect(writeBackupFile(file, failing())).rejects.toThrow("connection lost");
		expect(readdirSync(folder)).toEqual([]);
	});
});
