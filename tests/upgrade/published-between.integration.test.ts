import { it } from 'vitest';
import { expectSamePublicText, stores } from './published.ts';

it.each(stores.slice(1, -1))('%s', expectSamePublicText);
