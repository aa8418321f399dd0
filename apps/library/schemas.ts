// The published JSON Schemas (draft 2020-12) as objects.
import failure from '../../schemas/failure.schema.json' with { type: 'json' };
import gold from '../../schemas/gold.schema.json' with { type: 'json' };
import record from '../../schemas/minutes-record.schema.json' with { type: 'json' };
import pages from '../../schemas/pages.schema.json' with { type: 'json' };
import profile from '../../schemas/profile.schema.json' with { type: 'json' };

export const schemas: Readonly<Record<'record' | 'failure' | 'gold' | 'pages' | 'profile', Record<string, unknown>>> = {
  record,
  failure,
  gold,
  pages,
  profile,
};
