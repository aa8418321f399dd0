// Describes the installed stages together with a configuration.

import type { Build } from './build.ts';
import { describeBuild } from './build.ts';
import type { Configuration } from './configuration.ts';
import { stageLabels } from './stage-versions.ts';

/** The build that this program makes with a configuration. */
export function buildWith(configuration: Configuration): Build {
  return describeBuild(stageLabels, configuration);
}
