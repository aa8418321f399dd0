import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { storeConformance } from './conformance.ts';

storeConformance('memory', async () => openMemoryStore());
