import { createHash, type KeyObject, randomBytes, sign } from "node:crypto";
import { AsnConvert, OctetString } from "@peculiar/asn1-schema";
import {
	AlgorithmIdentifier,
	AttributeTypeAndValue,
	AttributeValue,
	AuthorityKeyIdentifier,
	Certificate,
	Extension,
	Extensions,
	id_ce_authorityKeyIdentifier,
	id_ce_subjectKeyIdentifier,
	KeyIdentifier,
	Name,
	RelativeDistinguishedName,
	SubjectKeyIdentifier,
	SubjectPublicKeyInfo,
	TBSCertificate,
	Validity,
	Version,
} from "@peculiar/asn1-x509";
import { DAY_MS } from "@sensocto/protocol";

/** A certificate issuer: its name and its P-256 key pair. */
export interface Signer {
	readonly name: string;
	readonly privateKey: KeyObject;
	readonly publicKey: KeyObject;
}

/** The content of a certificate. */
export interface CertificateContent {
	readonly name: string;
	readonly publicKey: KeyObject;
	readonly days: number;
	readonly extensions: readonly Extension[];
}

const ECDSA_WITH_SHA256 = "1.2.840.10045.4.3.2";
const COMMON_NAME = "2.5.4.3";

/** Creates a certificate extension. A verifier must reject a critical extension that it does not understand. */
export function extension(extnID: string, critical: boolean, value: object): Extension {
	return new Extension({ extnID, critical, extnValue: new OctetString(AsnConvert.serialize(value)) });
}

/**
 * Signs an X.509 certificate (RFC 5280) and returns it as PEM.
 *
 * @param now time in ms since 1970. The certificate is valid from one day earlier, to allow for clock skew.
 */
export function signCertificate(
	{ days, extensions, name, publicKey }: CertificateContent,
	signer: Signer,
	now: number,
): string {
	const signatureAlgorithm = new AlgorithmIdentifier({ algorithm: ECDSA_WITH_SHA256 });
	const tbsCertificate = new TBSCertificate({
		version: Version.v3,
		serialNumber: serialNumber(),
		signature: signatureAlgorithm,
		issuer: commonName(signer.name),
		validity: new Validity({
			notBefore: new Date(now - DAY_MS),
			notAfter: new Date(now + (days - 1) * DAY_MS),
		}),
		subject: commonName(name),
		subjectPublicKeyInfo: keyInfo(publicKey),
		extensions: new Extensions([
			...extensions,
			extension(id_ce_subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId(publicKey))),
			extension(
				id_ce_authorityKeyIdentifier,
				false,
				new AuthorityKeyIdentifier({ keyIdentifier: new KeyIdentifier(keyId(signer.publicKey)) }),
			),
		]),
	});
	const signatureValue = sign("sha256", Buffer.from(AsnConvert.serialize(tbsCertificate)), signer.privateKey);
	const certificate = new Certificate({
		tbsCertificate,
		signatureAlgorithm,
		signatureValue: new Uint8Array(signatureValue).buffer,
	});
	const lines = Buffer.from(AsnConvert.serialize(certificate))
		.toString("base64")
		.match(/.{1,64}/g)!;
	return `-----BEGIN CERTIFICATE-----\n${lines.join("\n")}\n-----END CERTIFICATE-----\n`;
}

/** Generates a serial number that is positive and has no leading zeros, as its encoding requires. */
function serialNumber(): ArrayBuffer {
	const bytes = new Uint8Array(randomBytes(16));
	bytes[0] = (bytes[0]! & 0x7f) | 0x40;
	return bytes.buffer;
}

function commonName(text: string): Name {
	const value = new AttributeValue({ utf8String: text });
	return new Name([new RelativeDistinguishedName([new AttributeTypeAndValue({ type: COMMON_NAME, value })])]);
}

function keyInfo(key: KeyObject): SubjectPublicKeyInfo {
	return AsnConvert.parse(key.export({ type: "spki", format: "der" }), SubjectPublicKeyInfo);
}

/** RFC 5280, 4.2.1.2, method 1. */
function keyId(key: KeyObject): ArrayBuffer {
	const hash = createHash("sha1").update(new Uint8Array(keyInfo(key).subjectPublicKey));
	return new Uint8Array(hash.digest()).buffer;
}
