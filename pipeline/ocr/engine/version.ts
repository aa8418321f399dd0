// The versions of the packages that can change OCR results, as one label for cache keys.
import canvas from '@napi-rs/canvas/package.json' with { type: 'json' };
import dan from '@tesseract.js-data/dan/package.json' with { type: 'json' };
import deu from '@tesseract.js-data/deu/package.json' with { type: 'json' };
import eng from '@tesseract.js-data/eng/package.json' with { type: 'json' };
import fin from '@tesseract.js-data/fin/package.json' with { type: 'json' };
import fra from '@tesseract.js-data/fra/package.json' with { type: 'json' };
import frk from '@tesseract.js-data/frk/package.json' with { type: 'json' };
import nld from '@tesseract.js-data/nld/package.json' with { type: 'json' };
import nor from '@tesseract.js-data/nor/package.json' with { type: 'json' };
import por from '@tesseract.js-data/por/package.json' with { type: 'json' };
import spa from '@tesseract.js-data/spa/package.json' with { type: 'json' };
import swe from '@tesseract.js-data/swe/package.json' with { type: 'json' };
import pdfjs from 'pdfjs-dist/package.json' with { type: 'json' };
import tesseractJs from 'tesseract.js/package.json' with { type: 'json' };

/** No page cached by minutebook 0.1.0 used the Fraktur data, so its first version keeps their label. */
const fraktur = frk.version === '1.0.0' ? [] : [frk];

const data = [dan, deu, eng, fin, fra, nld, nor, por, spa, swe, ...fraktur].map(
  ({ name, version }) => `${name.split('/').at(-1)} ${version}`,
);

/** Pages cached by minutebook 0.1.0 are valid for tesseract.js 7.0.0, which therefore keeps their label. */
const tesseractJsLabel = tesseractJs.version === '7.0.0' ? 'tesseract 5.5.0' : `tesseract.js ${tesseractJs.version}`;

export const engineVersion = [tesseractJsLabel, `pdfjs ${pdfjs.version}`, `canvas ${canvas.version}`, ...data].join(
  ', ',
);
