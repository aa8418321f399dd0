// Registers migrations from two fictional older schemas. Preload it to simulate schema bumps.
import { migrations } from '#pipeline/store/earlier/migrations.ts';

migrations.minutes.unshift(
  { from: '0.8.0', to: '0.9.0', migrate: ({ points, ...rest }) => ({ ...rest, agenda: points }) },
  { from: '0.9.0', to: '1.0.0', migrate: ({ agenda, ...rest }) => ({ ...rest, items: agenda }) },
);
migrations.failure.unshift({
  from: '0.8.0',
  to: '1.0.0',
  migrate: ({ tries, ...rest }) => ({ ...rest, attempts: tries }),
});
