import type { Migration } from "kysely/migration";
import { sensorsMigration } from "./migrations/0001-sensors.ts";
import { historyMigration } from "./migrations/0002-history.ts";
import { tokensMigration } from "./migrations/0003-tokens.ts";
import { simulatorMigration } from "./migrations/0004-simulator.ts";
import { arrivalMigration } from "./migrations/0005-arrival.ts";
import { spillsMigration } from "./migrations/0006-spills.ts";
import { hoursMigration } from "./migrations/0007-hours.ts";
import { bioMigration } from "./migrations/0008-bio.ts";
import { absencesMigration } from "./migrations/0009-absences.ts";
import { timeZonesMigration } from "./migrations/0010-time-zones.ts";
import { dueHoursMigration } from "./migrations/0011-due-hours.ts";
import { fineTimesMigration } from "./migrations/0013-fine-times.ts";
import { withdrawnMigration } from "./migrations/0014-withdrawn.ts";
import { connectorNamesMigration } from "./migrations/0015-connector-names.ts";
import { peopleMigration } from "./migrations/0016-people.ts";
import { givenNamesMigration } from "./migrations/0017-given-names.ts";
import { ownershipMigration } from "./migrations/0018-ownership.ts";
import { careMigration } from "./migrations/0019-care.ts";
import { offersMigration } from "./migrations/0020-offers.ts";
import { connectorsMigration } from "./migrations/0021-connectors.ts";
import { removedSensorsMigration } from "./migrations/0022-removed-sensors.ts";
import { firstAdminMigration } from "./migrations/0023-first-admin.ts";
import { roomsMigration } from "./migrations/0030-rooms.ts";
import { annotationsMigration } from "./migrations/0032-annotations.ts";
import { sensorKindsMigration } from "./migrations/0033-sensor-kinds.ts";
import { linkedSensorsMigration } from "./migrations/0034-linked-sensors.ts";
import { outboxMigration } from "./migrations/0038-outbox.ts";
import { lobbyMigration } from "./migrations/0039-lobby.ts";
import { blobsMigration } from "./migrations/0041-blobs.ts";
import { documentsMigration } from "./migrations/0042-documents.ts";
import { ticketsMigration } from "./migrations/0043-tickets.ts";
import { historyFilesMigration } from "./migrations/0044-history-files.ts";
import { playlistItemsMigration } from "./migrations/0045-playlist-items.ts";
import { roomFilesMigration } from "./migrations/0046-room-files.ts";
import { importsMigration } from "./migrations/0050-imports.ts";
import { thresholdsMigration } from "./migrations/0055-thresholds.ts";
import { recordingsMigration } from "./migrations/0056-recordings.ts";
import { roomMarksAndSimulationsMigration } from "./migrations/0057-room-marks-and-simulations.ts";
import { privateByDefaultMigration } from "./migrations/0058-private-by-default.ts";
import { verificationIdsMigration } from "./migrations/0059-verification-ids.ts";
import { roomDeparturesMigration } from "./migrations/0060-room-departures.ts";
import { invitationsMigration } from "./migrations/0061-invitations.ts";
import { storedGuestsMigration } from "./migrations/0062-stored-guests.ts";
import { secondFactorMigration } from "./migrations/0063-second-factor.ts";
import { sharingTermsMigration } from "./migrations/0064-sharing-terms.ts";
import { uploadersMigration } from "./migrations/0065-uploaders.ts";
import { privateNotesMigration } from "./migrations/0066-private-notes.ts";
import { ticketIssuersMigration } from "./migrations/0067-ticket-issuers.ts";
import { serverLeaseMigration } from "./migrations/0068-server-lease.ts";
import { silenceAlarmsMigration } from "./migrations/0069-silence-alarms.ts";
import { clusterMigration } from "./migrations/0070-cluster.ts";
import { messageMappingsMigration } from "./migrations/0080-message-mappings.ts";
import { sessionsMigration } from "./migrations/0081-sessions.ts";
import { rememberedGuestsMigration } from "./migrations/0083-remembered-guests.ts";
import { grantsMigration } from "./migrations/0090-grants.ts";
import { credentialParentsMigration } from "./migrations/0091-credential-parents.ts";
import { restrictedGuestsMigration } from "./migrations/0092-restricted-guests.ts";
import { erasureMigration } from "./migrations/0093-erasure.ts";
import { sensorAnnotationsMigration } from "./migrations/0095-sensor-annotations.ts";
import { unlinkedProvidersMigration } from "./migrations/0097-unlinked-providers.ts";
import { auditSecretsMigration } from "./migrations/0098-audit-secrets.ts";
import { alarmConditionsMigration } from "./migrations/0100-alarm-conditions.ts";
import { alarmDeliveriesMigration } from "./migrations/0101-alarm-deliveries.ts";
import { storeIdentityMigration } from "./migrations/0102-store-identity.ts";
import { beatCorrectionsMigration } from "./migrations/0104-beat-corrections.ts";
import { sessionPausesMigration } from "./migrations/0106-session-pauses.ts";
import { waitingRoomsMigration } from "./migrations/0107-waiting-rooms.ts";
import { deviceFormatsMigration } from "./migrations/0108-device-formats.ts";
import { recordingClocksMigration } from "./migrations/0110-recording-clocks.ts";
import { upgradeGateMigration } from "./migrations/0111-upgrade-gate.ts";
import { alarmStatesMigration } from "./migrations/0125-alarm-states.ts";
import { sourcesMigration } from "./migrations/0130-sources.ts";
import { revokedSessionsMigration } from "./migrations/0140-revoked-sessions.ts";
import { sensorRecipesMigration } from "./migrations/0145-sensor-recipes.ts";
import { importRecipesMigration } from "./migrations/0150-import-recipes.ts";
import { packedChunksMigration } from "./migrations/0155-packed-chunks.ts";
import { roomPeersMigration } from "./migrations/0160-room-peers.ts";
import { sensorHardwareMigration } from "./migrations/0165-sensor-hardware.ts";
import { pairedPhonesMigration } from "./migrations/0170-paired-phones.ts";
import { practiceMigration } from "./migrations/0175-practice.ts";
import { demoRoomMigration } from "./migrations/0176-demo-room.ts";
import { housekeepingMigration } from "./migrations/0185-housekeeping.ts";
import { upgradeGateOf13Migration } from "./migrations/0200-upgrade-gate.ts";
import { sampleEditsMigration } from "./migrations/0205-sample-edits.ts";
import { thresholdArrivalsMigration } from "./migrations/0210-threshold-arrivals.ts";
import { dayFileErasureMigration } from "./migrations/0215-day-file-erasure.ts";
import { phoneMembershipsMigration } from "./migrations/0216-phone-memberships.ts";
import { withdrawnSensorsMigration } from "./migrations/0217-withdrawn-sensors.ts";
import { practiceGrantsMigration } from "./migrations/0218-practice-grants.ts";
import { partitionRewritesMigration } from "./migrations/0225-partition-rewrites.ts";
import { roomCopiesMigration } from "./migrations/0240-room-copies.ts";
import { attachedRecordingsMigration } from "./migrations/0245-attached-recordings.ts";
import { typeAttributesMigration } from "./migrations/0246-type-attributes.ts";
import { sampleViewMigration } from "./migrations/0260-sample-view.ts";
import { erasureIndexesMigration } from "./migrations/0261-erasure-indexes.ts";
import { upgradeGateOf14Migration } from "./migrations/0300-upgrade-gate.ts";
import { pointsMigration } from "./migrations/0310-points.ts";
import { quietAlarmsMigration } from "./migrations/0320-quiet-alarms.ts";
import { formerNamesMigration } from "./migrations/0330-former-names.ts";
import { sessionResultsMigration } from "./migrations/0340-session-results.ts";
import { receivedPracticeMigration } from "./migrations/0350-received-practice.ts";
import { practicePlansMigration } from "./migrations/0360-practice-plans.ts";
import { demoCourseMigration } from "./migrations/0370-demo-course.ts";
import { rulesOf11Migration } from "./migrations/0400-rules-of-1-1.ts";
import { upgradeGateOf15Migration } from "./migrations/0500-upgrade-gate.ts";
import { practiceStopsMigration } from "./migrations/0510-practice-stops.ts";
import { guestDevicesMigration } from "./migrations/0520-guest-devices.ts";
import { sessionSensorsIndexMigration } from "./migrations/0530-session-sensors-index.ts";
import { customWebhooksMigration } from "./migrations/0540-custom-webhooks.ts";
import { runEndsMigration } from "./migrations/0550-run-ends.ts";
import { acceptedOffersMigration } from "./migrations/0551-accepted-offers.ts";
import { upgradeGateOf16Migration } from "./migrations/0560-upgrade-gate.ts";
import { groupedWebhooksMigration } from "./migrations/0580-grouped-webhooks.ts";
import { courseHistoryMigration } from "./migrations/0581-course-history.ts";
import { signalSourcesMigration } from "./migrations/0590-signal-sources.ts";
import { upgradeGateOf17Migration } from "./migrations/0600-upgrade-gate.ts";
import { sharedSignalsMigration } from "./migrations/0610-shared-signals.ts";
import { sensorNotesMigration } from "./migrations/0635-sensor-notes.ts";
import { derivedSourcesMigration } from "./migrations/0645-derived-sources.ts";
import { formulasMigration } from "./migrations/0650-formulas.ts";
import { upgradeGateOf18Migration } from "./migrations/0700-upgrade-gate.ts";
import { upgradeReportMigration } from "./migrations/0701-upgrade-report.ts";
import { statedUnitsMigration } from "./migrations/0710-stated-units.ts";
import { oneGenerationMigration } from "./migrations/0720-one-generation.ts";
import { learnedZonesMigration } from "./migrations/0730-learned-zones.ts";
import { movedDatesMigration } from "./migrations/0731-moved-dates.ts";
import { splitEntitiesMigration } from "./migrations/0740-split-entities.ts";
import { completeGrantsMigration } from "./migrations/0750-complete-grants.ts";
import { completeAlarmsMigration } from "./migrations/0751-complete-alarms.ts";
import { packHistoryMigration } from "./migrations/0752-pack-history.ts";
import { oldStatesMigration } from "./migrations/0753-old-states.ts";
import { expiringTokensMigration } from "./migrations/0780-expiring-tokens.ts";
import { joiningLimitMigration } from "./migrations/0800-joining-limit.ts";
import { followedRoomsMigration } from "./migrations/0801-followed-rooms.ts";
import { lastingSessionsMigration } from "./migrations/0820-lasting-sessions.ts";
import { restoreJournalMigration } from "./migrations/0821-restore-journal.ts";
import { clockPeriodsMigration } from "./migrations/0830-clock-periods.ts";
import { dewPointsMigration } from "./migrations/0860-dew-points.ts";
import { splitDeletionsMigration } from "./migrations/0880-split-deletions.ts";
import { viewsMigration } from "./migrations/0900-views.ts";
import { liveLinksMigration } from "./migrations/0910-live-links.ts";
import { controlsMigration } from "./migrations/0920-controls.ts";
import { sessionTargetsMigration } from "./migrations/0930-session-targets.ts";
import { wearersMigration } from "./migrations/0940-wearers.ts";
import { secondFactorJournalMigration } from "./migrations/0945-second-factor-journal.ts";
import { roomFileJournalMigration } from "./migrations/0960-room-file-journal.ts";
import { deletedAnnotationsMigration } from "./migrations/0961-deleted-annotations.ts";
import { linkIssuersMigration } from "./migrations/0970-link-issuers.ts";

