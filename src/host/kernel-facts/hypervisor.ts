/** The hypervisor that every simulated machine runs on, as systemd and the firmware name it. */
export const hypervisor = { id: 'oracle', vendor: 'innotek GmbH', model: 'VirtualBox' } as const;
