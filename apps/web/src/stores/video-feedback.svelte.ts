/** The share of its volume and brightness with which a room's video plays in this tab. A feedback lowers it. */
export const videoFeedback = $state({ share: 1 });