/** Migrations by name. */
export type Migrations = Readonly<
	Record<
		string,
		Migration & {
			/** Whether versions that do not know this migration can run on its result. See apps/server/README.md. */
			readonly isCompatible?: boolean;
		}
	>
>;

/** All migrations by name, in the order of their names. A released one is never changed. */
export const MIGRATIONS: Migrations = {
	"0001-sensors": sensorsMigration,
	"0002-history": historyMigration,
	"0003-tokens": tokensMigration,
	"0004-simulator": simulatorMigration,
	"0005-arrival": arrivalMigration,
	"0006-spills": spillsMigration,
	"0007-hours": hoursMigration,
	"0008-bio": bioMigration,
	"0009-absences": absencesMigration,
	"0010-time-zones": timeZonesMigration,
	"0011-due-hours": dueHoursMigration,
	"0013-fine-times": fineTimesMigration,
	"0014-withdrawn": withdrawnMigration,
	"0015-connector-names": connectorNamesMigration,
	"0016-people": peopleMigration,
	"0017-given-names": givenNamesMigration,
	"0018-ownership": ownershipMigration,
	"0019-care": careMigration,
	"0020-offers": offersMigration,
	"0021-connectors": connectorsMigration,
	"0022-removed-sensors": removedSensorsMigration,
	"0023-first-admin": firstAdminMigration,
	"0030-rooms": roomsMigration,
	"0032-annotations": annotationsMigration,
	"0033-sensor-kinds": sensorKindsMigration,
	"0034-linked-sensors": linkedSensorsMigration,
	"0038-outbox": outboxMigration,
	"0039-lobby": lobbyMigration,
	"0041-blobs": blobsMigration,
	"0042-documents": documentsMigration,
	"0043-tickets": ticketsMigration,
	"0044-history-files": historyFilesMigration,
	"0045-playlist-items": playlistItemsMigration,
	"0046-room-files": roomFilesMigration,
	"0050-imports": importsMigration,
	"0055-thresholds": thresholdsMigration,
	"0056-recordings": recordingsMigration,
	"0057-room-marks-and-simulations": roomMarksAndSimulationsMigration,
	"0058-private-by-default": privateByDefaultMigration,
	"0059-verification-ids": verificationIdsMigration,
	"0060-room-departures": roomDeparturesMigration,
	"0061-invitations": invitationsMigration,
	"0062-stored-guests": storedGuestsMigration,
	"0063-second-factor": secondFactorMigration,
	"0064-sharing-terms": sharingTermsMigration,
	"0065-uploaders": uploadersMigration,
	"0066-private-notes": privateNotesMigration,
	"0067-ticket-issuers": ticketIssuersMigration,
	"0068-server-lease": serverLeaseMigration,
	"0069-silence-alarms": silenceAlarmsMigration,
	"0070-cluster": { ...clusterMigration, isCompatible: true },
	"0080-message-mappings": { ...messageMappingsMigration, isCompatible: true },
	"0081-sessions": { ...sessionsMigration, isCompatible: true },
	"0083-remembered-guests": { ...rememberedGuestsMigration, isCompatible: true },
	"0090-grants": grantsMigration,
	"0091-credential-parents": credentialParentsMigration,
	"0092-restricted-guests": restrictedGuestsMigration,
	"0093-erasure": erasureMigration,
	"0095-sensor-annotations": sensorAnnotationsMigration,
	"0097-unlinked-providers": unlinkedProvidersMigration,
	"0098-audit-secrets": { ...auditSecretsMigration, isCompatible: true },
	"0100-alarm-conditions": { ...alarmConditionsMigration, isCompatible: true },
	"0101-alarm-deliveries": { ...alarmDeliveriesMigration, isCompatible: true },
	"0102-store-identity": { ...storeIdentityMigration, isCompatible: true },
	"0104-beat-corrections": { ...beatCorrectionsMigration, isCompatible: true },
	"0106-session-pauses": sessionPausesMigration,
	"0107-waiting-rooms": waitingRoomsMigration,
	"0108-device-formats": deviceFormatsMigration,
	"0110-recording-clocks": recordingClocksMigration,
	"0111-upgrade-gate": upgradeGateMigration,
	"0125-alarm-states": { ...alarmStatesMigration, isCompatible: true },
	"0130-sources": { ...sourcesMigration, isCompatible: true },
	"0140-revoked-sessions": { ...revokedSessionsMigration, isCompatible: true },
	"0145-sensor-recipes": { ...sensorRecipesMigration, isCompatible: true },
	"0150-import-recipes": { ...importRecipesMigration, isCompatible: true },
	"0155-packed-chunks": { ...packedChunksMigration, isCompatible: true },
	"0160-room-peers": { ...roomPeersMigration, isCompatible: true },
	"0165-sensor-hardware": { ...sensorHardwareMigration, isCompatible: true },
	"0170-paired-phones": { ...pairedPhonesMigration, isCompatible: true },
	"0175-practice": { ...practiceMigration, isCompatible: true },
	"0176-demo-room": { ...demoRoomMigration, isCompatible: true },
	"0185-housekeeping": { ...housekeepingMigration, isCompatible: true },
	"0200-upgrade-gate": upgradeGateOf13Migration,
	"0205-sample-edits": { ...sampleEditsMigration, isCompatible: true },
	"0210-threshold-arrivals": { ...thresholdArrivalsMigration, isCompatible: true },
	"0215-day-file-erasure": { ...dayFileErasureMigration, isCompatible: true },
	"0216-phone-memberships": { ...phoneMembershipsMigration, isCompatible: true },
	"0217-withdrawn-sensors": { ...withdrawnSensorsMigration, isCompatible: true },
	"0218-practice-grants": { ...practiceGrantsMigration, isCompatible: true },
	"0225-partition-rewrites": { ...partitionRewritesMigration, isCompatible: true },
	"0240-room-copies": { ...roomCopiesMigration, isCompatible: true },
	"0245-attached-recordings": { ...attachedRecordingsMigration, isCompatible: true },
	"0246-type-attributes": { ...typeAttributesMigration, isCompatible: true },
	"0260-sample-view": { ...sampleViewMigration, isCompatible: true },
	"0261-erasure-indexes": { ...erasureIndexesMigration, isCompatible: true },
	"0300-upgrade-gate": upgradeGateOf14Migration,
	"0310-points": { ...pointsMigration, isCompatible: true },
	"0320-quiet-alarms": { ...quietAlarmsMigration, isCompatible: true },
	"0330-former-names": { ...formerNamesMigration, isCompatible: true },
	"0340-session-results": { ...sessionResultsMigration, isCompatible: true },
	"0350-received-practice": { ...receivedPracticeMigration, isCompatible: true },
	"0360-practice-plans": { ...practicePlansMigration, isCompatible: true },
	"0370-demo-course": { ...demoCourseMigration, isCompatible: true },
	"0400-rules-of-1-1": { ...rulesOf11Migration, isCompatible: true },
	"0500-upgrade-gate": upgradeGateOf15Migration,
	"0510-practice-stops": { ...practiceStopsMigration, isCompatible: true },
	"0520-guest-devices": { ...guestDevicesMigration, isCompatible: true },
	"0530-session-sensors-index": { ...sessionSensorsIndexMigration, isCompatible: true },
	"0540-custom-webhooks": { ...customWebhooksMigration, isCompatible: true },
	"0550-run-ends": { ...runEndsMigration, isCompatible: true },
	"0551-accepted-offers": { ...acceptedOffersMigration, isCompatible: true },
	"0560-upgrade-gate": upgradeGateOf16Migration,
	"0580-grouped-webhooks": { ...groupedWebhooksMigration, isCompatible: true },
	"0581-course-history": { ...courseHistoryMigration, isCompatible: true },
	"0590-signal-sources": { ...signalSourcesMigration, isCompatible: true },
	"0600-upgrade-gate": upgradeGateOf17Migration,
	"0610-shared-signals": { ...sharedSignalsMigration, isCompatible: true },
	"0635-sensor-notes": { ...sensorNotesMigration, isCompatible: true },
	"0645-derived-sources": { ...derivedSourcesMigration, isCompatible: true },
	"0650-formulas": { ...formulasMigration, isCompatible: true },
	"0700-upgrade-gate": { ...upgradeGateOf18Migration, isCompatible: true },
	"0701-upgrade-report": { ...upgradeReportMigration, isCompatible: true },
	"0710-stated-units": { ...statedUnitsMigration, isCompatible: true },
	"0720-one-generation": { ...oneGenerationMigration, isCompatible: true },
	"0730-learned-zones": { ...learnedZonesMigration, isCompatible: true },
	"0731-moved-dates": { ...movedDatesMigration, isCompatible: true },
	"0740-split-entities": { ...splitEntitiesMigration, isCompatible: true },
	"0750-complete-grants": { ...completeGrantsMigration, isCompatible: true },
	"0751-complete-alarms": { ...completeAlarmsMigration, isCompatible: true },
	"0752-pack-history": { ...packHistoryMigration, isCompatible: true },
	"0753-old-states": { ...oldStatesMigration, isCompatible: true },
	"0780-expiring-tokens": { ...expiringTokensMigration, isCompatible: true },
	"0800-joining-limit": { ...joiningLimitMigration, isCompatible: true },
	"0801-followed-rooms": { ...followedRoomsMigration, isCompatible: true },
	"0820-lasting-sessions": { ...lastingSessionsMigration, isCompatible: true },
	"0821-restore-journal": { ...restoreJournalMigration, isCompatible: true },
	"0830-clock-periods": { ...clockPeriodsMigration, isCompatible: true },
	"0860-dew-points": { ...dewPointsMigration, isCompatible: true },
	"0880-split-deletions": { ...splitDeletionsMigration, isCompatible: true },
	"0900-views": { ...viewsMigration, isCompatible: true },
	"0910-live-links": { ...liveLinksMigration, isCompatible: true },
	"0920-controls": { ...controlsMigration, isCompatible: true },
	"0930-session-targets": { ...sessionTargetsMigration, isCompatible: true },
	"0940-wearers": { ...wearersMigration, isCompatible: true },
	"0945-second-factor-journal": { ...secondFactorJournalMigration, isCompatible: true },
	"0960-room-file-journal": { ...roomFileJournalMigration, isCompatible: true },
	"0961-deleted-annotations": { ...deletedAnnotationsMigration, isCompatible: true },
	"0970-link-issuers": { ...linkIssuersMigration, isCompatible: true },
};
