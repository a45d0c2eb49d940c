import { mailTime, type TimeSettings } from "../../infrastructure/mail/mail-time.ts";
import type { Mail } from "../../infrastructure/mail/mailbox.ts";

/** The recipient of a {@link backupMail}. */
export interface Admin extends TimeSettings {
	readonly email: string;
}

/** The facts of a {@link backupMail}. */
export interface BackupProblem {
	/** The error of the last attempt. Null if no attempt has ended. */
	readonly error: string | null;
	/** Time of the last backup, in ms since 1970. Null if there is none. */
	readonly lastAt: number | null;
	readonly publicUrl: string;
}

const en = {
	subject: (host: string) => `Automatic backups of ${host} are failing`,
	failed: (error: string) => `The last backup failed: ${error}`,
	overdue: "A backup has been due for more than a day, but none has finished.",
	last: (time: string) => `The newest backup is from ${time}.`,
	none: "The server finds no backup in its backup folder.",
	advice: "The server keeps trying. Check the current state, correct the cause and start a backup:",
};

const de: typeof en = {
	subject: (host) => `Die automatischen Sicherungen von ${host} schlagen fehl`,
	failed: (error) => `Die letzte Sicherung ist fehlgeschlagen: ${error}`,
	overdue: "Seit mehr als einem Tag ist eine Sicherung fällig, aber keine wurde abgeschlossen.",
	last: (time) => `Die neueste Sicherung ist vom ${time}.`,
	none: "Der Server findet keine Sicherung in seinem Sicherungsordner.",
	advice:
		"Der Server versucht es weiter. Prüfe den aktuellen Stand, behebe die Ursache und starte eine Sicherung:",
};

/** Returns the email that notifies an admin of failing backups. */
export function backupMail(admin: Admin, { error, lastAt, publicUrl }: BackupProblem): Mail {
	const texts = { en, de }[admin.language];
	const paragraphs = [
		error === null ? texts.overdue : texts.failed(error),
		lastAt === null ? texts.none : texts.last(mailTime(new Date(lastAt), admin)),
		texts.advice,
		`${publicUrl}/admin/dashboard`,
	];
	const subject = texts.subject(new URL(publicUrl).host);
	return { to: admin.email, subject, text: `${paragraphs.join("\n\n")}\n` };
}
