import { packageRoot } from '#pipeline/system/config/installation.ts';
import { isCurrent } from '#scripts/build-stamp.ts';
import { bundleApp } from '#scripts/bundle-app.ts';

export async function setup(): Promise<void> {
  if (!isCurrent(packageRoot)) await bundleApp();
}
