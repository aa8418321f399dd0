import { bundleApp } from '../../../scripts/bundle-app.ts';

export const setup = (): Promise<void> => bundleApp();
