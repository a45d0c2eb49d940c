const euiOf = (device: string): string => device.padStart(16, "a");

/** Returns an uplink of The Things Stack. */
export const thingsStackUplink = (device: string, decoded: object): object => ({
	end_device_ids: { device_id: device, application_ids: { application_id: "farm" } },
	uplink_message: { f_port: 1, frm_payload: "AQ==", decoded_payload: decoded },
});

/** Returns an uplink of ChirpStack 4. */
export const chirpStackUplink = (device: string, decoded: object): object => ({
	deviceInfo: { deviceName: device, devEui: euiOf(device) },
	fPort: 1,
	data: "AQ==",
	object: decoded,
});

/** Returns an uplink of Helium's console. */
export const heliumUplink = (device: string, decoded: object): object => ({
	name: device,
	dev_eui: euiOf(device),
	hotspots: [],
	port: 1,
	payload: "AQ==",
	decoded: { payload: decoded, status: "success" },
});
