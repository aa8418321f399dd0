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
import type { Archive } from '#operations/archive/archive.ts';
import type { Resources } from '#operations/archive/context.ts';
import type { ServiceOptions } from '#operations/services/resources.ts';
import type { Services } from '#operations/services/services.ts';
import type { ImportBucket } from '#pipeline/jobs/intake/import-bucket.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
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

interface ServerSettings extends ServiceOptions {
  readonly configuration: Configuration;
  readonly keys: readonly AccessKey[];
  readonly modelsOffer?: PendingOffer;
  /** Null without --take-from. */
  readonly bucket: ImportBucket | null;
  readonly limits: ServerLimits;
}

/** What a server is built from. */
export interface ServerResources extends ServerSettings, Resources {}

/** The dependencies of the routes, which get neither the store nor the catalogue. */
export interface ServerContext extends ServerSettings {
  readonly archive: Archive;
  readonly services: Services;
}
