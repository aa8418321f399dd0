// Compiles dist/ before the tests, so that end-to-end tests run what users install and never a stale build.
import { packageRoot } from '../pipeline/config/installation.ts';
import { isCurrent } from '../scripts/build-stamp.ts';
import { bundle } from '../scripts/bundle.ts';

export async function setup(): Promise<void> {
  if (!isCurrent(packageRoot)) await bundle();
}
