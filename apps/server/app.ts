// The types of the server, and the dependencies of its routes.

import type {
  FastifyBaseLogger,
  FastifyInstance,
  FastifyTypeProviderDefault,
  RawReplyDefaultExpression,
  RawRequestDefaultExpression,
  RawServerDefault,
} from 'fastify';
import type { ZodTypeProvider } from 'fastify-type-provider-zod';
import type { ModelSettings } from '../../assist/endpoint/settings.ts';
import type { ChangeFeed } from '../../exports/changes/feed.ts';
import type { Archive } from '../../operations/archive/archive.ts';
import type { LiveCatalogue } from '../../operations/archive/live-catalogue.ts';
import type { Configuration } from '../../pipeline/config/configuration.ts';
import type { ImportBucket } from '../../pipeline/intake/import-bucket.ts';
import type { Intake } from '../../pipeline/intake/intake.ts';
import type { Protect } from '../../pipeline/public/protected-store.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import type { Rebuilder } from '../../pipeline/workers/rebuild.ts';
import type { ModelChoice } from '../../schemas/assist/model-choice.ts';
import type { AccessKey } from './access-keys.ts';
import type { ServerLimits } from './limits.ts';
import type { PendingOffer } from './models-offer.ts';

export type App = FastifyInstance<
  RawServerDefault,
  RawRequestDefaultExpression,
  RawReplyDefaultExpression,
  FastifyBaseLogger,
  ZodTypeProvider
>;

/** For routes that send stored bytes, whose schemas only document them. */
export type PlainApp = FastifyInstance<
  RawServerDefault,
  RawRequestDefaultExpression,
  RawReplyDefaultExpression,
  FastifyBaseLogger,
  FastifyTypeProviderDefault
>;

/** The dependencies of the routes. */
export interface ServerContext {
  readonly archive: Archive;
  readonly intake: Intake;
  readonly store: Store;
  readonly configuration: Configuration;
  readonly keys: readonly AccessKey[];
  readonly catalogue: LiveCatalogue;
  /** Also reports the change to the catalogue. */
  readonly rebuilder: Rebuilder;
  /** The only source of text for the public and for a model. */
  readonly protect: Protect;
  readonly model?: ModelSettings | undefined;
  readonly modelChoice?: ModelChoice | undefined;
  /** The app of one user on this machine, who may connect a model. */
  readonly isLocal?: boolean | undefined;
  readonly redis?: URL | null;
  /** `site` is the absolute path of the folder for the website, if the operator gave one. */
  readonly publishing?: { readonly site: string | undefined; readonly jobs: number };
  readonly modelsOffer?: PendingOffer;
  readonly feed: ChangeFeed;
  /** Null without --take-from. */
  readonly bucket: ImportBucket | null;
  readonly limits: ServerLimits;
  /** Aborted at shutdown, to end long-lived responses. */
  readonly closing: AbortSignal;
}
