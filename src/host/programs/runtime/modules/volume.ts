/** The writable folder of a JavaScript program. A process builds it on first use. */
import { system } from '../border.js';
import { DiskVolume } from '../disk-volume.js';

const disk = new DiskVolume(system.disk);

export const { volume } = disk;
export const fileOf = disk.fileOf.bind(disk);
