import { it } from 'vitest';
import { expectSamePublicText, stores } from './published.ts';

it.each([...stores.slice(0, 1), ...stores.slice(-1)])('%s', expectSamePublicText);
